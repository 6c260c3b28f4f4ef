using System.Buffers.Text;

namespace PlanetarySurvival.Game;

/// <summary>Gives one spelling to names that differ only in invisible characters, in spacing, or in how a letter is encoded.</summary>
public static class CanonicalName
{
    private const double StepsPerCharacter = 8;
    private const int FirstSyllable = 0xAC00;
    private const int Syllables = 11_172;
    private const int FirstLead = 0x1100;
    private const int Leads = 19;
    private const int FirstVowel = 0x1161;
    private const int Vowels = 21;
    private const int NoTrail = 0x11A7;
    private const int Trails = 28;

    /// <summary>
    /// Removes invisible characters, applies NFKC of Unicode 14, and leaves single spaces between words. The result is the same on every
    /// platform and in every release, unlike that of <see cref="string.Normalize()"/>, which depends on the host's globalization support.
    /// </summary>
    /// <remarks>
    /// <see cref="GameContext.Named"/> applies it. Show players the original: emoji and Persian lose their joiners.
    /// The result can be empty, or longer than the name. Letters of different scripts stay different, even if they look alike.
    /// </remarks>
    public static string Of(ShortText name) => Normalize(name.ToString());

    /// <summary>The same for a text of any length, which the running handler pays for: ordering combining marks is quadratic.</summary>
    internal static string OfText(string name)
    {
        HandlerGuard.Spend((StepsPerCharacter + name.Length / 16.0) * name.Length * HandlerGuard.BytesPerStep);
        return Normalize(name);
    }

    private static string Normalize(string name)
    {
        var letters = new List<(int Code, int Class)>();
        foreach (var rune in name.EnumerateRunes())
        {
            var parts = Find(UnicodeTables.Decompositions, rune.Value);
            if (parts.IsEmpty)
                Append(letters, rune.Value);
            for (; Utf8Parser.TryParse(parts, out int part, out var length, 'X'); parts = parts[length..].TrimStart((byte)','))
                Append(letters, part);
        }

        Compose(letters);
        var text = string.Concat(letters.Select(letter => char.ConvertFromUtf32(letter.Code)));
        return string.Join(' ', text.Split(' ', StringSplitOptions.RemoveEmptyEntries));
    }

    /// <summary>Keeps combining marks in their canonical order.</summary>
    private static void Append(List<(int Code, int Class)> letters, int code)
    {
        if (IsInvisible(code))
            return;

        var order = Number(Find(UnicodeTables.Classes, code));
        var at = letters.Count;
        while (order != 0 && at > 0 && letters[at - 1].Class > order)
            at--;

        // The Ogham space and the blank Braille pattern are the only blanks that do not decompose to a space.
        letters.Insert(at, (code is 0x1680 or 0x2800 ? ' ' : code, order));
    }

    /// <summary>Unicode's default ignorable code points, and the interlinear annotation marks.</summary>
    private static bool IsInvisible(int code) => code is 0xAD or 0x34F or 0x61C or 0x115F or 0x1160 or 0x17B4 or 0x17B5
        or (>= 0x180B and <= 0x180F) or (>= 0x200B and <= 0x200F) or (>= 0x202A and <= 0x202E) or (>= 0x2060 and <= 0x206F) or 0x3164
        or (>= 0xFE00 and <= 0xFE0F) or 0xFEFF or 0xFFA0 or (>= 0xFFF0 and <= 0xFFFB) or (>= 0x1BCA0 and <= 0x1BCA3)
        or (>= 0x1D173 and <= 0x1D17A) or (>= 0xE0000 and <= 0xE0FFF);

    /// <summary>The canonical composition algorithm of Unicode Standard Annex 15.</summary>
    private static void Compose(List<(int Code, int Class)> letters)
    {
        for (int i = 0, starter = -1; i < letters.Count; i++)
        {
            var isBlocked = starter < 0 || (i > starter + 1 && letters[i - 1].Class >= letters[i].Class);
            if (!isBlocked && Composite(letters[starter].Code, letters[i].Code) is not 0 and var composite)
            {
                letters[starter] = (composite, 0);
                letters.RemoveAt(i--);
            }
            else if (letters[i].Class == 0)
            {
                starter = i;
            }
        }
    }

    /// <summary>0 if there is none. Hangul syllables are computed.</summary>
    private static int Composite(int first, int second)
    {
        if (first - FirstLead is >= 0 and < Leads && second - FirstVowel is >= 0 and < Vowels)
            return FirstSyllable + ((first - FirstLead) * Vowels + second - FirstVowel) * Trails;

        var syllable = first - FirstSyllable;
        if (syllable is >= 0 and < Syllables && syllable % Trails == 0 && second - NoTrail is > 0 and < Trails)
            return first + second - NoTrail;

        return second <= 0xFFFFF ? Number(Find(UnicodeTables.Composites, first * 0x100000L + second)) : 0;
    }

    /// <summary>A binary search in the table's text, so that no handler pays for loading it. Empty if the key is missing.</summary>
    private static ReadOnlySpan<byte> Find(ReadOnlySpan<byte> table, long key)
    {
        var blanks = " \r\n"u8;
        while (!table.IsEmpty)
        {
            var start = table[..(table.Length / 2)].TrimEnd(blanks).LastIndexOfAny(blanks) + 1;
            var end = table[start..].IndexOfAny(blanks) is >= 0 and var size ? start + size : table.Length;
            _ = Utf8Parser.TryParse(table[start..end], out long found, out var length, 'X');
            if (found == key)
                return table[(start + length + 1)..end];

            table = (found < key ? table[end..] : table[..start]).Trim(blanks);
        }

        return [];
    }

    private static int Number(ReadOnlySpan<byte> hex) => Utf8Parser.TryParse(hex, out int number, out _, 'X') ? number : 0;
}
