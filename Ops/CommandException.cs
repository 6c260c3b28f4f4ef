using System.Net;
using Amazon.Runtime;
using Npgsql;

namespace PlanetarySurvival.Ops;

/// <summary>Ends a command: what went wrong and what to do about it, in sentences for people.</summary>
internal sealed class CommandException(int code, string message, Exception? inner = null) : Exception(message, inner)
{
    /// <summary>One of <see cref="ExitCode"/>.</summary>
    public int Code { get; } = code;

    /// <summary>The status with which a gateway or coordinator has refused.</summary>
    public HttpStatusCode? Status { get; init; }

    /// <summary>The exit code for what the outside breaks: disks, databases and buckets. Null for mistakes of ours.</summary>
    public static int? CodeOf(Exception problem) => problem switch
    {
        CommandException ours => ours.Code,
        PostgresException or IOException or UnauthorizedAccessException or AmazonServiceException { StatusCode: > 0 } => ExitCode.Refused,
        NpgsqlException or TimeoutException or HttpRequestException or AmazonServiceException or AmazonClientException => ExitCode.Unreachable,
        _ => null,
    };
}
