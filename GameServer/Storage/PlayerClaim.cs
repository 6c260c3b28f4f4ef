using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>Decides, within one serializable transaction, whether a login gets its player (rule J1). The simulator shares it.</summary>
internal static class PlayerClaim
{
    /// <summary>If the outcome is <see cref="LoadOutcome.Claimed"/>, the caller writes the session and adds what the player has.</summary>
    /// <param name="request">The login.</param>
    /// <param name="row">Null for a new player.</param>
    /// <param name="holdsFence">Claims the fence of a region at an epoch.</param>
    /// <param name="tables">The same transaction's checkpoints.</param>
    public static async Task<PlayerLoad> DecideAsync(
        LoadPlayer request, Row? row, Func<RegionId, ulong, Task<bool>> holdsFence, ICheckpointTables tables)
    {
        var cell = row?.Cell ?? request.Home;
        var region = request.RegionAround(cell);
        var bases = request.Bases.Where(position => position.Region.Overlaps(region)).ToArray();
        var outcome = row?.Session > request.Session ? LoadOutcome.Replaced
            : region.IsNone || !await holdsFence(region, request.Regions[region]) ? LoadOutcome.Elsewhere
            : bases.Length > 0 && await CheckpointCommit.FindLostAsync(bases, tables) is [_, ..] ? LoadOutcome.Failed
            : LoadOutcome.Claimed;
        var epoch = (row?.Epoch ?? 0) + (outcome == LoadOutcome.Claimed ? 1u : 0);
        return new PlayerLoad(
            request.Connection, request.Player, request.Session, outcome, epoch, region.IsNone ? cell : region, row?.Place, default);
    }

    /// <summary>What the decision reads of a player's row. Cell and place are null until its first save.</summary>
    public sealed record Row(ulong Epoch, ulong Session, RegionId? Cell, WorldPosition? Place);
}
