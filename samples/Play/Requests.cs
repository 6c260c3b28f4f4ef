using System.Numerics;
using System.Text.Json.Serialization;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Play;

/// <summary>A JSON message from the page.</summary>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "type")]
[JsonDerivedType(typeof(Login), "login")]
[JsonDerivedType(typeof(Controls), "controls")]
[JsonDerivedType(typeof(ActionRequest), "action")]
[JsonDerivedType(typeof(Chat), "chat")]
internal record Request;

/// <summary>The first message. The distances are those of <see cref="TerrainMeshes"/>.</summary>
internal sealed record Login(string Name, string Password, int DetailMetres, int ViewMetres) : Request;

/// <summary>The controls, which hold until the next ones and are answered with a frame. Head, hands and the aim (along z) are in body space.</summary>
internal sealed record Controls(
    sbyte Right, sbyte Forward, PlayerButtons Buttons, Vector3 Heading, Placement Head, Placement LeftHand, Placement RightHand, Placement Aim) : Request;

/// <summary>An action on what the player aims at. The number is that of its item, structure, recipe or technology, if it needs one.</summary>
internal sealed record ActionRequest(PlayerActionKind Kind, byte Number = 0) : Request;

internal sealed record Chat(string Text) : Request;
