using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Rules;

namespace PlanetarySurvival.Simulator;

/// <summary>
/// Fails handlers, and checks that only a refusal, a deadline or the recipient's absence ends a message (rule G2). <see cref="GameLedger"/>
/// checks that all others have taken effect or are stored.
/// </summary>
internal sealed class Deliveries(WholeMesh mesh)
{
    /// <summary>The names of the handlers that throw after they have done their work.</summary>
    public HashSet<string> Failing { get; } = [];

    public void AfterHandler(Handler handler)
    {
        if (Failing.Contains(handler.Name))
            throw new InjectedFailure();
    }

    public void OnUndelivered(Simulation.Simulation world, Transaction transaction, PendingMessage pending)
    {
        var message = pending.Message;
        if (!message.Travels || message.ExpiresAt <= world.Context.RunningMilliseconds ||
            (message.Purpose == MessagePurpose.Posted && mesh.ExpiresEarly(message.Id)))
            return;

        if (pending.RefusedTick is null ? IsThere(message) : transaction.HasFailed)
            mesh.Observer.Lost($"G2: message {message.Number} ({message.Purpose}) ends, although {message.To.Id} has not refused it");
    }

    /// <summary>Names those of the messages that are under way now which have still not reached a handler.</summary>
    public Func<IEnumerable<string>> Watch()
    {
        var ids = UnderWay().Select(message => message.Id).ToHashSet();
        return () => UnderWay().Where(message => ids.Contains(message.Id))
            .Select(message => $"message {message.Number} ({message.Purpose}, {message.Phase}) to {message.To.Id}");
    }

    private IEnumerable<Message> UnderWay() =>
        from region in mesh.Owned
        from pending in region?.Bodiless.Messages.All.ToArray() ?? []
        let message = pending.Message
        where message is { Travels: true, Phase: not MessagePhase.Waiting } && !(message.IsReturning && region!.Id.Contains(message.Home))
        select message;

    // One near the end of the range may have just come back into it, and a rigid one out of a hand.
    private bool IsThere(Message message) => message.To.Id.IsPlayer || message.To.NamedType > 0 || mesh.Owned.Any(region =>
        region is not null && region.Entities.TryGet(new BodyId(message.To.Id.Value), out var entity) && entity.Kind != RecordKind.Rigid &&
        entity.Body.Place.DistanceMetres(message.To.Place) < Recipients.RangeMetres / 2);

    public sealed class InjectedFailure() : Exception("The simulator fails this handler.");
}
