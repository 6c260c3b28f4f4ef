using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Simulation.Rules;

// The player or entity that the handlers run on.
internal sealed partial class Transaction
{
    private readonly SubjectEffect _subject = new();

    public override bool Knows(string technology) =>
        (_subject.Progress ?? Player(nameof(Knows)).Progress).Knows(TechnologyNamed(technology).Number);

    public override bool Teach(string technology)
    {
        var (progress, taught) = (_subject.Progress ?? Player(nameof(Teach)).Progress, TechnologyNamed(technology));
        if (progress.Knows(taught.Number))
            return false;

        _subject.Progress = progress.Gain(taught.Experience) with { Technologies = progress.Technologies | 1UL << taught.Number };
        return true;
    }

    private Technology TechnologyNamed(string name)
    {
        Count();
        return Content.TechnologyNamed(name);
    }

    private void CommitPlayer(Player player)
    {
        if (_subject.LingerTicks > 0)
            player.Expose(_subject.LingerTicks);

        var isExchange = _tally != default || _hands.Grabbed is not null || _spawns.Created.Count > 0 || _subject.Progress is not null ||
            (_items.AreRead && _items.After != player.Items);
        if (!isExchange && _motion.Destination is null && _components.Block.SequenceEqual(player.Game.Components))
            return;

        if (_items.AreRead)
            player.Items = _items.After;
        player.Progress = _subject.Progress ?? player.Progress;
        player.Game.Components = _components.Block;
        player.Game.Destination ??= _motion.Destination;
        player.Changed = player.Unsaved = true;
        if (isExchange)
            player.LogExchange();
    }

    // A walker's gait alone is logged with its motion, a few times a second.
    private void CommitEntity()
    {
        _region.Entities.TryGet(_entity.Body.Id, out var before);
        if (!_components.Block.SequenceEqual(_entity.Components.Bytes) || _entity.IsPassable != before.IsPassable ||
            _entity.Body.Velocity != before.Body.Velocity)
        {
            // A structure's contents may have changed meanwhile.
            _region.Entities.Change(_entity with
            {
                Components = new EntityComponents(_components.Block),
                Revision = before.Revision + 1,
                Structure = before.Structure,
            });
        }
        else if (_entity.Gait != before.Gait && _region.Entities.Game.Find(_entity.Body.Id) is { } walker)
        {
            walker.Record = _entity;
            walker.HasMoved = true;
            _region.Entities.Changed.Add(_entity.Body.Id);
        }

        if (_entity.IsPassable != before.IsPassable)
            regions.WakeNear(_entity.Body.Place, Structure.MetresMax);
    }

    private sealed class ComponentEffect : Effect
    {
        public override void Check(Transaction run) =>
            run._components.Close(run._player is null ? ComponentBlock.EntityBytesMax : ComponentBlock.PlayerBytesMax);
    }

    private sealed class SubjectEffect : Effect
    {
        public uint LingerTicks { get; set; }

        /// <summary>Null unless a handler has taught the player something.</summary>
        public Progress? Progress { get; set; }

        public override void Reset()
        {
            LingerTicks = 0;
            Progress = null;
        }

        // A named entity exists only while it has components or items.
        public override void Check(Transaction run)
        {
            if (run._type is { IsNamed: true } && run._components.Block.IsEmpty)
                run._tally.Despawned = 1;
        }

        public override void Commit(Transaction run)
        {
            if (run._player is { } player)
            {
                run.CommitPlayer(player);
            }
            else if (run._tally.Despawned > 0)
            {
                run._region.Entities.Remove(run._entity.Body.Id);
                run.DropTimersOf(run._region, run._entity.Body.Id, run._trigger.Timer);
            }
            else if (run._entity.HasBody)
            {
                run.CommitEntity();
            }
        }
    }
}
