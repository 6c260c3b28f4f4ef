using System.Buffers.Binary;
using System.Text;
using System.Text.Json;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.MeshCoordinator.Voting;

/// <summary>
/// A coordinator's disk: a file that says which group it belongs to and which log it may vote with, and that log in a folder of its own. A log
/// that must not vote any more is left by rewriting the file, which happens wholly or not at all.
/// </summary>
internal sealed class MembershipFolder(string root)
{
    private const string FileName = "footing.json";
    private const string StoodDownName = "stood-down";
    private const string BeatName = "beat";

    /// <summary>What was written last. Without a readable file, or without the log that it names, this coordinator has no log.</summary>
    public Membership Read()
    {
        var path = Path.Combine(root, FileName);
        if (!File.Exists(path))
            return Membership.None;

        try
        {
            var membership = JsonSerializer.Deserialize<Membership>(File.ReadAllBytes(path)) ?? Membership.None;
            return Directory.Exists(FolderOf(membership.Life)) && !HasStoodDown(membership.Group)
                ? membership
                : membership with { Life = Guid.Empty };
        }
        catch (JsonException)
        {
            // Not even the name of the log is known: that is the same as having lost it.
            return Membership.None;
        }
    }

    /// <summary>Replaces what was written; on disk when it returns.</summary>
    public void Write(Membership membership)
    {
        DurableFolder.Create(root);
        DurableFile.Write(Path.Combine(root, FileName), JsonSerializer.SerializeToUtf8Bytes(membership));
    }

    /// <summary>Notes that another mesh runs the world in place of this group, whose log then counts as lost.</summary>
    public void StandDown(MeshGroup group)
    {
        DurableFolder.Create(root);
        DurableFile.Write(Path.Combine(root, StoodDownName), Mark(group));
    }

    public bool HasStoodDown(MeshGroup group) =>
        Path.Combine(root, StoodDownName) is var path && File.Exists(path) && File.ReadAllBytes(path).SequenceEqual(Mark(group));

    /// <summary>Where the log of a life lies.</summary>
    public string FolderOf(Guid life) => Path.Combine(root, life.ToString("N"));

    /// <summary>An empty folder for a new log; the logs before it are deleted, since none of them may ever vote again.</summary>
    public Guid BeginLife()
    {
        if (Directory.Exists(root))
        {
            foreach (var former in Directory.GetDirectories(root).Where(folder => Guid.TryParseExact(Path.GetFileName(folder), "N", out _)))
                Directory.Delete(former, recursive: true);
        }

        var life = Guid.NewGuid();
        DurableFolder.Create(FolderOf(life));
        return life;
    }

    /// <summary>The last beat of a life.</summary>
    public ulong ReadBeat(Guid life)
    {
        var path = Path.Combine(FolderOf(life), BeatName);
        return File.Exists(path) && File.ReadAllBytes(path) is { Length: sizeof(ulong) } bytes ? BinaryPrimitives.ReadUInt64LittleEndian(bytes) : 0;
    }

    /// <summary>
    /// Notes a beat before it is said. Not forced to disk: a power cut may take the last ones back, and then this coordinator rather comes in
    /// as somebody new.
    /// </summary>
    public void WriteBeat(Guid life, ulong beat)
    {
        Span<byte> bytes = stackalloc byte[sizeof(ulong)];
        BinaryPrimitives.WriteUInt64LittleEndian(bytes, beat);
        using var file = File.OpenHandle(Path.Combine(FolderOf(life), BeatName), FileMode.OpenOrCreate, FileAccess.Write);
        RandomAccess.Write(file, bytes, fileOffset: 0);
    }

    private static byte[] Mark(MeshGroup group) => Encoding.ASCII.GetBytes($"{group.Id} {group.Generation}\n");
}
