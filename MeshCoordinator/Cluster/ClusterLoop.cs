using System.Text.Json;
using k8s;
using k8s.Autorest;
using PlanetarySurvival.MeshCoordinator.Consensus;

namespace PlanetarySurvival.MeshCoordinator.Cluster;

/// <summary>Something that the leader does with Kubernetes. The mesh does without it while Kubernetes does not answer, and it is begun anew.</summary>
internal abstract partial class ClusterLoop(IMeshLog log, ILogger logger) : BackgroundService
{
    /// <summary>Between two looks, and two attempts.</summary>
    protected static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    /// <summary>Does it for a while, at most until the term ends.</summary>
    protected abstract Task LeadAsync(CancellationToken cancellation);

    protected sealed override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            if (log.Leading is { } term)
            {
                using var ended = CancellationTokenSource.CreateLinkedTokenSource(stoppingToken, term.Ended);
                try
                {
                    await LeadAsync(ended.Token);
                }
                catch (Exception problem) when (problem
                    is HttpOperationException or HttpRequestException or KubernetesException or IOException or JsonException or OperationCanceledException)
                {
                    if (!ended.IsCancellationRequested)
                        Log.Failed(logger, problem.Message);
                }
            }

            await Task.Delay(Interval, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(3000, LogLevel.Warning, "A Kubernetes API request failed; retrying: {Problem}")]
        public static partial void Failed(ILogger logger, string problem);
    }
}
