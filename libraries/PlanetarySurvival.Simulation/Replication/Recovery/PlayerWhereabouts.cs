using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Replication;

/// <summary>A player as a journal has it: with an epoch below its row's it is somewhere else by now.</summary>
/// <param name="Player">Who.</param>
/// <param name="Epoch">Of the authority over it.</param>
/// <param name="Cell">Where it belongs, as <see cref="PlayerSave"/> says it.</param>
internal readonly record struct PlayerWhereabouts(PlayerId Player, ulong Epoch, RegionId Cell)
{
    /// <summary>All players of a region.</summary>
    public static PlayerWhereabouts[] In(Replica region) =>
    [
        .. region.Players.Values.Select(player => new PlayerWhereabouts(
            player.Id, player.Epoch, region.Region.PartAt(WorldPosition.From(region.Region.Origin, player.Body.Position), RegionId.LevelMax))),
    ];
}
