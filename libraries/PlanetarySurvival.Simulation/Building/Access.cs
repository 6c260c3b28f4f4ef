using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.World.Pieces;

namespace PlanetarySurvival.Simulation.Building;

/// <summary>
/// The one permission check, for hands and machines: a player has access to its own structures, and to those of owners who list it as a friend. Friend lists
/// are polled while they are needed. A list expires two seconds after it was requested, whatever has become of the database.
/// </summary>
internal sealed class Access(TickContext context)
{
    private const long ValidMicroseconds = 1_900_000;

    /// <summary>A list is polled for a minute after it was last consulted, so that only the first action at a base has to wait for it.</summary>
    private const long WantedMicroseconds = 60_000_000;

    private readonly Dictionary<PlayerId, FriendList> _lists = [];

    // No list expires or ceases to be wanted before this.
    private long _nextEnd;

    /// <summary>The owners whose lists are polled.</summary>
    public Dictionary<PlayerId, FriendList>.KeyCollection Owners => _lists.Keys;

    /// <summary>Whether a list is wanted that no poll has asked for yet.</summary>
    public bool HasNewOwner { get; set; }

    /// <summary>The owners who have gained or lost a friend, also because their list arrived or expired. The caller clears it.</summary>
    public HashSet<PlayerId> Changed { get; } = [];

    /// <summary>Whether a player may take from an owner's structures; null while that is not known, which grants nothing.</summary>
    public bool? Allows(PlayerId owner, PlayerId player) => owner == player ? true : Want(owner).Friends?.Contains(player);

    /// <summary>Whether a player may build on a piece or mend it; null while that is not known.</summary>
    public bool? Allows(in Piece piece, Player player, Func<Player, BodyId?> clanOf) =>
        piece.Clan.IsNone ? piece.Builder.IsNone ? false : Allows(piece.Builder, player.Id)
        : clanOf(player) is { } clan ? piece.Clan == clan
        : null;

    /// <summary>What an action is told that needs such an answer.</summary>
    public static ActionRefusal Refusal(bool? isAllowed) => isAllowed switch
    {
        true => ActionRefusal.None,
        false => ActionRefusal.NotOwner,
        null => ActionRefusal.TooSoon,
    };

    /// <summary>Keeps an owner's list polled.</summary>
    public FriendList Want(PlayerId owner)
    {
        if (!_lists.TryGetValue(owner, out var list))
        {
            _lists.Add(owner, list = new FriendList());
            HasNewOwner = true;
        }

        list.WantedUntil = context.Now + WantedMicroseconds;
        return list;
    }

    /// <summary>Runs before anything consults a list in this tick.</summary>
    public void Step()
    {
        if (context.Now < _nextEnd)
            return;

        _nextEnd = context.Now + ValidMicroseconds;
        foreach (var (owner, list) in _lists)
        {
            if (list.Friends is not null && context.Now >= list.ValidUntil)
            {
                if (list.Friends.Count > 0)
                    Changed.Add(owner);

                list.Friends = null;
            }

            if (context.Now >= list.WantedUntil)
                _lists.Remove(owner);
            _nextEnd = Math.Min(_nextEnd, Math.Min(list.WantedUntil, list.Friends is null ? long.MaxValue : list.ValidUntil));
        }
    }

    /// <summary>Takes over the lists that were requested at a time of the lease clock.</summary>
    public void Loaded(IReadOnlyList<PlayerId> owners, ILookup<PlayerId, PlayerId> friends, long requestedAt)
    {
        foreach (var owner in owners)
        {
            if (!_lists.TryGetValue(owner, out var list) || context.Now >= requestedAt + ValidMicroseconds)
                continue;

            list.ValidUntil = requestedAt + ValidMicroseconds;
            _nextEnd = Math.Min(_nextEnd, list.ValidUntil);
            if (list.Friends?.SetEquals(friends[owner]) == true)
                continue;

            if (list.Friends is not null || friends.Contains(owner))
                Changed.Add(owner);

            list.Friends = [.. friends[owner]];
        }
    }

    /// <summary>One owner's friends.</summary>
    internal sealed class FriendList
    {
        /// <summary>Null while they are not known.</summary>
        public HashSet<PlayerId>? Friends { get; set; }

        public long ValidUntil { get; set; }

        public long WantedUntil { get; set; }
    }
}
