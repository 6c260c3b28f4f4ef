namespace PlanetarySurvival.Simulation.Players;

/// <summary>
/// Remembers the sessions that have ended while their players were on their way to this server, or to another of its regions.
/// </summary>
internal sealed class Goodbyes(TickContext context)
{
    private const uint KeptTicks = 10 * ProtocolLimits.TickRate;
    private const int CountMax = 1024;

    private readonly Dictionary<PlayerId, Goodbye> _all = [];

    /// <summary>The goodbye of a player's session, or of a later one.</summary>
    public Goodbye? Of(Player player) =>
        _all.TryGetValue(player.Id, out var goodbye) && goodbye.Session >= player.Session && context.Tick < goodbye.UntilTick
            ? goodbye
            : null;

    public void Forget(PlayerId player) => _all.Remove(player);

    public void Add(PlayerId player, ulong session, bool isLogout)
    {
        if (_all.Count == CountMax)
        {
            foreach (var old in _all.Where(goodbye => context.Tick >= goodbye.Value.UntilTick).Select(goodbye => goodbye.Key).ToArray())
                _all.Remove(old);
        }

        if (_all.Count < CountMax && _all.GetValueOrDefault(player).Session <= session)
            _all[player] = new Goodbye(session, context.Tick + KeptTicks, isLogout);
    }

    /// <summary>Tells the server that a player is going to of its logout. The client may have no connection to it yet.</summary>
    public void Forward(Client client)
    {
        if (client.Forwarding is not { } to || to.Session != client.Session || context.Tick - to.SinceTick > KeptTicks ||
            to.Server == context.Server || !context.IsLinked(to.Server))
            return;

        context.Output.Send(to.Server, new LoggedOut(client.Id, client.Session), Deadline.None);
    }

    /// <param name="Session">The one that has ended.</param>
    /// <param name="UntilTick">When it is forgotten.</param>
    /// <param name="IsLogout">Whether the player itself has ended it.</param>
    internal readonly record struct Goodbye(ulong Session, uint UntilTick, bool IsLogout);
}
