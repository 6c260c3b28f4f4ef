using System.Buffers.Binary;
using System.IO.MemoryMappedFiles;
using Microsoft.Extensions.Options;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.Simulation.Core;

namespace PlanetarySurvival.GameServer.Mesh;

/// <summary>
/// Mirrors the <see cref="TickTrail"/> into a mapped file. After a stack overflow or a native crash, the parent process reads there where
/// the tick was. The text is the incarnation, a space, and in hexadecimal: region (8), player (8), entity (8), stage (1), and whether the
/// trail is kept only after failovers (1).
/// </summary>
/// <remarks>A write to a mapped page can wait for its disk, so the incarnation file is used only for a minute after a failover.</remarks>
internal sealed unsafe partial class TrailFile : IDisposable
{
    public const int Digits = 52;

    private const int Start = 37;
    private const int TicksAfterFailover = 60 * ProtocolLimits.TickRate;

    private readonly Simulation.Simulation _world;
    private readonly string? _ownPath;

    // Never unmapped while the process runs: a tick that was given up as hung may still write.
    private readonly MemoryMappedViewAccessor? _view;
    private MeshView _map = MeshView.Empty;
    private int _ticksLeft;
    private TickPlace? _mirrored;

    public TrailFile(ServerIdentity identity, IOptions<MeshOptions> mesh, Simulation.Simulation simulation, ILogger<TrailFile> logger)
    {
        _world = simulation;
        _ownPath = mesh.Value.TrailFolder is { Length: > 0 } folder ? Path.Combine(folder, $"planetary-{identity.Incarnation}") : null;
        if ((_ownPath ?? mesh.Value.IncarnationFile) is not { Length: > 0 } path)
            return;

        try
        {
            using var file = new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.ReadWrite | FileShare.Delete);
            file.Write(System.Text.Encoding.ASCII.GetBytes(identity.Incarnation.ToString().PadRight(Start + Digits)));
            using var map = MemoryMappedFile.CreateFromFile(file, null, 0, MemoryMappedFileAccess.ReadWrite, default, leaveOpen: true);
            _view = map.CreateViewAccessor();
            _world.Context.Trail.Moved = _ownPath is null ? null : Mirror;
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            LogUnavailable(logger, path, problem.Message);
        }
    }

    private Span<byte> Text => new((byte*)_view!.SafeMemoryMappedViewHandle.DangerousGetHandle() + Start, Digits);

    public static void Write(in TickPlace place, bool followsFailover, Span<byte> text)
    {
        Span<byte> bytes = stackalloc byte[Digits / 2];
        var writer = new WireWriter(bytes);
        writer.UInt64(place.Region);
        writer.UInt64(place.Player);
        writer.UInt64(place.Entity);
        writer.Byte(place.Stage);
        writer.Byte(followsFailover ? (byte)1 : (byte)0);
        Convert.TryToHexString(bytes, text, out _);
    }

    /// <summary>Called before each tick, with the newest map.</summary>
    public void Follow(MeshView map)
    {
        if (_view is null || _ownPath is not null)
            return;

        if (map != _map && map.Regions.Any(FailsOverToUs))
        {
            _ticksLeft = TicksAfterFailover;
            _world.Context.Trail.Moved = Mirror;
        }
        else if (_ticksLeft > 0 && --_ticksLeft == 0)
        {
            _world.Context.Trail.Moved = null;
            Text.Fill((byte)' ');
            _mirrored = null;
        }

        _map = map;
    }

    public void Dispose()
    {
        if (_view is not null && _ownPath is not null && !OperatingSystem.IsWindows())
            File.Delete(_ownPath);
    }

    private bool FailsOverToUs(RegionView now) => now.OwnerIncarnation == _world.Context.Incarnation &&
        _map.Region(now.Region) is { Moving: false } before && before.OwnerIncarnation != now.OwnerIncarnation;

    // Every stage visits every region, so most moves change nothing else.
    private void Mirror()
    {
        var place = _world.Context.Trail.Place;
        if (_mirrored != place with { Region = 0 })
        {
            _mirrored = place with { Region = 0 };
            Write(place, followsFailover: _ownPath is null, Text);
            return;
        }

        Span<byte> region = stackalloc byte[sizeof(ulong)];
        BinaryPrimitives.WriteUInt64LittleEndian(region, place.Region);
        Convert.TryToHexString(region, Text, out _);
    }

    [LoggerMessage(2149, LogLevel.Warning, "Cannot map {Path}, so state that aborts this process will not be isolated: {Problem}")]
    private static partial void LogUnavailable(ILogger logger, string path, string problem);
}
