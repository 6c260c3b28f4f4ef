namespace PlanetarySurvival.Gateway.Passwords;

/// <summary>Hashing of passwords, one at a time.</summary>
internal static class PasswordsSetup
{
    public static void AddPasswords(this WebApplicationBuilder builder)
    {
        // In Development the whole mesh shares the machine and keeps it busy while it starts: at low priority a login then takes seconds.
        builder.Services.AddSingleton(_ => new PasswordQueue { HasLowPriority = !builder.Environment.IsDevelopment() });
        builder.Services.AddHostedService(services => services.GetRequiredService<PasswordQueue>());
    }
}
