using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Simulation.Tests.Rules;

public sealed class UnknownChatFilterTests
{
    [Fact]
    public void A_player_whose_blocks_and_mute_no_server_has_read_neither_speaks_nor_hears()
    {
        var rig = new GameRig(game: null);
        var known = rig.Join(GameRig.Beside(10, 10));
        rig.Run(ProtocolLimits.TickRate);
        rig.Polls = false;
        var unknown = rig.Join(GameRig.Beside(12, 10));
        rig.Run(5 * ProtocolLimits.TickRate);

        foreach (var player in rig.Players)
        {
            var buffer = new byte[100];
            rig.Owner.ClientMessage(player.Connection, buffer.AsSpan(0, new Say($"from {player.Connection}").Write(buffer)));
        }

        rig.Run(ProtocolLimits.TickRate);

        Assert.Equal(["from 1"], known.Heard);
        Assert.StartsWith("Chat is not available", Assert.Single(unknown.Heard));
    }
}
