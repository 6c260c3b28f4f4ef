using System.Globalization;
using PlanetarySurvival.Client.Prediction;
using PlanetarySurvival.Client.Sessions;

namespace PlanetarySurvival.Client;

/// <summary>A client's counters since it was created. Read them on the thread that steps the client.</summary>
public sealed class ClientStatistics
{
    /// <summary>Snapshots from the primary server that were used for server reconciliation.</summary>
    public long Snapshots { get; internal set; }

    /// <summary>Snapshots that arrived after a newer one on the same connection.</summary>
    public long SnapshotsLate { get; internal set; }

    /// <summary>Messages that were malformed or addressed to another player.</summary>
    public long Malformed { get; internal set; }

    /// <summary>Welcomes and snapshots that were rejected because their authority was stale.</summary>
    public long Refused { get; internal set; }

    /// <summary>Changes of server in which the previous server was still alive: it sent something after the change, or closed the connection itself.</summary>
    public long Transfers { get; internal set; }

    /// <summary>Times that the primary connection was lost, whether or not another server took over immediately.</summary>
    public long SessionsLost { get; internal set; }

    /// <summary>Those of <see cref="SessionsLost"/> in which no standby took over, and the client came back with a new ticket.</summary>
    public long Reconnects { get; internal set; }

    /// <summary>Standby connections that were opened.</summary>
    public long Standbys { get; internal set; }

    /// <summary>Prediction corrections of more than a millimetre.</summary>
    public long Corrections { get; internal set; }

    /// <summary>The largest correction in metres.</summary>
    public double CorrectionMetresMax { get; internal set; }

    /// <summary>The sum of all corrections in metres.</summary>
    public double CorrectionMetresSum { get; internal set; }

    /// <summary>Steps in which the player stood still because no input could be generated.</summary>
    public long StepsStoodStill { get; internal set; }

    /// <summary>Inputs generated.</summary>
    public long InputsMade { get; internal set; }

    /// <summary>Inputs up to the last one that the primary server has applied.</summary>
    public long InputsApplied { get; internal set; }

    /// <summary>Inputs up to the last durable one, which survives the loss of any one process.</summary>
    public long InputsSafe { get; internal set; }

    /// <summary>
    /// Inputs that were confirmed as durable but unknown to a later server. Any value above 0 means that the mesh violated its durability guarantee. If the
    /// player is loaded from the database with an inventory other than the acknowledged one or a later one, all inputs that were durable until then count.
    /// </summary>
    public long InputsSafeBroken { get; internal set; }

    /// <summary>Inputs that were abandoned because no server can tell whether they were applied: the mesh lost more than one process.</summary>
    public long InputsLost { get; internal set; }

    /// <summary>The player's own frames of streams that were refused, or found no room on the uplink in time.</summary>
    public long StreamFramesDropped { get; internal set; }

    /// <summary>Datagrams sent, pings included.</summary>
    public long PacketsSent { get; internal set; }

    /// <summary>Datagrams received, pings included.</summary>
    public long PacketsReceived { get; internal set; }

    /// <summary>Bytes of UDP payload sent.</summary>
    public long BytesSent { get; internal set; }

    /// <summary>Bytes of UDP payload received.</summary>
    public long BytesReceived { get; internal set; }

    /// <summary>The round-trip time of the primary connection; zero without one.</summary>
    public TimeSpan RoundTrip { get; internal set; }

    /// <summary>Adds the counters of an earlier client of the same player.</summary>
    public void Add(ClientStatistics earlier)
    {
        Snapshots += earlier.Snapshots;
        SnapshotsLate += earlier.SnapshotsLate;
        Malformed += earlier.Malformed;
        Refused += earlier.Refused;
        Transfers += earlier.Transfers;
        SessionsLost += earlier.SessionsLost;
        Reconnects += earlier.Reconnects;
        Standbys += earlier.Standbys;
        Corrections += earlier.Corrections;
        CorrectionMetresMax = Math.Max(CorrectionMetresMax, earlier.CorrectionMetresMax);
        CorrectionMetresSum += earlier.CorrectionMetresSum;
        StepsStoodStill += earlier.StepsStoodStill;
        InputsMade += earlier.InputsMade;
        InputsApplied += earlier.InputsApplied;
        InputsSafe += earlier.InputsSafe;
        InputsSafeBroken += earlier.InputsSafeBroken;
        InputsLost += earlier.InputsLost;
        StreamFramesDropped += earlier.StreamFramesDropped;
        PacketsSent += earlier.PacketsSent;
        PacketsReceived += earlier.PacketsReceived;
        BytesSent += earlier.BytesSent;
        BytesReceived += earlier.BytesReceived;
    }

    internal void Count(float correctionMetres, float countedFrom)
    {
        CorrectionMetresMax = Math.Max(CorrectionMetresMax, correctionMetres);
        CorrectionMetresSum += correctionMetres;
        if (correctionMetres > countedFrom)
            Corrections++;
    }

    internal void Read(Session session, InputRing inputs, AcknowledgedInventory acknowledged)
    {
        var transport = session.Connections.Traffic;
        (PacketsSent, PacketsReceived) = (transport.PacketsSent, transport.PacketsReceived);
        (BytesSent, BytesReceived) = (transport.BytesSent, transport.BytesReceived);
        (InputsMade, InputsApplied, InputsSafe) =
            (inputs.Made + inputs.CountOffset, inputs.Applied + inputs.CountOffset, inputs.Safe + inputs.CountOffset);
        (InputsSafeBroken, InputsLost) = (inputs.SafeBroken + acknowledged.SafeBroken, inputs.Lost);
        RoundTrip = session.Primary?.RoundTrip ?? TimeSpan.Zero;
    }

    /// <summary>Returns a one-line summary.</summary>
    public override string ToString() => string.Create(CultureInfo.InvariantCulture,
        $"{Transfers} transfers, {SessionsLost} sessions lost, " +
        $"inputs {InputsMade}/{InputsApplied}/{InputsSafe}, correction {CorrectionMetresMax:0.####} m max");
}
