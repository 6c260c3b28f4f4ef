using Google.Protobuf;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.GameServer.Mesh;

/// <summary>What a <see cref="ServerNode"/> wants its host to do.</summary>
internal abstract record NodeRequest;

/// <summary>Call a coordinator. Always answered with <see cref="ServerNode.Answered"/>, at the latest at the deadline.</summary>
/// <param name="Coordinator">Its index in <see cref="MeshOptions.Coordinators"/>.</param>
/// <param name="Request">A registration, heartbeat or release.</param>
/// <param name="SentAt">The clock before anything of the request has left.</param>
internal sealed record CallCoordinator(int Coordinator, IMessage Request, long SentAt) : NodeRequest;

/// <summary>Ask the database for leases (rule L3). Always answered with <see cref="ServerNode.Renewed"/>.</summary>
internal sealed record RenewLeases((RegionId Region, ulong Epoch)[] Regions, long SentAt) : NodeRequest;

/// <summary>Run the last tick, then call <see cref="ServerNode.TicksEnded"/>.</summary>
internal sealed record EndTicks : NodeRequest;

/// <summary>End the process.</summary>
internal sealed record Exit(bool IsTickHung = false) : NodeRequest;
