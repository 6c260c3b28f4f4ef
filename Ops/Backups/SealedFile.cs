using Org.BouncyCastle.Bcpg;
using Org.BouncyCastle.Bcpg.OpenPgp;
using Org.BouncyCastle.Security;

namespace PlanetarySurvival.Ops.Backups;

/// <summary>A file that is compressed and encrypted with a passphrase, as OpenPGP: <c>gpg --decrypt</c> opens it without this program.</summary>
internal static class SealedFile
{
    private const int BufferBytes = 1 << 16;

    /// <summary>Writes what is written to the stream.</summary>
    public static async Task WriteAsync(string path, string passphrase, Func<Stream, Task> write)
    {
        var encryption = new PgpEncryptedDataGenerator(SymmetricKeyAlgorithmTag.Aes256, withIntegrityPacket: true, new SecureRandom());
        encryption.AddMethodUtf8(passphrase.ToCharArray(), HashAlgorithmTag.Sha256);

        await using var file = File.Create(path);
        await using var encrypted = encryption.Open(file, new byte[BufferBytes]);
        await using var compressed = new PgpCompressedDataGenerator(CompressionAlgorithmTag.ZLib).Open(encrypted, new byte[BufferBytes]);
        await using var plain = new PgpLiteralDataGenerator().Open(compressed, PgpLiteralData.Binary, "", DateTime.UnixEpoch, new byte[BufferBytes]);
        await write(plain);
    }

    /// <summary>
    /// Copies what was written. Throws <see cref="CommandException"/> before the first byte if any is not as it was, or if the passphrase is another.
    /// </summary>
    public static async Task ReadAsync(string path, string passphrase, Stream to, CancellationToken cancellation)
    {
        // The proof is at the file's end, so all is read twice: a forged statement must not reach the database, not even in a transaction that fails.
        try
        {
            await CopyAsync(path, passphrase, Stream.Null, cancellation);
        }
        catch (Exception problem) when (problem is not OperationCanceledException)
        {
            throw new CommandException(
                ExitCode.Refused, "The backup is corrupt or was encrypted with another key. Try the key used at the time, a copy, or another backup.", problem);
        }

        await CopyAsync(path, passphrase, to, cancellation);
    }

    private static async Task CopyAsync(string path, string passphrase, Stream to, CancellationToken cancellation)
    {
        await using var file = File.OpenRead(path);
        var encrypted = (PgpPbeEncryptedData)((PgpEncryptedDataList)new PgpObjectFactory(file).NextPgpObject())[0];
        var compressed = (PgpCompressedData)new PgpObjectFactory(encrypted.GetDataStreamUtf8(passphrase.ToCharArray())).NextPgpObject();
        var plain = (PgpLiteralData)new PgpObjectFactory(compressed.GetDataStream()).NextPgpObject();
        await plain.GetInputStream().CopyToAsync(to, BufferBytes, cancellation);
        if (!encrypted.Verify())
            throw new PgpException("The integrity check failed.");
    }
}
