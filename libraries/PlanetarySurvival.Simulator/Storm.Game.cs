using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.Simulator;

// Faults that hold up a game's timers and messages. Some outlast the ten seconds for which a refused message is offered.
internal sealed partial class Storm
{
    /// <summary>One of the regions in which players are, or of those that hold named entities.</summary>
    public void CloseRegion()
    {
        RegionId[] regions = [.. _mesh.Map.Regions.Keys];
        if (regions.Length > 0)
            Isolate(new WorldPart(regions[_time.Pick(regions.Length)]), Lasting(Second, 12 * Second));
    }

    public void SwitchOffHandler()
    {
        if (AnyMessageHandler() is { } handler)
            Isolate(new WorldPart(Handler: handler.Name), _time.Between(Second, 14 * Second));
    }

    public void FailHandler()
    {
        if (AnyMessageHandler() is not { } handler || !_mesh.Deliveries.Failing.Add(handler.Name))
            return;

        _time.Tell($"the handler {handler.Name} fails");
        _time.After(_time.Between(Second, 14 * Second), () => _mesh.Deliveries.Failing.Remove(handler.Name));
    }

    private Handler? AnyMessageHandler() =>
        _mesh.Game!.Game.Handlers.Where(handler => handler.Event?.Role == Layout.Roles.Message).ToArray() is [_, ..] handlers
            ? handlers[_time.Pick(handlers.Length)]
            : null;

    // As an operator does, who tries again if there is no leader.
    private void Isolate(WorldPart part, long microseconds)
    {
        _time.Tell($"an operator isolates the {part.Kind} {part.Name}");
        _mesh.Order(new MeshCommand.Isolate(new(part, MeshCoordinator.Mesh.Isolation.Ordered)));
        _time.After(microseconds, Reopen);

        void Reopen()
        {
            if (_mesh.Isolations.Any(isolation => isolation.Part == part && !isolation.IsAutomatic))
                _mesh.Order(new MeshCommand.Reopen(part));
            _time.At(Math.Max(_end, _time.Now + 500 * Millisecond), Reopen);
        }
    }
}
