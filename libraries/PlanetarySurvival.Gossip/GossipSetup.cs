using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using PlanetarySurvival.Gossip;

namespace Microsoft.Extensions.Hosting;

/// <summary>Lets a program gossip about who is there.</summary>
public static class GossipSetup
{
    /// <summary>
    /// Joins the gossip as soon as the program runs, if <see cref="GossipOptions"/> name a seed, and says goodbye when it is stopped. What it hears is
    /// in <see cref="GossipView"/>. Needs the mesh secret.
    /// </summary>
    public static TBuilder AddGossip<TBuilder>(this TBuilder builder, Func<IServiceProvider, GossipIdentity> identity)
        where TBuilder : IHostApplicationBuilder
    {
        builder.AddEndpointOptions();
        builder.Services.AddOptions<GossipOptions>().BindConfiguration(GossipOptions.Section).ValidateDataAnnotations().ValidateOnStart();
        builder.Services.TryAddSingleton(TimeProvider.System);
        builder.Services.AddSingleton(identity);
        builder.Services.AddSingleton<GossipView>();
        builder.Services.AddSingleton<GossipMetrics>();
        builder.Services.AddHostedService<GossipPort>();
        return builder;
    }

    /// <summary><c>GET /v1/gossip</c>: who is there, as this process hears it.</summary>
    public static WebApplication MapGossip(this WebApplication app)
    {
        app.MapGet("/v1/gossip", (GossipView view) => view.Members.Values.OrderBy(opinion => opinion.Member.Name, StringComparer.Ordinal).Select(Report))
            .WithSummary("List the gossip members as this process sees them").WithTags("Gossip");
        return app;

        static GossipReport Report(GossipOpinion opinion) => new(
            opinion.Member.Name, Word(opinion.Member.Kind), opinion.Member.Incarnation, opinion.Member.Address.ToString(), Word(opinion.State));

        static string Word(Enum value) => JsonNamingPolicy.KebabCaseLower.ConvertName(value.ToString());
    }

    private sealed record GossipReport(string Name, string Kind, Guid Incarnation, string Address, string State);
}
