using System.CommandLine;
using PlanetarySurvival.Contracts.Cache;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Storage;
using Spectre.Console;
using StackExchange.Redis;

namespace PlanetarySurvival.Ops.Announcements;

/// <summary><c>ops say</c>: tells all players something, through Redis and the game servers.</summary>
internal static class SayCommand
{
    private const string Variable = "ConnectionStrings__cache";
    private const string Default = "127.0.0.1:6379";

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
        var cache = new Option<string?>("--cache") { Description = $"The mesh's Redis, as {CacheAddress.Forms}. Defaults to {Variable}, then to {Default}." };
        return new Command("say", "Sends an announcement to all players.") { text, cache, Database.Option }.Running(errors, async (parsed, cancellation) =>
        {
            var address = Parse(parsed.GetValue(cache) ?? LocalRun.Find(parsed)?.Cache ?? Environment.GetEnvironmentVariable(Variable) ?? Default);
            var database = Database.Find(parsed);
            output.Say($"Game servers that received the announcement: {await PublishAsync(address, parsed.GetRequiredValue(text))}.");
            await Audit.TryNoteAsync(database, "announce", parsed.GetRequiredValue(text), errors, cancellation);
        });
    }

    private static ConfigurationOptions Parse(string text)
    {
        try
        {
            var address = CacheAddress.Parse(text);
            address.ConnectRetry = 1;
            return address;
        }
        catch (FormatException problem)
        {
            throw new CommandException(ExitCode.Usage, $"The Redis address in --cache or {Variable} is invalid: {problem.Message}");
        }
    }

    private static async Task<long> PublishAsync(ConfigurationOptions address, string text)
    {
        const string Failed = "The announcement was not delivered";
        try
        {
            await using var redis = await ConnectionMultiplexer.ConnectAsync(address);
            var message = new Announcement((uint)Random.Shared.Next(), text).ToString();
            return await redis.GetSubscriber().PublishAsync(RedisChannel.Literal(CacheKeys.Announcements), message) is > 0 and var servers
                ? servers
                : throw new CommandException(ExitCode.Refused, $"{Failed}: no game server is subscribed. Check that --cache is the mesh's Redis.");
        }
        catch (Exception problem) when (problem is RedisException or TimeoutException)
        {
            // Without its secrets, if there are any.
            var servers = string.Join(", ", address.EndPoints.Select(EndPointCollection.ToString));
            throw new CommandException(ExitCode.Unreachable, $"{Failed}: Redis at {servers} is unreachable. Check its address and password in --cache.");
        }
    }
}
