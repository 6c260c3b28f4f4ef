using PlanetarySurvival.Client.Snapshots;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Simulator;

internal enum Role
{
    /// <summary>Walks to and fro over the borders at the pole, and gathers all the time.</summary>
    Gatherer,

    /// <summary>Walks there too, digs, fills, and takes and drops what lies about.</summary>
    Digger,

    /// <summary>Stays near a border with another builder: crafts, trades, builds, feeds and empties machines, and takes them apart.</summary>
    Builder,

    /// <summary>Walks in circles, with tracked head and hands. Every tenth digs.</summary>
    Settler,

    /// <summary>Shows the game, and does what its <see cref="Simulator.Bot"/> says.</summary>
    Bot,
}

/// <summary>What players do.</summary>
internal static class Behaviours
{
    private const double TurnMetres = 2.7;
    private const uint InputsPerAction = 20;

    private static readonly string[] Kinds = ["generator", "power pole", "smelter", "storage"];

    /// <summary>What a player of that role starts with.</summary>
    public static Inventory Kit(Role role)
    {
        var kit = new Inventory();
        foreach (var kind in role == Role.Builder ? GameContent.Standard.Items : [])
            kit[kind.Item.Number] = kind.Name switch { "stone" or "soil" or "iron" or "coal" => 1024, "brick" or "iron plate" or "copper wire" => 200, _ => 0 };
        return kit;
    }

    public static PlayerInput Input(SimulatedPlayer player, uint sequence) => player.Role switch
    {
        Role.Gatherer => new(0, 127, Heading(player), 0, PlayerButtons.Gather),
        Role.Digger => Dig(player, sequence),
        Role.Settler => Settle(player, sequence),
        Role.Bot => player.Bot!.Play(player.Bot),
        _ => new(0, (sbyte)(sequence % 200 < 40 ? 127 : 0), (ushort)(sequence / 200 * 32768 + 16384), 0, 0, Build(player, sequence)),
    };

    private static PlayerAction Build(SimulatedPlayer player, uint sequence)
    {
        var turn = sequence / InputsPerAction + player.Id.Value * 5;
        var kind = GameContent.Standard.Structures.Single(kind => kind.Name == Kinds[turn / 3 % 4]);
        var (x, z) = ((short)((int)(turn * 7 % 3) * 1800 - 1800), (short)(turn / 2 % 2 == 0 ? 1900 : -1900));
        return (sequence % InputsPerAction, turn % 11) switch
        {
            ( > 0, _) => default,
            (_, 0 or 3 or 6) => new(PlayerActionKind.Build, Hand.Right, default, 0, x, 0, z, kind.Item.Number),
            (_, 1) => new(PlayerActionKind.Craft, Hand.Right, default, 1, 0, 0, 0, 0),
            (_, 2 or 7) => PlayerAction.Trade(new PlayerId(player.Id.Value ^ 3), new Goods(Material.Stone, 1), default),
            (_, 4) => Use(PlayerActionKind.Store, "generator", Material.Coal, 1),
            (_, 5) => Use(PlayerActionKind.Instruct, "smelter", default, 2),
            (_, 8) => Use(PlayerActionKind.Store, null, Material.Iron, 1),
            (_, 9) => Use(PlayerActionKind.Fetch, null, Material.Iron, 1),
            _ => Use(turn % 3 == 0 ? PlayerActionKind.Dismantle : PlayerActionKind.Strike, null, default, 0),
        };

        PlayerAction Use(PlayerActionKind action, string? name, Item item, byte size) => new(
            action, Hand.Right, item, size, 0, 0, 0,
            NearestBody(player, body => GameContent.Standard.FindStructure(body.Item.Number) is { } one && (name ?? one.Name) == one.Name));
    }

    // A round takes 25 to 45 s.
    private static PlayerInput Settle(SimulatedPlayer player, uint sequence)
    {
        var (id, digs) = (player.Id.Value, player.Id.Value % 10 == 0 && sequence % 180 == 0);
        var action = digs ? new PlayerAction(PlayerActionKind.Dig, Hand.Right, default, 6, 1400, -300, 0, 0) : default;
        return new PlayerInput(0, 127, (ushort)(id * 7919 + sequence * (16 + id % 14)), 0, 0, action);
    }

    private static PlayerInput Dig(SimulatedPlayer player, uint sequence)
    {
        var action = sequence % InputsPerAction == 0 ? Act(player, sequence) : default;
        return new PlayerInput(0, (sbyte)(sequence % 300 < 220 ? 127 : 0), Heading(player), 0, 0, action);
    }

    // To and fro along x, just far enough beyond the border to be transferred.
    private static ushort Heading(SimulatedPlayer player)
    {
        var x = player.Client.Position.X / (double)WorldPosition.UnitsPerMetre;
        if (Math.Abs(x) > TurnMetres && x * player.Client.Body.Velocity.X > 0 && player.Inputs >= player.Turn.Input)
            player.Turn = ((ushort)(player.Turn.Yaw + 32768), player.Inputs + 20);
        return player.Turn.Yaw;
    }

    private static PlayerAction Act(SimulatedPlayer player, uint sequence)
    {
        var (x, z) = ((short)((sequence * 37 % 5 - 2) * 700), (short)((sequence * 53 % 5 - 2) * 700));
        return (sequence / InputsPerAction % 5) switch
        {
            0 or 1 => new PlayerAction(PlayerActionKind.Dig, Hand.Right, default, 12, x, -600, z, 0),
            2 => new PlayerAction(PlayerActionKind.Drop, Hand.Left, Most(player.Client.Inventory), 1, x, 1200, z, 0),
            3 => new PlayerAction(PlayerActionKind.Take, Hand.Right, default, 0, 0, 0, 0, NearestBody(player, _ => true)),
            _ => new PlayerAction(PlayerActionKind.Fill, Hand.Left, Most(player.Client.Inventory), 10, x, 300, z, 0),
        };
    }

    private static ulong NearestBody(SimulatedPlayer player, Func<BodyState, bool> isMeant) => player.Client.HeardBodies()
        .Where(isMeant).OrderBy(body => body.Place.DistanceMetres(player.Client.Position)).FirstOrDefault().Id.Value;

    private static Material Most(in Inventory inventory)
    {
        var most = 0;
        for (var i = 1; i < Item.MaterialsMax; i++)
            most = inventory[i] > inventory[most] ? i : most;
        return (Material)most;
    }
}
