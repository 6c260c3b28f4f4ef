using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Tests.Rules;

/// <summary>Messages and timers that a world begins with.</summary>
internal static class Stored
{
    public static EntityRecord Row(this Message message) => new PendingMessage(message).ToEntity();

    public static EntityRecord Timer(int id, byte number, EntityAddress to, WorldPosition place, long dueAt, byte[]? payload = null)
    {
        var message = new Message(new BodyId((ulong)id), MessagePurpose.FromTimer, number, to, to, 0);
        return new GameTimer(message with { Place = place, Payload = new(payload) }, dueAt).ToEntity();
    }
}
