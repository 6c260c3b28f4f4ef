using PlanetarySurvival.Client.Links;
using PlanetarySurvival.Contracts.Transport;

namespace PlanetarySurvival.Simulator;

/// <summary>A player's access link, which all its connections share. In a directed test it has only the script's delay.</summary>
internal sealed class PlayerLink(WholeMesh mesh, string player, int seed)
{
    /// <summary>Some 10 ms with jitter. Some datagrams are lost.</summary>
    public static readonly NetworkConditions Usual =
        new() { Delay = TimeSpan.FromMilliseconds(12), Jitter = TimeSpan.FromMilliseconds(7), LossPercent = 2 };

    private readonly LinkDirection _up = new(Usual, isUp: true, seed);
    private readonly LinkDirection _down = new(Usual, isUp: false, seed);
    private long _silentUntil;

    public NetworkConditions Conditions { set => _up.Conditions = _down.Conditions = value; }

    /// <summary>When the last datagram that has waited for over a second arrives.</summary>
    public long CongestedUntil { get; private set; }

    private TimeSpan Now => TimeSpan.FromMicroseconds(mesh.Time.Now);

    /// <summary>When the player's message of so many bytes arrives at a server; null if it is lost.</summary>
    public long? ArrivalAt(string server, int bytes) => mesh.Network.IsCut(player, server) ? null : Send(_up, bytes);

    /// <summary>The same for a server's message to the player.</summary>
    public long? ArrivalFrom(string server, int bytes) => mesh.Network.IsCut(server, player) ? null : Send(_down, bytes);

    public void Stall(bool isUp, long microseconds)
    {
        (isUp ? _up : _down).Stall(Now, TimeSpan.FromMicroseconds(microseconds));
        if (isUp)
            _silentUntil = Math.Max(_silentUntil, mesh.Time.Now) + microseconds;
    }

    /// <summary>Whether the client's keep-alives reach a server now.</summary>
    public bool IsHeardBy(string server) => mesh.Time.Now >= _silentUntil && !mesh.Network.IsCut(player, server);

    private long? Send(LinkDirection direction, int bytes)
    {
        var time = mesh.Time;
        if (mesh.Script is { } script)
            return time.Now + script.ClientTicks * Script.TickLength - Script.TickLength / 2;

        var arrival = direction.Send(bytes + SealedConnection.Overhead, Now)?.Ticks / TimeSpan.TicksPerMicrosecond;
        if (arrival - time.Now > Timeline.Second)
            CongestedUntil = Math.Max(CongestedUntil, arrival!.Value);
        return arrival + (mesh.Network.IsSpike(0.02) ? time.Between(20 * Timeline.Millisecond, 140 * Timeline.Millisecond) : 0);
    }
}
