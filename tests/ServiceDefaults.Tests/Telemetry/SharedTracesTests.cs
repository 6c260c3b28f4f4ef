using System.Collections.Concurrent;
using System.Diagnostics;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using OpenTelemetry;
using OpenTelemetry.Trace;

namespace PlanetarySurvival.ServiceDefaults.Tests.Telemetry;

public sealed class SharedTracesTests
{
    [Theory]
    [InlineData(null, null, 400, 400)]
    [InlineData("parentbased_traceidratio", "0.25", 60, 140)]
    [InlineData("parentbased_always_off", null, 0, 0)]
    public void What_was_slow_or_failed_is_kept_and_a_share_of_the_rest(string? sampler, string? argument, int keptMin, int keptMax)
    {
        const int count = 400;

        // Other tests listen to all that is ours, and would have it kept.
        using var source = new ActivitySource($"{nameof(SharedTracesTests)}.{Guid.NewGuid():n}");
        var kept = new ConcurrentQueue<Activity>();
        var builder = Host.CreateApplicationBuilder();
        builder.Configuration.AddInMemoryCollection([new("OTEL_TRACES_SAMPLER", sampler), new("OTEL_TRACES_SAMPLER_ARG", argument)]);
        builder.AddServiceDefaults();
        builder.Services.ConfigureOpenTelemetryTracerProvider(tracing => tracing.AddSource(source.Name).AddProcessor(new Keeping(source, kept)));
        using var host = builder.Build();
        _ = host.Services.GetRequiredService<TracerProvider>();
        var traces = host.Services.GetRequiredService<SharedTraces>();

        for (ulong epoch = 0; epoch < count; epoch++)
        {
            foreach (var isNotable in new[] { true, false })
            {
                using var span = traces.Begin(
                    source, isNotable ? "slow" : "usual", SharedTraces.OfOwner("0:0,4,0", epoch), DateTimeOffset.UtcNow, isNotable);
                SharedTraces.AddPart(source, "part", DateTimeOffset.UtcNow, DateTimeOffset.UtcNow);
            }
        }

        var names = kept.CountBy(span => span.OperationName).ToDictionary();
        Assert.Equal(count, names["slow"]);
        Assert.InRange(names.GetValueOrDefault("usual"), keptMin, keptMax);
        Assert.Equal(names["slow"] + names.GetValueOrDefault("usual"), names["part"]);
    }

    private sealed class Keeping(ActivitySource source, ConcurrentQueue<Activity> kept) : BaseProcessor<Activity>
    {
        public override void OnEnd(Activity data)
        {
            if (data.Source == source && data.Recorded)
                kept.Enqueue(data);
        }
    }
}
