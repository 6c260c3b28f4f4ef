using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Visibility;

/// <summary>What the game's handlers and clients may know of ghosts: their visible components, and whether the rules apply to them.</summary>
internal sealed class GhostComponents(TickContext context)
{
    private const int EntrySize = 11;

    private readonly Dictionary<PlayerId, Entry> _entries = [];
    private readonly Stack<Entry> _spares = new();

    public ReadOnlySpan<byte> Of(PlayerId player) => _entries.TryGetValue(player, out var entry) ? entry.Bytes.AsSpan(0, entry.Length) : default;

    public bool IsInGame(PlayerId player) => _entries.GetValueOrDefault(player) is { IsInGame: true };

    /// <summary>Keeps those of a player who has just become a ghost here.</summary>
    public void Keep(Player player)
    {
        if (context.Game is { } game)
        {
            var isInGame = player is { Client: not null, Game.Destination: null };
            Set(player.Id, isInGame, Visible(game, player, stackalloc byte[ComponentBlock.PlayerBytesMax]));
        }
    }

    public void Forget(PlayerId player)
    {
        if (_entries.Remove(player, out var entry))
            _spares.Push(entry);
    }

    public void Send(GameDefinition game, OwnedRegion region, string peer, List<Player> players)
    {
        var bytesMax = players.Count * (EntrySize + ComponentBlock.PlayerBytesMax);
        var writer = context.Output.Begin(new GhostComponentList(region.Id, region.Epoch), bytesMax);
        Span<byte> buffer = stackalloc byte[ComponentBlock.PlayerBytesMax];
        foreach (var player in players)
        {
            var visible = Visible(game, player, buffer);
            writer.Put(player.Id).Put(player.IsInGame).UInt16((ushort)visible.Length);
            writer.Bytes(visible);
        }

        context.Output.CommitPeer(peer, writer.Length, region.Lease.Deadline);
    }

    /// <summary>Takes the entries of those players that are ghosts here.</summary>
    public void Take(in GhostComponentList frame, ReadOnlySpan<byte> entries, Dictionary<PlayerId, Ghost> ghosts)
    {
        var reader = new WireReader(entries);
        if (!context.IsCurrent(frame.Region, frame.Epoch))
            return;

        while (reader.Remaining > 0 && !reader.Failed)
        {
            var player = reader.Player();
            var isInGame = reader.Bool();
            var components = reader.Bytes(reader.UInt16());
            if (!reader.Failed && components.Length <= ComponentBlock.PlayerBytesMax && ghosts.ContainsKey(player))
                Set(player, isInGame, components);
        }
    }

    // The other server shows what the player holds.
    private static Span<byte> Visible(GameDefinition game, Player player, Span<byte> buffer)
    {
        var block = player.Game.Components;
        var length = game.Visible(block, Seen.Nearby, buffer).Length;
        if (HeldEntity.IsAnyIn(block))
            ComponentBlock.TrySet(buffer, ref length, 0, ComponentBlock.Find(block, 0));
        return buffer[..length];
    }

    private void Set(PlayerId player, bool isInGame, ReadOnlySpan<byte> components)
    {
        if (!_entries.TryGetValue(player, out var entry))
            _entries.Add(player, entry = _spares.TryPop(out var spare) ? spare : new Entry());
        components.CopyTo(entry.Bytes);
        entry.Length = components.Length;
        entry.IsInGame = isInGame;
    }

    private sealed class Entry
    {
        public byte[] Bytes { get; } = new byte[ComponentBlock.PlayerBytesMax];

        public int Length { get; set; }

        public bool IsInGame { get; set; }
    }
}
