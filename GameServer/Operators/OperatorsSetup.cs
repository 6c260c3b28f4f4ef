namespace PlanetarySurvival.GameServer.Operators;

/// <summary>Adds what operators do with players: speak to all, and put one out.</summary>
internal static class OperatorsSetup
{
    public static WebApplicationBuilder AddOperators(this WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton<KickInbox>();
        builder.Services.AddSingleton<PostOffice>();
        builder.Services.AddSingleton<AnnouncementInbox>();
        builder.Services.AddHostedService(services => services.GetRequiredService<AnnouncementInbox>());
        return builder;
    }
}
