using System;
using System.IO;
using System.Runtime.InteropServices;
using System.Threading.Tasks;
using PlanetarySurvival.Engine;

namespace PlanetarySurvival.MonoHost
{
    /// <summary>
    /// Plays as samples/Cpp does without voice, and prints its lines. First a domain is unloaded three times during play.
    /// </summary>
    internal static class Program
    {
        private const string InDomain = "--in-domain";

        private static Player? s_abandoned;

        private static void Main(string[] args)
        {
            if (args[0] == "--hashes")
            {
                Console.Write(PlanetaryClient.GetHashes());
            }
            else if (args.Length > 3 && args[3] == InDomain)
            {
                s_abandoned = new Player(args[0], File.ReadAllText(args[1]), args[2], TextWriter.Null);
                s_abandoned.Play(() => s_abandoned.HasMeshes);
            }
            else
            {
                for (var handle = 1UL; handle <= 3; handle++)
                    Reload(args, handle);

                using var player = new Player(args[0], File.ReadAllText(args[1]), args[2], Console.Out);
                var end = Task.Run(Console.ReadLine);
                player.Play(() => end.IsCompleted);
                player.Leave();
            }
        }

        private static void Reload(string[] args, ulong handle)
        {
            var domain = AppDomain.CreateDomain("scripts");
            domain.ExecuteAssembly(typeof(Program).Assembly.Location, new[] { args[0], args[1], args[2], InDomain });
            var before = ps_get_statistics(handle, out _);
            AppDomain.Unload(domain);
            var after = ps_get_statistics(handle, out _);
            if (before != Status.Ok || after != Status.StaleHandle)
                throw new InvalidOperationException(
                    $"Client {handle} was {before} before its domain was unloaded, and {after} afterwards.");

            Console.WriteLine($"Domain {handle} played, and its unloading closed its client.");
        }

        [DllImport("planetary")]
        private static extern Status ps_get_statistics(ulong client, out Statistics statistics);
    }
}
