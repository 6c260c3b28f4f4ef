using Microsoft.Extensions.Time.Testing;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.GameServer.Connections;

namespace PlanetarySurvival.GameServer.Tests.Connections;

public sealed class LoginQueueTests
{
    private readonly FakeTimeProvider _time = new();
    private readonly HashSet<PlayerId> _here = [];
    private readonly LoginQueue _queue;

    public LoginQueueTests() => _queue = new LoginQueue(_time);

    [Fact]
    public void Players_get_room_in_the_order_in_which_they_began_to_wait_whoever_asks_first()
    {
        Assert.Equal<int[]>([1, 1, 3], [Ask(2, since: 20, room: 0), Ask(1, since: 10, room: 0), Ask(3, since: 30, room: 0)]);

        Assert.Equal<int[]>([3, 2, 0], [Ask(3, since: 30, room: 1), Ask(2, since: 20, room: 1), Ask(1, since: 10, room: 1)]);
        Assert.Equal((1, 2), (Ask(2, since: 20, room: 1), _queue.Length));
    }

    [Fact]
    public void A_client_that_sends_no_pass_keeps_its_turn()
    {
        Ask(1, since: 10, room: 0);
        Ask(2, since: 20, room: 0);

        Assert.Equal(1, Ask(1, since: 99, room: 0));
    }

    [Fact]
    public void A_seat_is_kept_until_its_player_is_counted_or_does_not_come()
    {
        Assert.Equal<int[]>([0, 0, 1, 0], [Ask(1, since: 1, room: 2), Ask(2, since: 2, room: 2), Ask(3, since: 3, room: 2), Ask(1, since: 1, room: 2)]);

        _here.Add(new PlayerId(1));
        Assert.Equal(1, Ask(3, since: 3, room: 1));
        _time.Advance(LoginQueue.SeatKeptFor + TimeSpan.FromSeconds(1));
        Assert.Equal(0, Ask(3, since: 3, room: 1));
    }

    [Fact]
    public void A_player_who_stops_asking_holds_nobody_up_and_gets_its_turn_back_with_its_pass()
    {
        Ask(1, since: 10, room: 0);
        _time.Advance(LoginQueue.Patience);
        Assert.Equal(2, Ask(2, since: 20, room: 0));

        _time.Advance(TimeSpan.FromSeconds(2));

        Assert.Equal<int[]>([1, 1, 2], [Ask(2, since: 20, room: 0), Ask(1, since: 10, room: 0), Ask(2, since: 20, room: 0)]);
    }

    [Fact]
    public void The_queue_has_a_limit()
    {
        for (var player = 1u; player <= LoginQueue.LengthMax; player++)
            Ask(player, since: player, room: 0);

        Assert.Equal((LoginQueue.LengthMax + 1, LoginQueue.LengthMax), (Ask(ulong.MaxValue, since: long.MaxValue, room: 0), _queue.Length));
    }

    [Fact]
    public void It_says_once_how_many_seats_are_missing()
    {
        Assert.Equal((0, 0), (Ask(1, since: 1, room: 1), _queue.TakeSeatsShort()));

        Ask(2, since: 2, room: 1);
        Ask(3, since: 3, room: 1);

        Assert.Equal((2, 0), (_queue.TakeSeatsShort(), _queue.TakeSeatsShort()));
    }

    private int Ask(ulong player, long since, int room) => _queue.Ask(new PlayerId(player), since, room, _here.Contains);
}
