using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Planning;

/// <summary>A live server in a plan, and what it has so far.</summary>
internal sealed class ServerShare(ServerRecord server, string zone, double strain)
{
    public ServerRecord Server { get; } = server;

    /// <summary>What it shares power or a network with; empty if it did not say.</summary>
    public string Zone { get; } = zone;

    /// <summary>How busy it is: at 1 it has nothing left.</summary>
    public double Strain { get; } = strain;

    /// <summary>Regions that it owns.</summary>
    public int Regions { get; set; }

    /// <summary>What these weigh; see <see cref="Balance"/>.</summary>
    public double Load { get; set; }

    /// <summary>What the regions weigh that it would have to take over.</summary>
    public double StandbyLoad { get; set; }

    /// <summary>What it would carry if all servers were loaded by their size.</summary>
    public double FairLoad { get; set; } = Balance.EmptyRegion;

    /// <summary>Moves and take-overs that it takes part in at this moment.</summary>
    public int Moves { get; set; }

    /// <summary>Those of its regions that could be moved now, if it is looked at in this round.</summary>
    public List<RegionRecord>? Movable { get; set; }

    /// <summary>Those of its regions that hold a <see cref="PlanRules.IsCrowd">crowd</see>.</summary>
    public int Crowds { get; set; }

    public double Players => Load - Regions * Balance.EmptyRegion;

    /// <summary>Whether it is emptied although the map shows it as ready (rule F6).</summary>
    public bool IsExcluded { get; init; }

    /// <summary>Whether it gets no more regions once it has players.</summary>
    public bool IsOnProbation { get; init; }

    /// <summary>Whether all but its costly regions move away (rule F9).</summary>
    public bool IsSetAside { get; init; }

    /// <summary>Whether nothing is wrong with it, and it does not want to go.</summary>
    public bool IsHealthy => Server is { State: ServerState.Ready, Leaving: false } && !IsExcluded;

    /// <summary>Whether it may be given regions.</summary>
    public bool IsReady => IsHealthy && !IsSetAside;

    /// <summary>Whether it is to be emptied.</summary>
    public bool IsDraining => !Server.Leaving && (Server.State == ServerState.Draining || IsExcluded || IsSetAside);

    /// <summary>Whether it has as many regions as it wants.</summary>
    public bool IsFull => (Server.RegionsMax > 0 && Regions >= Server.RegionsMax) || (IsOnProbation && Players > 0);

    /// <summary>Whether so many more players are no more than it wants.</summary>
    public bool HasRoomFor(uint players) => players == 0 || Server.PlayersMax == 0 || Players + players <= Server.PlayersMax;

    /// <summary>How busy it would be with so much more load, if it went on as it does now.</summary>
    public double StrainWith(double load) => Load > 0 ? Strain * (Load + load) / Load : Strain;
}
