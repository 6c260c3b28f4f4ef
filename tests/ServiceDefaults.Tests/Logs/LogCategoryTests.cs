using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace PlanetarySurvival.ServiceDefaults.Tests.Logs;

public sealed class LogCategoryTests
{
    [Fact]
    public async Task A_log_level_for_a_released_category_still_applies_to_the_type_that_moved()
    {
        var builder = WebApplication.CreateBuilder(["--Logging:LogLevel:Former.Place=Debug", $"--Logging:LogLevel:{typeof(LogCategoryTests).FullName}=Error"]);
        builder.AddServiceDefaults();
        await using var app = builder.Build();

        Assert.True(app.Services.GetRequiredService<ILogger<Moved>>().IsEnabled(LogLevel.Debug));
        Assert.False(app.Services.GetRequiredService<ILogger<LogCategoryTests>>().IsEnabled(LogLevel.Warning));
    }

    [LogCategory("Former.Place.Moved")]
    private sealed class Moved;
}
