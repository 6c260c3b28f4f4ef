namespace PlanetarySurvival.Contracts.Transport;

/// <summary>Creates a cipher with a copy of the key.</summary>
internal delegate ISealCipher SealCipherFactory(ReadOnlySpan<byte> key);

/// <summary>The implementation behind a <see cref="SealKey"/>. The game server has a native one, which the SDK must not depend on.</summary>
internal interface ISealCipher : IDisposable
{
    /// <inheritdoc cref="SealKey.Seal"/>
    void Seal(ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> plaintext, Span<byte> ciphertext, Span<byte> tag, ReadOnlySpan<byte> associated);

    /// <inheritdoc cref="SealKey.TryOpen"/>
    bool TryOpen(ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> ciphertext, ReadOnlySpan<byte> tag, Span<byte> plaintext, ReadOnlySpan<byte> associated);
}
