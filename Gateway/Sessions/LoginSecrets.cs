using System.Security.Cryptography;

namespace PlanetarySurvival.Gateway.Sessions;

/// <summary>
/// The hashes of the secrets that renew a login. The gateway cannot know which responses have arrived, so all secrets that were issued for
/// a request and its repetitions stay valid until one of them is used. They all differ, so two holders of one secret cannot both go on.
/// </summary>
/// <param name="Newest">The secret that was issued last.</param>
/// <param name="Former">The secret for which it was issued; empty before the first renewal.</param>
/// <param name="Successors">
/// <paramref name="Former"/>, and then the secrets that were issued for it, oldest first. In a row that release 1.2 renewed last,
/// this is empty or has another beginning.
/// </param>
internal sealed record LoginSecrets(byte[] Newest, byte[] Former, byte[] Successors)
{
    /// <summary>A device holds the response to its last request, so only requests that arrive after that one can displace it.</summary>
    public const int SuccessorsMax = 16;

    /// <summary>The secrets after a renewal that issues <paramref name="next"/>; null if the shown one is used or unknown.</summary>
    public LoginSecrets? Renew(byte[] shown, byte[] next) =>
        Issued().Exists(hash => hash.SequenceEqual(shown)) ? new LoginSecrets(next, shown, [.. shown, .. next]) : null;

    /// <summary>The same for a repetition of the last renewal; null if that has shown another secret.</summary>
    public LoginSecrets? Repeat(byte[] shown, byte[] next) => shown.SequenceEqual(Former)
        ? new LoginSecrets(next, shown, [.. shown, .. Issued().TakeLast(SuccessorsMax - 1).SelectMany(hash => hash), .. next])
        : null;

    private List<byte[]> Issued()
    {
        var listed = Successors.Chunk(SHA256.HashSizeInBytes).ToList();
        var issued = listed is [var first, ..] && first.SequenceEqual(Former) ? listed[1..] : [];
        if (!issued.Exists(hash => hash.SequenceEqual(Newest)))
            issued.Add(Newest);
        return issued;
    }
}
