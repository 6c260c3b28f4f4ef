using System.Reflection;
using Microsoft.Extensions.Logging;

namespace PlanetarySurvival.ServiceDefaults;

/// <summary>Keeps the released log category of a type that has moved: operators name categories in <c>Logging:LogLevel</c> and in log queries.</summary>
[AttributeUsage(AttributeTargets.Class)]
public sealed class LogCategoryAttribute(string name) : Attribute
{
    /// <summary>The full category.</summary>
    public string Name { get; } = name;
}

/// <summary>Replaces <see cref="Logger{T}"/> in the service container and honours <see cref="LogCategoryAttribute"/>.</summary>
internal sealed class CategoryLogger<T>(ILoggerFactory factory) : ILogger<T>
{
    private readonly ILogger _logger =
        typeof(T).GetCustomAttribute<LogCategoryAttribute>() is { } category ? factory.CreateLogger(category.Name) : factory.CreateLogger<T>();

    public IDisposable? BeginScope<TState>(TState state) where TState : notnull => _logger.BeginScope(state);

    public bool IsEnabled(LogLevel logLevel) => _logger.IsEnabled(logLevel);

    public void Log<TState>(LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
        _logger.Log(logLevel, eventId, state, exception, formatter);
}
