using System.Text.Json;
using PlanetarySurvival.Hosting.Watching;

namespace PlanetarySurvival.Hosting.Screens;

/// <summary>The start screen's line about a gap in the world's time that waits for an operator (rule F5).</summary>
internal sealed record ClockNotice(DateTimeOffset WorldTime, DateTimeOffset MeshTime, bool NeedsConfirmation)
{
    private static readonly JsonSerializerOptions Json = new() { PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower };

    /// <summary>None if there is no gap, or if no coordinator answers, which the screen shows already.</summary>
    public static async Task<IEnumerable<string>> ReadAsync(IEnumerable<CoordinatorCalls> meshes, CancellationToken cancellation)
    {
        var replies = await Task.WhenAll(meshes.Select(mesh => mesh.AskAsync(HttpMethod.Get, "clock", cancellation)));
        return
            from reply in replies
            where reply is (true, ['{', ..])
            let clock = JsonSerializer.Deserialize<ClockNotice>(reply.Text, Json)!
            where clock.NeedsConfirmation
            select $"Clock       The world goes on from {clock.WorldTime:u}, but this machine says {clock.MeshTime:u}. " +
                "If that is right, run 'ops clock confirm'.";
    }
}
