using System.Reflection;
using System.Runtime.CompilerServices;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.World;

namespace PlanetarySurvival.Bots.Crowds;

/// <summary>
/// Compiles the game's code before any bot connects. On first use that would block the thread that steps all bots, and on a busy machine for longer than
/// the 2 s of silence after which a session is lost.
/// </summary>
internal static class WarmUp
{
    private const BindingFlags Declared =
        BindingFlags.DeclaredOnly | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static;

    public static void Run()
    {
        var methods =
            from sample in (Type[])[typeof(Crowd), typeof(GameClient), typeof(ProtocolLimits), typeof(Planet)]
            from type in sample.Assembly.GetTypes()
            from method in type.GetMethods(Declared)
            where !method.ContainsGenericParameters && !method.IsSpecialName && !method.IsDefined(typeof(CompilerGeneratedAttribute))
                && method.GetMethodBody() is not null
            select method;
        foreach (var method in methods)
            RuntimeHelpers.PrepareMethod(method.MethodHandle);
    }
}
