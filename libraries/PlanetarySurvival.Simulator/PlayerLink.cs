using PlanetarySurvival.Client.Links;
using PlanetarySurvival.Contracts.Transport;

namespace PlanetarySurvival.Simulator;

/// <summary>A player's access link, which all its connections share. In a directed test it has only the script's delay.</summary>
internal sealed class PlayerLink
{
    /// <summary>Some 10 ms with jitter. Some datagrams are lost.</summary>
    private static readonly NetworkConditions Usual = new()
    {
        Delay = TimeSpan.FromMilliseconds(12),
        Jitter = TimeSpan.FromMilliseconds(7),
        LossPercent = 2,
    };

    private readonly WholeMesh _mesh;
    private readonly LinkDirection _up;
    private readonly LinkDirection _down;
    private NetworkConditions? _changed;

    public PlayerLink(WholeMesh mesh, ulong player)
    {
        _mesh = mesh;
        var seed = (int)(Blackouts.Share(mesh.Seed, (long)player) * int.MaxValue);
        _up = new LinkDirection(Usual, isUp: true, seed);
        _down = new LinkDirection(Usual, isUp: false, seed);
    }

    /// <summary>Null for the usual ones.</summary>
    public NetworkConditions? Conditions
    {
        get => _changed;
        set => _up.Conditions = _down.Conditions = (_changed = value) ?? Usual;
    }

    /// <summary>When the last datagram that has waited for over a second arrives.</summary>
    public long CongestedUntil { get; private set; }

    private TimeSpan Now => TimeSpan.FromMicroseconds(_mesh.Time.Now);

    /// <summary>Null if a message of so many bytes is lost.</summary>
    public long? ArrivalAtServer(int bytes) => Send(_up, bytes);

    /// <inheritdoc cref="ArrivalAtServer"/>
    public long? ArrivalAtPlayer(int bytes) => Send(_down, bytes);

    public void Stall(bool isUp, long microseconds) => (isUp ? _up : _down).Stall(Now, TimeSpan.FromMicroseconds(microseconds));

    private long? Send(LinkDirection direction, int bytes)
    {
        var time = _mesh.Time;
        if (_mesh.Script is { } script)
            return time.Now + script.ClientTicks * Script.TickLength - Script.TickLength / 2;

        var arrival = direction.Send(bytes + SealedConnection.Overhead, Now)?.Ticks / TimeSpan.TicksPerMicrosecond;
        if (arrival - time.Now > Timeline.Second)
            CongestedUntil = Math.Max(CongestedUntil, arrival!.Value);
        return arrival + (_mesh.Network.IsSpike(0.02) ? time.Between(20 * Timeline.Millisecond, 140 * Timeline.Millisecond) : 0);
    }
}
