using System.Net.Sockets;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Configuration.CommandLine;
using Microsoft.Extensions.DependencyInjection;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Hosting.Launch;

/// <summary>What all programs of the system have in common.</summary>
internal static class ProgramSetup
{
    private const string ReadyPath = "/ready-or-standby";

    public const string ReloadVariable = "DOTNET_hostBuilder__reloadConfigOnChange";

    private const string Loopback = "127.0.0.1";
    private const string TlsScheme = "tls";

    public static IResourceBuilder<ProjectResource> AddProgram(this IDistributedApplicationBuilder builder, string name, BuiltProject project)
    {
        var program = project.AddTo(builder, name);

        // First, so that the names, ports and secrets of the graph win. Settings in the environment are inherited anyway.
        if (builder.ExecutionContext.IsRunMode)
        {
            var arguments = builder.Configuration.Sources.OfType<CommandLineConfigurationSource>().SelectMany(source => source.Args);
            var commandLine = new ConfigurationBuilder().AddCommandLine([.. arguments]).Build();
            foreach (var (key, value) in commandLine.AsEnumerable().Where(setting => setting.Value is not null && SettingNames.Contains(setting.Key)))
                program.WithEnvironment(key.Replace(":", "__", StringComparison.Ordinal), value);
        }

        program
            .WithEndpointsInEnvironment(endpoint => endpoint.Name == "http")
            .WithEnvironment("Mesh__Name", name);

        if (builder.ExecutionContext.IsPublishMode)
        {
            // HTTP_PORTS overrides the default of the .NET base images, and is a value of the chart.
            return program
                .WithEnvironment(context => context.EnvironmentVariables["HTTP_PORTS"] = program.GetEndpoint("http").Property(EndpointProperty.TargetPort))
                .WithEnvironment("Endpoints__Host", "*");
        }

        // Without a launch profile the AppHost itself counts as Production, and so would what it starts.
        var environment = Environment.GetEnvironmentVariable("ASPNETCORE_ENVIRONMENT") ?? Environment.GetEnvironmentVariable(
            "DOTNET_ENVIRONMENT") ?? "Development";

        return program
            .WithAnnotation(BuiltExecutable(builder, project.ProjectPath))
            .WithEnvironment("DOTNET_ROOT", BuiltPrograms.DotnetRoot)
            .WithEnvironment("ASPNETCORE_ENVIRONMENT", environment)
            .WithEnvironment("DOTNET_ENVIRONMENT", environment)
            .WithEnvironment("Endpoints__Host", Loopback)
            .WithEnvironment(ReloadVariable, "false")
            .WithEnvironment("Process__OwnSession", "true")
            .WithEnvironment("DOTNET_EnableWriteXorExecute", "0") // a tenth of the start; deployed services keep this protection
            .WithEnvironment(ConfigureTelemetry)
            .WithoutHttpsCertificate()
            .WithNamedLinksOnly();
    }

    /// <summary>Asks whether the program lives and whether it is ready: here to show it, deployed to act on it.</summary>
    /// <param name="program">The program.</param>
    /// <param name="isFrontDoor">
    /// A gateway that has lost the database leaves its load balancer within ten seconds, but only after it could have learned of a general outage.
    /// </param>
    public static IResourceBuilder<ProjectResource> WithProbes(this IResourceBuilder<ProjectResource> program, bool isFrontDoor = false) =>
        program.ApplicationBuilder.ExecutionContext.IsRunMode
            ? program.WithHttpReadiness(ReadyPath)
            : program
                .WithHttpProbe(ProbeType.Liveness, "/health", initialDelaySeconds: 10, periodSeconds: 30, timeoutSeconds: 5, endpointName: "http")
                .WithHttpProbe(
                    ProbeType.Readiness, ReadyPath, periodSeconds: isFrontDoor ? 2 : 10, timeoutSeconds: 5,
                    failureThreshold: isFrontDoor ? 4 : 3, endpointName: "http");

    public static IResourceBuilder<ProjectResource> WithHttp(
        this IResourceBuilder<ProjectResource> program, int port, string name = "http", string? env = "Endpoints__Http") =>
        program.WithHttpEndpoint(port, port, name, env, isProxied: false);

    public static IResourceBuilder<ProjectResource> WithGrpc(this IResourceBuilder<ProjectResource> program, int port) =>
        program.WithHttps(port, "grpc", "Endpoints__Grpc").WithEndpoint("grpc", endpoint => endpoint.Transport = "http2");

    /// <summary>
    /// Programs bring their own certificates. For a local endpoint with the scheme "https", Aspire would show an error banner unless the machine trusts a
    /// development certificate, so the scheme is "tls" there.
    /// </summary>
    public static IResourceBuilder<ProjectResource> WithHttps(this IResourceBuilder<ProjectResource> program, int port, string name, string env) =>
        program.WithEndpoint(port, port, program.ApplicationBuilder.ExecutionContext.IsRunMode ? TlsScheme : "https", name, env, isProxied: false);

    public static IResourceBuilder<ProjectResource> WithTcp(
        this IResourceBuilder<ProjectResource> program, int port, string name, string? env = null) =>
        program.WithEndpoint(port, port, "tcp", name, env, isProxied: false, protocol: ProtocolType.Tcp);

    // The schema of the manifest knows no transport "udp".
    public static IResourceBuilder<ProjectResource> WithUdp(this IResourceBuilder<ProjectResource> program, int port, string name, string? env) =>
        program.WithEndpoint(port, port, "udp", name, env, isProxied: false, protocol: ProtocolType.Udp).WithEndpoint(
            name, endpoint => endpoint.Transport = "tcp");

    public static IResourceBuilder<ProjectResource> WithMeshSecret(
        this IResourceBuilder<ProjectResource> program, IResourceBuilder<ParameterResource> secret) =>
        program.WithEnvironment("Mesh__Secret", secret);

    public static IResourceBuilder<ProjectResource> WithTicketSecret(
        this IResourceBuilder<ProjectResource> program, IResourceBuilder<ParameterResource> secret) =>
        program.WithEnvironment("Tickets__Secret", secret);

    /// <summary>host:port as four numbers and one: names may mean another address to each who asks.</summary>
    public static ReferenceExpression NumericAddress(this EndpointReference endpoint) =>
        ReferenceExpression.Create($"{endpoint.Property(EndpointProperty.IPV4Host)}:{endpoint.Property(EndpointProperty.Port)}");

    /// <summary>"https" is written out, because aspirate resolves every scheme of the manifest to "http".</summary>
    public static ReferenceExpression NumericUrl(this EndpointReference endpoint) => endpoint.Scheme is TlsScheme or "https"
        ? ReferenceExpression.Create($"https://{endpoint.NumericAddress()}")
        : ReferenceExpression.Create($"{endpoint.Property(EndpointProperty.Scheme)}://{endpoint.NumericAddress()}");

    /// <summary>
    /// Aspire would start a project with "dotnet run" and report that wrapper's process id. The program can outlive the wrapper, so its exit would be a false
    /// proof of death (invariant I1).
    /// </summary>
    private static ExecutableAnnotation BuiltExecutable(IDistributedApplicationBuilder builder, string project)
    {
        var assembly = BuiltPrograms.AssemblyOf(builder.AppHostAssembly, project);
        return new ExecutableAnnotation
        {
            Command = Path.ChangeExtension(assembly, OperatingSystem.IsWindows() ? ".exe" : null),
            WorkingDirectory = Path.GetDirectoryName(project)!,
        };
    }

    private static void ConfigureTelemetry(EnvironmentCallbackContext context)
    {
        var variables = context.EnvironmentVariables;

        // The output is parsed and kept in files. Any other value, even "false", would colour it.
        variables["DOTNET_SYSTEM_CONSOLE_ALLOW_ANSI_COLOR_REDIRECTION"] = variables["FORCE_COLOR"] = "";
        variables["OTEL_BSP_SCHEDULE_DELAY"] = variables["OTEL_BLRP_SCHEDULE_DELAY"] = "1000";
        variables["OTEL_METRIC_EXPORT_INTERVAL"] = "5000";

        // Aspire names a collector even without a dashboard, and a stopping program would try to reach it for half a minute.
        if (context.ExecutionContext.Services.GetRequiredService<DistributedApplicationOptions>().DisableDashboard)
            variables["OTEL_EXPORTER_OTLP_ENDPOINT"] = "";
    }
}
