using System.Text.Json;
using System.Text.Json.Serialization;

namespace PlanetarySurvival.Client;

internal sealed record Credentials(string Name, string Password);

internal sealed record NoFields;

internal sealed record RefreshRequest(string Refresh, string? Retry = null);

internal sealed record SessionAnswer(string? Token, DateTimeOffset Expires, string? Refresh, string? Name);

internal sealed record ProofFields(string Provider, string Token, string? User, string? App = null);

internal sealed record SignInRequest(ProofFields Proof, string? Name, bool Create);

/// <summary>A password or proof that confirms a change, the new password or the identity to link, and the login to keep.</summary>
internal sealed record AccountChange(
    string? Password, ProofFields? Proof = null, string? New = null, ProofFields? Link = null, string? Keep = null);

internal sealed record IdentitiesAnswer(IdentityAnswer[]? Identities);

internal sealed record IdentityAnswer(string Provider);

internal sealed record TicketAnswer(
    string? Server, string? Host, int Port, string? Ticket, string? Secret, DateTimeOffset Expires, ulong Session, string? Player, RelayAnswer? Relay,
    ushort? LiteNetLibPort, PlanetAnswer? Planet = null);

internal sealed record PlanetAnswer(string Id, ulong Seed, int Parts);

internal sealed record RelayAnswer(string? Host, int Port, string? Pass);

internal sealed record FriendsAnswer(FriendAnswer[]? Details);

internal sealed record FriendAnswer(string Name, string Player, bool? IsOnline);

internal sealed record BlocksAnswer(string[]? Blocks);

internal sealed record ReturnAnswer(int? SecondsLeft);

internal sealed record LeaderboardAnswer(RankedPlayer[]? Players);

internal sealed record GameAnswer(string? Game, ContentAnswer[]? Content = null);

internal sealed record ContentAnswer(string Kind, int Number, string Name);

internal sealed record NamesAnswer(Dictionary<string, string>? Names);

/// <summary>The fields of an RFC 9457 problem that are shown to people, and the place in a login queue.</summary>
internal sealed record ProblemAnswer(string? Title, string? Detail, int? QueuePosition, string? QueuePass);

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(Credentials))]
[JsonSerializable(typeof(NoFields))]
[JsonSerializable(typeof(RefreshRequest))]
[JsonSerializable(typeof(SessionAnswer))]
[JsonSerializable(typeof(TicketAnswer))]
[JsonSerializable(typeof(SignInRequest))]
[JsonSerializable(typeof(AccountChange))]
[JsonSerializable(typeof(IdentitiesAnswer))]
[JsonSerializable(typeof(FriendsAnswer))]
[JsonSerializable(typeof(BlocksAnswer))]
[JsonSerializable(typeof(ReturnAnswer))]
[JsonSerializable(typeof(LeaderboardAnswer))]
[JsonSerializable(typeof(NamesAnswer))]
[JsonSerializable(typeof(GameAnswer))]
[JsonSerializable(typeof(ProblemAnswer))]
internal sealed partial class GatewayJson : JsonSerializerContext;
