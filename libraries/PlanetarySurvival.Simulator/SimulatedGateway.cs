using System.Net;
using PlanetarySurvival.Client;
using PlanetarySurvival.Client.Connections;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Tickets;

namespace PlanetarySurvival.Simulator;

/// <summary>The gateway as one player reaches it. It answers at once, so that no task leaves the simulator's thread.</summary>
internal sealed class SimulatedGateway(WholeMesh mesh, PlayerId player, string name) : IGatewayRequests
{
    private ulong _session;

    public string PlayerName => name;

    public Guid ClientId => default;

    public long BannedUntil { get; set; }

    public long UnreachableUntil { get; set; }

    // A directed test expects its players in the world within a second.
    private TimeSpan RetryAfter => TimeSpan.FromSeconds(mesh.Script is null ? 1 : 0.5);

    /// <summary>Returns a ticket, which is not encrypted.</summary>
    public static byte[] Issue(WholeMesh mesh, PlayerId player, string name, ulong session, string server, bool isStandby)
    {
        var bytes = new byte[Ticket.SizeMax];
        return bytes[..new Ticket(player, session, DateTimeOffset.MaxValue, mesh.Time.Id(), default, isStandby, server, name).Write(bytes)];
    }

    public Task<FoundServer> FindServerAsync(TicketRequest wanted, CancellationToken cancellation)
    {
        if (mesh.Time.Now < UnreachableUntil)
            return Refuse(new(GatewayFailure.Unreachable, "The network is down."));
        if (mesh.Time.Now < BannedUntil)
            return Refuse(new(GatewayFailure.Unauthorized, "The player is banned.") { Status = HttpStatusCode.Forbidden });
        if (Locate()?.Name is not { } server)
            return Refuse(new(GatewayFailure.Unavailable, "No server is known to have the player.", RetryAfter));

        _session++;
        mesh.Time.Tell($"{name} gets a ticket for {server}, session {_session}");
        var ticket = new GameTicket(server, "", 1, Issue(mesh, player, name, _session, server, false), default, default, _session, player);
        return Task.FromResult(new FoundServer(ticket, PlayerPath.PlaceOf(server), Relay: null));

        static Task<FoundServer> Refuse(GatewayException failure) => Task.FromException<FoundServer>(failure);
    }

    public Task<string?> GetGameNameAsync() => Task.FromResult(mesh.IsActivated ? mesh.Game?.Game.Name : null);

    public Task<Dictionary<PlayerId, string>> GetNamesAsync(PlayerId[] players, CancellationToken cancellation) =>
        Task.FromResult<Dictionary<PlayerId, string>>([]);

    /// <summary>The server for the player, as in the gateway's <c>Whereabouts</c>: null while that is not certain.</summary>
    private GameServerProcess? Locate()
    {
        var known = mesh.Coordinators[mesh.Time.Pick(mesh.Coordinators.Length)].Known;
        var asked = known.Servers.Values.Where(server => server.IsLive).Select(server => mesh.Servers[server.Name]).ToArray();

        // The hint in Redis may be missing.
        if (mesh.Time.Chance(0.5) && Array.Find(asked, server => server.IsRunning && IsMoving(server) == false) is { } hinted)
            return hinted;
        if (!mesh.Database.Answers)
            return null;

        var cell = mesh.Database.Find(player)!.Cell;
        var owner = known.Regions.Values.FirstOrDefault(region => region.Id.Overlaps(cell))?.Owner.Server;
        if (owner is null)
            Array.Find(asked, server => server.IsRunning)?.Await(cell.Around(0));
        return Array.Find(asked, server => server.Name == owner && server.IsRunning && IsMoving(server) != true);

        bool? IsMoving(GameServerProcess server) => server.Status.Present.TryGetValue(player, out var presence) ? presence.Moving : null;
    }
}
