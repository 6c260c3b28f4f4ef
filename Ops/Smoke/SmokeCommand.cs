using System.CommandLine;
using System.Net;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using PlanetarySurvival.Client;
using Spectre.Console;

namespace PlanetarySurvival.Ops.Smoke;

/// <summary><c>ops smoke</c>: checks an installation as a player does. <c>helm test</c> runs it.</summary>
internal static class SmokeCommand
{
    // The gateway limits the attempts.
    private static readonly TimeSpan DeleteEvery = TimeSpan.FromSeconds(16);
    private const int DeleteTriesMax = 10;

    public static Command Create(IAnsiConsole output, IAnsiConsole errors)
    {
        var relay = new Option<string?>("--relay-host")
        {
            Description = "Reaches the UDP relay at this host instead of the one that tickets name, for example from inside a cluster.",
        };
        relay.Validators.Add(result =>
        {
            if (Uri.CheckHostName(result.GetValueOrDefault<string?>()) == UriHostNameType.Unknown)
                result.AddError("--relay-host must be a host name or an IP address, without a port.");
        });
        var command = new Command("smoke", "Logs a temporary player in, walks it over a region border through the relay, and deletes its account.")
        {
            MeshApi.Gateway, MeshApi.AllowHttp, relay,
        };
        return command.Running(errors, async (parsed, cancellation) =>
        {
            var handler = new SmokeHandler(parsed.GetValue(relay));
            using var gateway = GatewayClient.CreateWithPlainHttp(MeshApi.Protected(MeshApi.AddressOfGateway(parsed), parsed), handler);
            var (name, password) = ($"smoke-{RandomNumberGenerator.GetHexString(8, lowercase: true)}", RandomNumberGenerator.GetHexString(32));
            var login = new PlayerLogin(gateway, name, password);
            try
            {
                await gateway.CreateAccountAsync(name, password, cancellation);
                await login.LogInAsync(cancellation);
            }
            catch (GatewayException problem)
            {
                throw new CommandException(problem.Failure == GatewayFailure.Unreachable ? ExitCode.Unreachable : ExitCode.Refused, problem.Message, problem);
            }

            output.Say($"Logged in at {gateway.Address} as {name}.");
            var failure =
                await BorderWalk.RunAsync(login, () => GameAsync(handler, gateway.Address, cancellation), output.Say, cancellation);
            if (failure is not null)
                errors.Say(failure);

            output.Say("Deleting the account.");
            await DeleteAsync(handler, gateway.Address, new(name, password), cancellation);
            output.Say(failure is null ? "The smoke test passed." : throw new CommandException(ExitCode.Refused, "The smoke test failed."));
        });
    }

    private static HttpClient Http(SmokeHandler handler, Uri gateway) => new(handler, disposeHandler: false)
    {
        BaseAddress = new Uri(gateway.AbsoluteUri.TrimEnd('/') + "/"),
        DefaultRequestHeaders = { Authorization = handler.Authorization },
    };

    private static async Task<string?> GameAsync(SmokeHandler handler, Uri gateway, CancellationToken cancellation)
    {
        using var http = Http(handler, gateway);
        using var answer = await http.GetAsync("v1/game", cancellation);
        return answer.IsSuccessStatusCode ? (string?)JsonNode.Parse(await answer.Content.ReadAsStringAsync(cancellation))?["game"] : null;
    }

    private static async Task DeleteAsync(SmokeHandler handler, Uri gateway, SmokeAccount account, CancellationToken cancellation)
    {
        using var http = Http(handler, gateway);
        for (var tries = 1; ; tries++)
        {
            using var body = JsonContent.Create(account, options: OpsJson.Options);
            using var request = new HttpRequestMessage(HttpMethod.Delete, "v1/account") { Content = body };
            using var answer = await http.SendAsync(request, cancellation);
            if (answer.IsSuccessStatusCode)
                return;

            var mayPass = answer.StatusCode is HttpStatusCode.TooManyRequests or HttpStatusCode.ServiceUnavailable;
            if (!mayPass || tries == DeleteTriesMax)
            {
                throw new CommandException(
                    ExitCode.Refused, $"The gateway answered {(int)answer.StatusCode} and kept the account. Run 'ops player delete {account.Name}'.");
            }

            await Task.Delay(DeleteEvery, cancellation);
        }
    }
}

/// <summary>The body of the request that deletes an account.</summary>
internal sealed record SmokeAccount(string Name, string Password);
