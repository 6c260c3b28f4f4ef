using System.CommandLine;
using PlanetarySurvival.Contracts.Cache;
using PlanetarySurvival.Contracts.Protocol;
using Spectre.Console;
using StackExchange.Redis;

namespace PlanetarySurvival.Ops.Announcements;

/// <summary><c>ops say</c>: tells all players something, through Redis and the game servers.</summary>
internal static class SayCommand
{
    private const string Variable = "ConnectionStrings__cache";
    private const string Default = "localhost:6379";

    /// <param name="output">For who was told.</param>
    /// <param name="errors">For what went wrong.</param>
    public static Command Create(IAnsiConsole output, IAnsiConsole errors)
    {
        var text = new Argument<string>("text") { Description = $"The announcement: one line of at most {ProtocolLimits.ChatBytesMax} bytes." };
        text.Validators.Add(result =>
        {
            if (!Say.IsSayable(result.GetValueOrDefault<string>()))
                result.AddError($"The announcement must be one line of 1 to {ProtocolLimits.ChatBytesMax} bytes.");
        });
        var cache = new Option<string?>("--cache") { Description = $"The address of the mesh's Redis. Defaults to {Variable}, then to {Default}." };
        var command = new Command("say", "Sends an announcement to all players.") { text, cache };
        command.SetAction(async (parsed, _) =>
        {
            var address = parsed.GetValue(cache) ?? Environment.GetEnvironmentVariable(Variable) ?? Default;
            var (code, said) = await PublishAsync(address, parsed.GetRequiredValue(text));
            (code == ExitCode.Success ? output : errors).Profile.Out.Writer.WriteLine(said);
            return code;
        });
        return command;
    }

    private static async Task<(int Code, string Said)> PublishAsync(string address, string text)
    {
        try
        {
            await using var redis = await ConnectionMultiplexer.ConnectAsync(address, options => options.ConnectRetry = 1);
            var servers = await redis.GetSubscriber().PublishAsync(RedisChannel.Literal(CacheKeys.Announcements), text);
            return servers > 0
                ? (ExitCode.Success, $"Game servers that received the announcement: {servers}.")
                : (ExitCode.Refused, "The announcement was not delivered: no game server is subscribed. Check that --cache is the mesh's Redis.");
        }
        catch (Exception problem) when (problem is RedisException or TimeoutException)
        {
            // Without its secrets, if there are any.
            var servers = string.Join(", ", ConfigurationOptions.Parse(address).EndPoints.Select(EndPointCollection.ToString));
            return (ExitCode.Unreachable, $"The announcement was not delivered: Redis at {servers} is unreachable. Set its address with --cache.");
        }
    }
}
