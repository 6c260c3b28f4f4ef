using System.Reflection;
using System.Runtime.CompilerServices;
using PlanetarySurvival.Client.Components;
using PlanetarySurvival.Client.Connections;
using PlanetarySurvival.Client.Ground;
using PlanetarySurvival.Client.Snapshots;
using PlanetarySurvival.Client.Views;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Client.Sessions;

/// <summary>Compiles the SDK on the thread pool while the first ticket is requested. Otherwise the game's thread would do it, and drop frames.</summary>
internal static class WarmUp
{
    private const BindingFlags Declared =
        BindingFlags.DeclaredOnly | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static;

    private static readonly Lazy<Task> Once = new(() => RuntimeFeature.IsDynamicCodeCompiled ? Task.Run(Run) : Task.CompletedTask);

    /// <summary>Starts the warm-up, once per process.</summary>
    public static Task Done => Once.Value;

    /// <summary>Compiles every method of an assembly that is not generic.</summary>
    public static void Compile(Assembly assembly)
    {
        var methods =
            from type in UsableTypes(assembly)
            from method in type.GetMethods(Declared).Concat<MethodBase>(type.GetConstructors(Declared))
            where !method.ContainsGenericParameters && method.GetMethodBody() is not null
            select method;
        foreach (var method in methods)
            RuntimeHelpers.PrepareMethod(method.MethodHandle);
    }

    private static IEnumerable<Type> UsableTypes(Assembly assembly)
    {
        try
        {
            return assembly.GetTypes();
        }
        catch (ReflectionTypeLoadException partial)
        {
            // The game does not ship LiteNetLib.dll, which only that connection and its nested types use.
            return partial.Types.OfType<Type>().Where(type => !type.FullName!.Contains(nameof(LiteNetConnection), StringComparison.Ordinal));
        }
    }

    private static void Run()
    {
        foreach (var sample in (Type[])[typeof(WarmUp), typeof(ProtocolLimits), typeof(Planet)])
            Compile(sample.Assembly);
        Rehearse();
    }

    // Generic code is compiled only by running it: here, a first second on a scratch planet.
    private static void Rehearse()
    {
        var field = new VoxelField(new Planet(seed: 1, Planet.RadiusMetresMin));
        var (player, place, surroundings) = (new PlayerId(1), field.Planet.SpawnPlace(new PlayerId(1)), new Surroundings(new KnownComponents(game: null)));
        var (body, inventory, progress) = (default(PlayerBody), default(Inventory), default(Progress));
        for (var tick = 1u; tick <= ProtocolLimits.TickRate; tick++)
        {
            PlayerStep.Apply(ref body, ref inventory, ref progress, new PlayerInput(0, 127, 0, 0, 0), field, place, surroundings.Structures);
            surroundings.Hear(new AvatarState(player, tick, place, 0, QuantisedPose.Standing, IsGhost: false), tick);
            surroundings.Hear(default(BodyState) with { Place = place }, tick);
            surroundings.Place(tick, passed: 1, place);
        }

        surroundings.KeepOnly([], []);
        new KnownGround().Tell(place, field);
    }
}
