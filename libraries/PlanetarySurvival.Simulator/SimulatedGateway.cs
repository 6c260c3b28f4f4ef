using System.Net;
using PlanetarySurvival.Client;
using PlanetarySurvival.Client.Connections;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.Simulator;

/// <summary>The gateway as one player reaches it. It answers at once, so that no task leaves the simulator's thread.</summary>
internal sealed class SimulatedGateway(WholeMesh mesh, PlayerId player, string name) : IGatewayRequests
{
    // Nothing is sent there: a simulated connection finds its server by name.
    private const string Host = "127.0.0.1";
    private const ushort Port = 7777;

    private ulong _session;

    public string PlayerName => name;

    public long BannedUntil { get; set; }

    public long UnreachableUntil { get; set; }

    public Task<FoundServer> FindServerAsync(TicketRequest wanted, CancellationToken cancellation)
    {
        if (mesh.Time.Now < UnreachableUntil)
            return Refuse(new(GatewayFailure.Unreachable, "The network is down."));
        if (mesh.Time.Now < BannedUntil)
            return Refuse(new(GatewayFailure.Unauthorized, "The player is banned.") { Status = HttpStatusCode.Forbidden });

        // A directed test expects its players in the world within a second.
        if (Locate()?.Name is not { } server)
            return Refuse(new(GatewayFailure.Unavailable, "No server is known.", TimeSpan.FromSeconds(mesh.Script is null ? 1 : 0.5)));

        mesh.Time.Tell($"{name} gets a ticket for {server}, session {_session + 1}");
        var ticket = new GameTicket(server, Host, Port, Issue(++_session, server, isStandby: false), default, default, _session, player);
        var place = ServerPlace.Direct(server, Host, Port, [IPAddress.Parse(Host)]);
        return Task.FromResult(new FoundServer(ticket, place, Relay: null) { Planet = mesh.Planet.IsStandard ? null : mesh.Planet });

        static Task<FoundServer> Refuse(GatewayException failure) => Task.FromException<FoundServer>(failure);
    }

    public Task<string?> GetGameNameAsync() => Task.FromResult(mesh.Game?.Game.Name);

    public Task<Dictionary<PlayerId, string>> GetNamesAsync(PlayerId[] players, CancellationToken cancellation) =>
        throw new NotSupportedException();

    /// <summary>The message with which a server passes on its offer, as <c>ClientSender</c> writes it.</summary>
    public byte[] Write(OfferStandby offer)
    {
        var ticket = Issue(offer.Session, offer.Server, isStandby: true);
        var bytes = new byte[StandbyOffer.SizeMax];
        return bytes[..new StandbyOffer(offer.Server, Host, Port, default, ticket).Write(bytes)];
    }

    private byte[] Issue(ulong session, string server, bool isStandby)
    {
        var bytes = new byte[Ticket.SizeMax];
        return bytes[..new Ticket(player, session, DateTimeOffset.MaxValue, mesh.Time.Id(), default, isStandby, server, name).Write(bytes)];
    }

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
