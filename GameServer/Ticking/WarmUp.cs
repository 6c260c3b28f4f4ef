using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.GameServer.Terrain;
using PlanetarySurvival.World;

namespace PlanetarySurvival.GameServer.Ticking;

/// <summary>Compiles what the first players need before the server registers. Compiling it in play would cost ticks of hundreds of milliseconds.</summary>
internal static class WarmUp
{
    private static readonly Lazy<Task> Rehearsing = new(() => Task.Factory.StartNew(Rehearse, TaskCreationOptions.LongRunning));

    private static int s_hasFinished;

    /// <summary>Begins on a thread of its own, so that it runs while the host is built.</summary>
    public static void Begin() => _ = Rehearsing.Value;

    /// <summary>Waits for the end, once in a process.</summary>
    public static void Finish()
    {
        if (Interlocked.Exchange(ref s_hasFinished, 1) != 0)
            return;

        Rehearsing.Value.GetAwaiter().GetResult();

        // What start-up has allocated lives for good. Two collections move it to the oldest generation, so that none in play has to copy it.
        GC.Collect();
        GC.Collect();
    }

    /// <summary>A client's handshake and first datagram, without a socket. Returns whether its message arrived.</summary>
    public static bool ShakeHands()
    {
        const string name = "warm-up";
        var secret = Guid.NewGuid().ToString();
        var date = DateTimeOffset.UtcNow;
        var address = NetworkAddress.From([127, 0, 0, 1], 1);
        var ticket = new Ticket(new PlayerId(1), 1, date + Ticket.LifetimeMax / 2, Guid.NewGuid(), TicketSecret.Create(), Standby: false, name, name);
        using var seal = new TicketSeal(secret);
        using var server = new ServerHandshake(name, Guid.NewGuid(), secret, new byte[32]);
        var client = new ClientHandshake(ConnectReason.Join, seal.Seal(ticket), ticket.Secret, connection: 1, Guid.NewGuid());
        var request = new byte[TransportLimits.DatagramBytesMax];
        var answer = new byte[TransportLimits.DatagramBytesMax];

        // The first answer is a cookie.
        Exchange();
        using var receiver = Exchange().Admission!.Sealed;
        using var sender = client.Connection!;
        sender.TrySend([(byte)MessageKind.Leave], Delivery.Reliable);
        receiver.Receive(request.AsSpan(0, sender.Write([(byte)MessageKind.Input], request, now: 0)), address, now: 0);
        return receiver.TryTake(out _, out _);

        HandshakeOutcome Exchange()
        {
            var outcome = server.Answer(request.AsSpan(0, client.Write(request, now: 0)), address, 0, date, isFull: false, answer);
            client.Read(answer.AsSpan(0, outcome.Length), now: 0);
            return outcome;
        }
    }

    // The settings have not been read yet, and every planet runs the same code.
    private static void Rehearse()
    {
        var planet = new PlanetOptions();
        Rehearsal.Run(new Planet(planet.Seed, planet.RadiusMetres));
        ShakeHands();
    }
}
