using System.ComponentModel;
using System.Globalization;
using Microsoft.Extensions.Configuration;

namespace PlanetarySurvival.ServiceDefaults;

/// <summary>Binds duration settings with <see cref="Durations.Parse"/>. The ambiguous forms of release 0.9 keep their meaning, with a warning.</summary>
internal sealed class DurationSettings : TimeSpanConverter
{
    // The binder creates converters itself, once for the process, and does not tell them which setting they convert.
    private static IConfiguration? s_configuration;

    public static void Install(IConfiguration configuration)
    {
        s_configuration = configuration;
        TypeDescriptor.AddAttributes(typeof(TimeSpan), new TypeConverterAttribute(typeof(DurationSettings)));
    }

    public override object? ConvertFrom(ITypeDescriptorContext? context, CultureInfo? culture, object value) =>
        value is string text ? Durations.Parse(text) ?? ParseAmbiguous(text) : base.ConvertFrom(context, culture, value);

    private static TimeSpan ParseAmbiguous(string text)
    {
        if (!TimeSpan.TryParse(text, CultureInfo.InvariantCulture, out var duration))
            throw new FormatException($"Expected {Durations.Forms}.");

        var names = s_configuration!.AsEnumerable().Where(setting => setting.Value == text && setting.Key.Contains(':')).Select(setting => setting.Key);
        Console.Error.WriteLine(
            $"Warning: the duration '{text}' in {string.Join(" or ", names)} is ambiguous, and is read as {duration.TotalHours:0.##} hours. " +
            $"Write {Durations.Forms}.");
        return duration;
    }
}
