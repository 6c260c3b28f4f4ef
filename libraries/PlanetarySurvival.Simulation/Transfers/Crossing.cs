using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.Simulation.Transfers;

/// <summary>A player's way into another region: its transfer, its teleport, and how far it may be beyond the boundary.</summary>
internal sealed class Crossing(Player player)
{
    /// <summary>A player is drawn into a region from at most this far: the reach of arm and tool, and the size of what is built there.</summary>
    public const float DrawnMetresMax = 16;

    /// <summary>The open transfer, if any.</summary>
    public OutgoingTransfer? Transfer { get; private set; }

    /// <summary>The earliest tick of the next transfer.</summary>
    public uint TransferAfterTick { get; set; }

    /// <summary>The player has run into the wall beyond a boundary since it was last inside its region, and that is counted.</summary>
    public bool WasStoppedAtBoundary { get; set; }

    /// <summary>The region in which the player wants to change something within its reach. It is transferred there.</summary>
    public RegionId DrawnTo { get; set; }

    /// <summary>How far the player may be outside its region because it was drawn there; 0 once it is within the hysteresis again.</summary>
    public float LeewayMetres { get; set; }

    /// <summary>The input with which that leeway ends.</summary>
    public uint LeewayUntilInput { get; private set; }

    /// <summary>Where the player is to be teleported. A server that takes the player over reads the order again.</summary>
    public Teleport? Teleport { get; set; }

    /// <summary>The earliest tick of that teleport; null until the destination is open and reachable.</summary>
    public uint? TeleportAtTick { get; set; }

    /// <summary>For how long its teleport has been under way on this server.</summary>
    public uint TeleportTicks { get; set; }

    /// <summary>The teleport that brought the player here, until it has been put on the ground.</summary>
    public Teleport? Landing { get; set; }

    /// <summary>Whether the player is outside its region by more than a margin, along any axis.</summary>
    public bool IsBeyond(float marginMetres)
    {
        var position = player.Body.Position;
        var near = -marginMetres;
        var far = player.Region.Id.EdgeMetres + marginMetres;
        return position.X < near || position.Y < near || position.Z < near || position.X > far || position.Y > far || position.Z > far;
    }

    /// <summary>Lets the player stay in its region for three seconds, from wherever it stands now, so that the next action there needs no transfer.</summary>
    public void Visit()
    {
        LeewayMetres = Math.Clamp((float)player.Region.Id.DistanceMetres(player.Place) + 1, LeewayMetres, DrawnMetresMax);
        LeewayUntilInput = player.Inputs.Applied + 3 * ProtocolLimits.TickRate;
    }

    /// <summary>The player's transfer has begun or changed its state, or is over if it is null.</summary>
    public void Follow(OutgoingTransfer? transfer)
    {
        Transfer = transfer;
        player.Become(transfer is null ? player.IsVisible ? Presence.Playing : Presence.Entering
            : transfer.State == TransferState.Intended ? Presence.Crossing
            : Presence.Frozen);
    }
}

internal static class CrossingPart
{
    private static readonly Part<Player, Crossing> Part = new(player => new(player));

    extension(Player player)
    {
        public Crossing Crossing => Part.Of(player);
    }
}
