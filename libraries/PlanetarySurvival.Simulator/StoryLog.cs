using Microsoft.Extensions.Logging;

namespace PlanetarySurvival.Simulator;

/// <summary>Writes a service's log into the story, and counts its events by their names.</summary>
internal sealed class StoryLog<T>(WholeMesh mesh) : ILogger<T>
{
    public IDisposable? BeginScope<TState>(TState state) where TState : notnull => null;

    public bool IsEnabled(LogLevel logLevel) => true;

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
    {
        mesh.Count($"times {eventId.Name}");
        mesh.Time.Tell(formatter(state, exception));
    }
}
