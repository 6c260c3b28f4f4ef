using PlanetarySurvival.Client.Links;

namespace PlanetarySurvival.Simulation.Tests.Links;

/// <summary>A seed's link, and its disturbances. Every such link carries normal play.</summary>
internal sealed class RandomLink
{
    private readonly Random _random;

    /// <param name="seed">Neighbouring ones give unrelated links.</param>
    /// <param name="isReleased">Plain protocol 5 needs up to 240 kbit/s for its inputs.</param>
    public RandomLink(int seed, bool isReleased)
    {
        _random = new Random((int)(Blackouts.Share(seed, 0) * int.MaxValue));
        var delay = Between(5, 150);
        Conditions = new NetworkConditions
        {
            Delay = TimeSpan.FromMilliseconds(delay),
            Jitter = TimeSpan.FromMilliseconds(Math.Min(delay, Maybe(Between(1, 20)))),
            LossPercent = Maybe(Between(0.2, 5)),
            LossRun = Between(1, 3),
            ReorderPercent = Maybe(1),
            DuplicatePercent = Maybe(1),
            Up = new Bottleneck(Between(isReleased ? 256 : 96, 1000), (int)Between(4_000, 128_000)),
            Down = new Bottleneck(Between(128, 2000), (int)Between(4_000, 256_000)),
        };
    }

    public NetworkConditions Conditions { get; }

    /// <summary>Disturbs a player's link, runs the rig until that is over, and says what it was.</summary>
    public string Disturb(LinkRig rig, LinkPlayer player)
    {
        var (seconds, usual) = (Between(0.1, 3), Conditions);
        LinkDirection[] directions = _random.Next(3) switch { 0 => [player.Up], 1 => [player.Down], _ => [player.Up, player.Down] };
        var (name, conditions) = _random.Next(8) switch
        {
            0 => ("a stall", usual),
            1 => ("a blackout", usual with { LossPercent = 100 }),
            2 => ("heavy loss", usual with { LossPercent = Between(10, 60) }),
            3 => ("a lower rate", usual with { Up = usual.Up with { KilobitsPerSecond = 40 }, Down = usual.Down with { KilobitsPerSecond = 50 } }),
            4 => ("a longer route", usual with { Delay = usual.Delay + TimeSpan.FromMilliseconds(Between(20, 300)) }),
            5 => ("another sender's burst", usual),
            6 => ("a new address", usual),
            _ => ("a hitch of the game", usual),
        };
        foreach (var direction in directions)
        {
            direction.Conditions = conditions;
            if (name == "a stall")
                direction.Stall(rig.Now, TimeSpan.FromSeconds(seconds));
            var rate = (direction == player.Up ? usual.Up : usual.Down).KilobitsPerSecond;
            for (var bytes = 0; name == "another sender's burst" && bytes < rate * 125 * seconds; bytes += 1200)
                direction.Send(1200, rig.Now);
        }

        var play = player.Play;
        if (name == "a new address")
            player.Rebind();
        if (name == "a hitch of the game")
            player.Play = () => { };
        rig.Run(seconds);
        player.Play = play;
        player.Conditions = usual;
        return $"{name} for {seconds:0.00} s {(directions.Length == 2 ? "both ways" : directions[0] == player.Up ? "up" : "down")}";
    }

    // Evenly on a logarithmic scale.
    private double Between(double least, double most) => Math.Round(least * Math.Pow(most / least, _random.NextDouble()), 1);

    private double Maybe(double value) => _random.Next(2) * value;
}
