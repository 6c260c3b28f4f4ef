using System.Globalization;
using System.Reflection;
using System.Runtime.Loader;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Play;

/// <summary>The game that the tabs show. It is replaced when the AppHost has put another build into the running world.</summary>
/// <param name="linked">The game's class, as this program was built with it.</param>
/// <param name="root">Holds numbered builds of the game server. The world runs the highest one that has a stamp. Null for none.</param>
internal sealed class GameBuilds(Type linked, string? root) : BackgroundService
{
    // Hosting/Reloading/BuildFolders.cs writes it.
    private const string StampFile = "running.stamp";

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(200);

    private volatile GameDefinition? _current;
    private BuildContext? _context;
    private string? _folder;

    public GameDefinition Current => _current ?? throw new InvalidOperationException("No build has been loaded.");

    /// <summary>Loads the newest build. Returns false after it has printed why it cannot; the previous one then stays.</summary>
    public bool TryLoad()
    {
        _folder = FindRunning();
        var context = _folder is null ? null : new BuildContext(_folder);
        try
        {
            var type = context?.LoadFromAssemblyName(linked.Assembly.GetName()).GetType(linked.FullName!, throwOnError: true) ?? linked;
            _current = new GameDefinition((IGame)Activator.CreateInstance(type)!);
            (context, _context) = (_context, context);
            return true;
        }
        catch (Exception problem) when (problem is not OutOfMemoryException)
        {
            // The game's own code has run, so any exception is possible.
            Console.Error.WriteLine($"The game {linked.Name} cannot be loaded. {problem.Message}");
            return false;
        }
        finally
        {
            context?.Unload();
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Interval);
        while (root is not null && await timer.WaitForNextTickAsync(stoppingToken))
        {
            if (FindRunning() is { } running && running != _folder)
                TryLoad();
        }
    }

    private string? FindRunning() => (Directory.Exists(root) ? Directory.GetDirectories(root) : [])
        .Where(build => File.Exists(Path.Combine(build, StampFile)))
        .MaxBy(build => int.TryParse(Path.GetFileName(build), CultureInfo.InvariantCulture, out var number) ? number : 0);

    /// <summary>Loads a build's assemblies without locking their files. Those of the game API are shared with this program.</summary>
    private sealed class BuildContext(string folder) : AssemblyLoadContext(isCollectible: true)
    {
        private static readonly AssemblyName[] Shared =
            [typeof(IGame).Assembly.GetName(), .. typeof(IGame).Assembly.GetReferencedAssemblies()];

        protected override Assembly? Load(AssemblyName name)
        {
            var file = Path.Combine(folder, $"{name.Name}.dll");
            if (Shared.Any(shared => shared.Name == name.Name) || !File.Exists(file))
                return null;

            using var content = File.OpenRead(file);
            return LoadFromStream(content);
        }
    }
}
