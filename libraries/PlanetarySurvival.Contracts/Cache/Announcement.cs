using System.Globalization;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Contracts.Cache;

/// <summary>A message on the channel <see cref="CacheKeys.Announcements"/>: the id in decimal, a line feed and the text.</summary>
/// <param name="Id">A random number, by which a client recognises the announcement when its next server repeats it.</param>
/// <param name="Text">The text, with the same limits as in <see cref="Say"/>.</param>
internal readonly record struct Announcement(uint Id, string Text)
{
    public static Announcement? Parse(string? message) =>
        message?.Split('\n', 2) is [var id, var text] &&
        uint.TryParse(id, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && Say.IsSayable(text)
            ? new Announcement(number, text)
            : null;

    public override string ToString() => FormattableString.Invariant($"{Id}\n{Text}");
}
