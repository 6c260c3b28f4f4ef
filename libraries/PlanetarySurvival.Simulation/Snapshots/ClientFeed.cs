using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.Simulation.Snapshots;

/// <summary>What a client has been sent of the world.</summary>
internal sealed class ClientFeed
{
    /// <summary>What the client sees of the world; null before its first snapshot.</summary>
    public ClientView? View { get; set; }

    /// <summary>See <see cref="SimulationOptions.HalfRatePlayers"/>.</summary>
    public bool IsInCrowd { get; set; }

    /// <summary>The status that the client was last sent, or assumes.</summary>
    public ServerStatus Status { get; set; } = ServerStatus.Normal;

    /// <summary>The tick from which its status is looked at again.</summary>
    public uint StatusTick { get; set; }

    /// <summary>The tick from which it is sent the world's time again.</summary>
    public uint TimeTick { get; set; }

    /// <summary>The ticks since its last status in which its link has limited its snapshots.</summary>
    public uint LimitedTicks { get; set; }

    /// <summary>What the client has been sent of components; null unless its hello named this server's game.</summary>
    public ComponentFeed? Components { get; set; }

    /// <summary>What the client has been sent of structures; null until it lists those that it has.</summary>
    public StructureFeed? Structures { get; set; }
}

internal static class ClientFeedPart
{
    private static readonly Part<Client, ClientFeed> Part = new(_ => new());

    extension(Client client)
    {
        public ClientFeed Feed => Part.Of(client);
    }
}
