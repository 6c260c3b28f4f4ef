using System.Text.Json;
using System.Text.Json.Serialization;
using PlanetarySurvival.Ops.Capacity;
using PlanetarySurvival.Ops.Content;
using PlanetarySurvival.Ops.Coordinators;
using PlanetarySurvival.Ops.Inspecting;
using PlanetarySurvival.Ops.Mesh;
using PlanetarySurvival.Ops.Messages;
using PlanetarySurvival.Ops.Players;
using PlanetarySurvival.Ops.Smoke;
using PlanetarySurvival.Ops.Structures;
using PlanetarySurvival.Ops.Top;
using PlanetarySurvival.Ops.Traces;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops;

/// <summary>What the programs answer, and what <c>--json</c> writes.</summary>
[JsonSourceGenerationOptions(
    JsonSerializerDefaults.Web, PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower, MaxDepth = 16, RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true, WriteIndented = true)]
[JsonSerializable(typeof(MeshReport))]
[JsonSerializable(typeof(MeshMap))]
[JsonSerializable(typeof(RegionHistory))]
[JsonSerializable(typeof(Plan))]
[JsonSerializable(typeof(Clocks))]
[JsonSerializable(typeof(IReadOnlyList<Part>))]
[JsonSerializable(typeof(IReadOnlyList<Forfeit>))]
[JsonSerializable(typeof(StandbyState))]
[JsonSerializable(typeof(Takeover))]
[JsonSerializable(typeof(CapacityPlan))]
[JsonSerializable(typeof(TopReport))]
[JsonSerializable(typeof(IReadOnlyList<Alert>))]
[JsonSerializable(typeof(Problem))]
[JsonSerializable(typeof(LocalRun))]
[JsonSerializable(typeof(ModerationOrder))]
[JsonSerializable(typeof(SmokeAccount))]
[JsonSerializable(typeof(KickedReply))]
[JsonSerializable(typeof(BansReply))]
[JsonSerializable(typeof(MutesReply))]
[JsonSerializable(typeof(TeleportRequest))]
[JsonSerializable(typeof(TeleportReply))]
[JsonSerializable(typeof(IReadOnlyList<HistoryEntry>))]
[JsonSerializable(typeof(IReadOnlyList<ReportEntry>))]
[JsonSerializable(typeof(ReportWithChat))]
[JsonSerializable(typeof(StoredState))]
[JsonSerializable(typeof(IReadOnlyList<StoredState>))]
[JsonSerializable(typeof(IReadOnlyList<StuckGroup>))]
[JsonSerializable(typeof(PasswordReply))]
[JsonSerializable(typeof(IReadOnlyList<ApiKeyRow>))]
[JsonSerializable(typeof(IReadOnlyList<TransferStep>))]
[JsonSerializable(typeof(MailRequest))]
[JsonSerializable(typeof(MailReply[]))]
[JsonSerializable(typeof(ActivationRequest))]
[JsonSerializable(typeof(GameReply))]
[JsonSerializable(typeof(IReadOnlyList<string>))]
internal sealed partial class OpsJson : JsonSerializerContext;
