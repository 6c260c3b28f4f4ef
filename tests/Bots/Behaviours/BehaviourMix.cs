using System.Globalization;

namespace PlanetarySurvival.Bots.Behaviours;

/// <summary>How many do what: shares by <see cref="Behaviour"/>, written as <c>wander=4,dig=1</c>. A name alone is one share.</summary>
public sealed class BehaviourMix
{
    private readonly double[] _shares = new double[Enum.GetValues<Behaviour>().Length];

    private BehaviourMix()
    {
    }

    /// <summary>Something of everything.</summary>
    public static BehaviourMix Default { get; } = Parse("wander=4,commute=2,crowd=3,dig=1,build=1,fight=2,automate=1");

    /// <summary>One bot's own behaviour.</summary>
    public static IBehaviour Begin(Behaviour behaviour, int seed) => behaviour switch
    {
        Behaviour.Wander => new Wanderer(seed),
        Behaviour.Commute => new Commuter(seed),
        Behaviour.Crowd => new Talker(seed),
        Behaviour.Dig => new Digger(seed),
        Behaviour.Build => new Builder(seed),
        Behaviour.Fight => new Fighter(seed),
        Behaviour.Cross => Commuter.WithoutRest(seed),
        Behaviour.Automate => new Engineer(seed),
        _ => throw new ArgumentOutOfRangeException(nameof(behaviour), behaviour, "There is no such behaviour."),
    };

    /// <summary>Reads a mix. Fails with <see cref="FormatException"/>, for people.</summary>
    public static BehaviourMix Parse(string text)
    {
        var mix = new BehaviourMix();
        foreach (var part in text.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries))
        {
            var (name, share) = part.Split('=', 2) is [var left, var right] ? (left, right) : (part, "1");
            if (char.IsAsciiDigit(name[..1].FirstOrDefault('0')) || !Enum.TryParse<Behaviour>(name, ignoreCase: true, out var behaviour))
                throw new FormatException($"Unknown behaviour '{name}'; expected one of {string.Join(", ", Enum.GetNames<Behaviour>()).ToLowerInvariant()}.");
            if (!double.TryParse(share, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number) || !double.IsFinite(number))
                throw new FormatException($"'{share}' is not a valid weight for {name}.");

            mix._shares[(int)behaviour] = number;
        }

        return mix._shares.Sum() > 0 ? mix : throw new FormatException("At least one behaviour needs a positive weight, such as wander=1.");
    }

    /// <summary>What the first, second, third … bot does: at each length of the list the shares are as near as they can be.</summary>
    public IReadOnlyList<Behaviour> Deal(int count)
    {
        var dealt = new int[_shares.Length];
        var list = new Behaviour[count];
        var total = _shares.Sum();
        for (var i = 0; i < count; i++)
        {
            var next = Enumerable.Range(0, _shares.Length).MaxBy(b => _shares[b] / total * (i + 1) - dealt[b]);
            dealt[next]++;
            list[i] = (Behaviour)next;
        }

        return list;
    }

    /// <summary>As <see cref="Parse"/> reads it.</summary>
    public override string ToString() => string.Join(
        ',', Enum.GetValues<Behaviour>().Where(b => _shares[(int)b] > 0).Select(b => Text($"{b.ToString().ToLowerInvariant()}={_shares[(int)b]}")));

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
