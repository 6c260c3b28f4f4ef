using System.Text.Json.Serialization;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Play;

/// <summary>A JSON message from the page.</summary>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "type")]
[JsonDerivedType(typeof(Login), "login")]
[JsonDerivedType(typeof(Controls), "controls")]
[JsonDerivedType(typeof(ActionRequest), "action")]
[JsonDerivedType(typeof(GameRequest), "game")]
[JsonDerivedType(typeof(Chat), "chat")]
[JsonDerivedType(typeof(Voice), "voice")]
[JsonDerivedType(typeof(Decline), "decline")]
[JsonDerivedType(typeof(ReadLists), "lists")]
[JsonDerivedType(typeof(Befriend), "befriend")]
[JsonDerivedType(typeof(Block), "block")]
[JsonDerivedType(typeof(Report), "report")]
[JsonDerivedType(typeof(ReturnToSpawn), "return")]
[JsonDerivedType(typeof(ChooseNetwork), "network")]
internal record Request;

/// <summary>The first message. The distances are those of <see cref="TerrainMeshes"/>.</summary>
internal sealed record Login(string Name, string Password, int DetailMetres, int ViewMetres) : Request;

/// <summary>
/// The controls, which hold until the next ones, for at most 2 s, and are answered with a frame.
/// Of the play area only the rotation counts. Head, hands and the aim (along z) are
/// relative to the play area. <c>Milliseconds</c> is the page's frame time, and <c>Recentres</c> counts the headset's recentres.
/// <c>Piece</c> is the kind of piece whose site the frame is to have; 0 for none.
/// </summary>
internal sealed record Controls(
    sbyte Right, sbyte Forward, PlayerButtons Buttons, Placement PlayArea, Placement Head, Placement LeftHand, Placement RightHand,
    Placement Aim, double Milliseconds = 0, int Recentres = 0, byte Piece = 0) : Request;

/// <summary>
/// An action. The number is that of its item, structure, piece, recipe or technology, and sizes are those of <see cref="Goods"/>. The
/// target is the id of a structure or player; without one, it is what the player aims at.
/// </summary>
internal sealed record ActionRequest(
    PlayerActionKind Kind, ushort Number = 0, byte Size = 1, string? Target = null, ushort Asked = 0, byte AskedSize = 0) : Request
{
    /// <summary>Storing nothing only looks inside.</summary>
    public bool OnlyOpens => Kind == PlayerActionKind.Store && Size == 0;

    /// <summary>Without a player if the target is not the id of one.</summary>
    public TradeOffer ToTrade() => new(
        PlayerId.TryParse(Target, out var other) ? other : default, Goods.Of(new ItemId(Number), Size),
        Goods.Of(new ItemId(Asked), AskedSize), IsDone: false);
}

/// <summary>Hides a player's offer, which then expires.</summary>
internal sealed record Decline(string Player) : Request;

/// <summary>One of the game's actions. Fields that are left out are zero. The label is its name in the result.</summary>
internal sealed record GameRequest(
    string Name, string? Target = null, bool IsPlayer = false, Dictionary<string, string>? Fields = null, string? Label = null) : Request;

internal sealed record Chat(string Text) : Request;

/// <summary>A frame of the microphone, encoded with Opus.</summary>
internal sealed record Voice(byte[] Frame) : Request;

internal sealed record Report(string Player, string Reason) : Request;

/// <summary>Puts a simulated link between the client and the servers. The name is that of a profile.</summary>
internal sealed record ChooseNetwork(string Name) : Request;

internal abstract record AccountRequest : Request;

/// <summary>Asks for the friends and the blocked players.</summary>
internal sealed record ReadLists : AccountRequest;

internal sealed record Befriend(string Name, bool IsFriend) : AccountRequest;

internal sealed record Block(string Name, bool IsBlocked) : AccountRequest;

internal sealed record ReturnToSpawn : AccountRequest;
