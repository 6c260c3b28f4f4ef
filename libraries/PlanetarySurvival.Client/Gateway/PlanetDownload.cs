using System.Diagnostics;
using System.IO.Compression;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Terrain;

namespace PlanetarySurvival.Client;

/// <summary>Downloads a game's own planet once, and continues where a failure has interrupted that. Thread-safe.</summary>
internal sealed class PlanetDownload
{
    /// <summary>A call reports its progress after this time, so that the player sees it and the login does not time out.</summary>
    private static readonly TimeSpan TurnMax = TimeSpan.FromSeconds(10);

    private readonly SemaphoreSlim _turn = new(1);
    private readonly List<byte[]> _parts = [];
    private PlanetAnswer? _wanted;
    private Planet? _planet;

    /// <exception cref="GatewayException">The download has failed, or is not complete yet.</exception>
    public async Task<Planet> GetAsync(PlanetAnswer wanted, Func<int, Task<byte[]>> getPart, CancellationToken cancellation)
    {
        var began = Stopwatch.GetTimestamp();
        await _turn.WaitAsync(cancellation).ConfigureAwait(false);
        var before = _wanted == wanted ? _parts.Count : 0;
        try
        {
            if (_wanted != wanted)
                _parts.Clear();
            _planet = _wanted == wanted ? _planet : null;
            _wanted = wanted;
            while (_planet is null && _parts.Count < wanted.Parts)
            {
                _parts.Add(await getPart(_parts.Count).ConfigureAwait(false));
                if (_parts.Sum(part => (long)part.Length) > 2L * DesignFormat.BytesMax)
                    throw Unreadable("It is too large.");
                if (Stopwatch.GetElapsedTime(began) > TurnMax && _parts.Count < wanted.Parts)
                    throw Progress(TimeSpan.Zero);
            }

            return _planet ??= Read(wanted);
        }
        catch (GatewayException failure) when (failure is { Transient: true, IsProgress: false } && _parts.Count > before)
        {
            throw Progress(failure.RetryAfter);
        }
        finally
        {
            _turn.Release();
        }

        GatewayException Progress(TimeSpan? pause) =>
            new(GatewayFailure.Unavailable, $"Downloading the planet: {100 * _parts.Count / wanted.Parts} %.", pause) { IsProgress = true };
    }

    private static GatewayException Unreadable(string cause) =>
        new(GatewayFailure.Malformed, $"This client cannot read the world's planet; update the game. {cause}") { NeedsUpdate = true };

    private Planet Read(PlanetAnswer wanted)
    {
        using var compressed = new MemoryStream();
        _parts.ForEach(part => compressed.Write(part));
        _parts.Clear();

        // Pages that are never written take no memory.
        var design = GC.AllocateUninitializedArray<byte>(DesignFormat.BytesMax);
        if (!BrotliDecoder.TryDecompress(compressed.GetBuffer().AsSpan(0, (int)compressed.Length), design, out var length) ||
            $"{DesignFormat.Fingerprint(design.AsSpan(0, length)):x16}" != wanted.Id)
            throw new GatewayException(GatewayFailure.Malformed, "The download of the world's planet is damaged.");

        try
        {
            return Planet.Read(wanted.Seed, design.AsSpan(0, length));
        }
        catch (InvalidOperationException problem)
        {
            throw Unreadable(problem.Message);
        }
    }
}
