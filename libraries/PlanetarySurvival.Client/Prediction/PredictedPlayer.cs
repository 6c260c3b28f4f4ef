using System.Numerics;
using PlanetarySurvival.Client.Components;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Crafting;
using PlanetarySurvival.World.Movement;
using PlanetarySurvival.World.Structures;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Client.Prediction;

/// <summary>
/// The player as the client believes it to be: the last state that a server sent, with all later inputs applied by the same code that the
/// server runs. What was predicted for each input is kept, so that a snapshot that agrees costs one comparison and no replay.
/// </summary>
internal sealed class PredictedPlayer(InputRing inputs, SolidStructures structures, KnownComponents game)
{
    // One more than the ring holds: the state before its oldest input is kept as well.
    private const int Capacity = ProtocolLimits.InputsOutstandingMax + 1;

    private readonly State[] _after = new State[Capacity];

    // By input, each with the server's last input before it. Made with the first push, which most games never have.
    private (Vector3 Velocity, long After)[]? _pushes;

    // The last input that is known to have been applied before the last teleport. The teleport has cancelled all earlier pushes.
    private uint _beforeTeleport;
    private State _now;
    private uint _first;
    private uint _last;
    private uint _confirmed;
    private bool _known;

    /// <summary>Relative to <see cref="Region"/>.</summary>
    public ref readonly PlayerBody Body => ref _now.Body;

    /// <summary>What the player carries.</summary>
    public ref readonly Inventory Inventory => ref _now.Inventory;

    /// <summary>What the player has learned.</summary>
    public ref readonly Progress Progress => ref _now.Progress;

    /// <summary>The region whose origin the body is relative to: that of the last snapshot.</summary>
    public RegionId Region { get; private set; }

    /// <summary>Where the feet are.</summary>
    public WorldPosition Position => _known ? WorldPosition.From(Region.Origin, _now.Body.Position) : default;

    /// <summary>Whether a server has said yet where the player is.</summary>
    public bool IsKnown => _known;

    /// <summary>Applies the newest input of the ring. Returns by how many metres it moved the player.</summary>
    public Vector3 Predict(VoxelField field)
    {
        var before = _now.Body.Position;
        var push = game.Movement.TakePush();
        if (!push.IsNone)
            _pushes ??= new (Vector3, long)[Capacity];
        _pushes?[inputs.Made % Capacity] = (push.Velocity, (long)inputs.Made - (byte)(inputs.Made - push.AtInput));
        Apply(inputs.Made, field);
        Keep(inputs.Made);
        return _now.Body.Position - before;
    }

    /// <summary>Applies the action that was attached to the newest input since, as far as it needs nothing but the player.</summary>
    public void PredictAction()
    {
        Apply(inputs[inputs.Made].Action);
        Keep(inputs.Made);
    }

    /// <summary>
    /// Takes over what a server says is true after its last applied input, which the ring already knows of, and applies the later ones
    /// again where that differs from what was predicted. Returns by how many metres the player had to be moved.
    /// </summary>
    public Vector3 Correct(in Snapshot snapshot, VoxelField field)
    {
        var applied = snapshot.AppliedInput;
        var truth = new State { Body = snapshot.Body, Inventory = snapshot.Inventory, Progress = snapshot.Progress };
        _confirmed = applied;
        if (_known && snapshot.Region == Region && applied >= _first && applied <= _last && _after[applied % Capacity].Equals(truth))
            return Vector3.Zero;

        var (before, beforeRegion) = (_now.Body.Position, Region);
        Region = snapshot.Region;
        Replay(truth, applied, field);
        if (!_known)
        {
            _known = true;
            return Vector3.Zero;
        }

        return _now.Body.Position - WorldPosition.Rebase(before, beforeRegion.Origin, Region.Origin);
    }

    /// <summary>
    /// The ground has changed, or what was built on it: what no server has confirmed is predicted anew. Returns by how many metres that moved the player.
    /// </summary>
    public Vector3 PredictAgain(VoxelField field)
    {
        if (!_known || _confirmed < _first || _confirmed > _last)
            return Vector3.Zero;

        var before = _now.Body.Position;
        Replay(_after[_confirmed % Capacity], _confirmed, field);
        return _now.Body.Position - before;
    }

    /// <summary>Inputs are numbered anew, so a snapshot that agrees with a state kept under the old numbers confirms nothing.</summary>
    public void ForgetHistory()
    {
        _first = uint.MaxValue;
        _beforeTeleport = 0;
    }

    /// <summary>The next snapshot is the first after a teleport. Pushes from before it end, also those that have yet to arrive.</summary>
    public void ExpectTeleport() => _beforeTeleport = _confirmed;

    /// <summary>The inventory after each input that no server has confirmed.</summary>
    public IEnumerable<Inventory> UnconfirmedInventories()
    {
        for (var sequence = _confirmed + 1; sequence <= _last; sequence++)
            yield return _after[sequence % Capacity].Inventory;
    }

    private void Replay(in State truth, uint applied, VoxelField field)
    {
        _now = truth;
        _first = applied;
        Keep(applied);
        for (var sequence = Math.Max(applied + 1, inputs.Oldest); sequence <= inputs.Made; sequence++)
        {
            Apply(sequence, field);
            Keep(sequence);
        }
    }

    private void Apply(uint sequence, VoxelField field)
    {
        ref readonly var input = ref inputs[sequence];
        if (_pushes?[sequence % Capacity] is var (push, after) && after >= _beforeTeleport)
            BodyMovement.Push(ref _now.Body, push, Region.Origin);
        PlayerStep.Apply(
            ref _now.Body, ref _now.Inventory, ref _now.Progress, input, field, Region.Origin, structures, game.Content, game.Bag,
            game.Movement.Of(input));
        Apply(input.Action);
    }

    private void Apply(in PlayerAction action)
    {
        if (CraftRules.AreFor(action.Kind))
            CraftRules.Apply(game.Content, action, ref _now.Inventory, ref _now.Progress);
    }

    private void Keep(uint sequence)
    {
        _after[sequence % Capacity] = _now;
        _last = sequence;
    }

    private struct State
    {
        public PlayerBody Body;
        public Inventory Inventory;
        public Progress Progress;

        public readonly bool Equals(in State other) => Body == other.Body && Inventory == other.Inventory && Progress == other.Progress;
    }
}
