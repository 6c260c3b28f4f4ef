namespace PlanetarySurvival.Simulation.Rules;

/// <summary>An endless handler costs its whole budget each time. This keeps a thousand such runs from adding up to a hung tick.</summary>
internal sealed class Overruns(TickContext context)
{
    private const int PerTickMax = 2;
    private const uint RestTicks = 10 * ProtocolLimits.TickRate;

    private readonly Dictionary<(string Handler, EntityId Self, EntityId Sender), uint> _restsUntil = [];
    private readonly Dictionary<string, int> _inThisTick = new(StringComparer.Ordinal);

    public void BeginTick()
    {
        _inThisTick.Clear();
        if (context.Tick % ProtocolLimits.TickRate != 0)
            return;

        foreach (var (key, until) in _restsUntil)
        {
            if (context.Tick >= until)
                _restsUntil.Remove(key);
        }
    }

    public bool MustRest(Handler handler, EntityId self, EntityId sender) => _restsUntil.Count + _inThisTick.Count > 0 &&
        (_inThisTick.GetValueOrDefault(handler.Name) >= PerTickMax || _restsUntil.ContainsKey((handler.Name, self, sender)));

    /// <summary>An action needs no rest: a player sends only a few each second, and the next one may be harmless.</summary>
    public void Note(Handler handler, EntityId self, in Trigger trigger)
    {
        _inThisTick[handler.Name] = _inThisTick.GetValueOrDefault(handler.Name) + 1;
        if (handler.Ticks > 0 || trigger.IsMessage)
            _restsUntil[(handler.Name, self, trigger.Sender)] = context.Tick + RestTicks;
    }
}
