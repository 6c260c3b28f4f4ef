using StackExchange.Redis;

namespace PlanetarySurvival.Storage;

/// <summary>Parses a Redis address: a URL or a StackExchange.Redis connection string.</summary>
public static class CacheAddress
{
    /// <summary>The accepted forms, for error messages.</summary>
    public const string Forms = "redis://USER:PASSWORD@HOST:6379, rediss://… for TLS, or HOST:6379,password=PASSWORD";

    private const int Port = 6379;

    /// <summary>Throws a <see cref="FormatException"/> whose message completes "… is invalid:" and never contains the password.</summary>
    public static ConfigurationOptions Parse(string? text)
    {
        text = ServiceUrl.Unwrap(text);
        if (ServiceUrl.Parse(text) is not { } url)
            return FromOptions(text.Split(',').Where(part => !part.Contains('=') && part.Trim() != ""), text);
        if (url.Scheme is not ("redis" or "rediss" or "valkey" or "valkeys"))
            throw Invalid($"the scheme {url.Scheme} is not supported");

        var hosts = (url.Hosts ?? "").Split(',');
        var options = FromOptions(hosts, string.Join(',', [
            .. hosts.Select(host => host.LastIndexOf(':') > host.LastIndexOf(']') ? host : $"{host}:{Port}"),
            .. url.Path is null ? [] : new[] { $"defaultDatabase={url.Path}" },
            .. url.Query.Select(pair => $"{pair.Name}={pair.Value}")]));
        if (url.Scheme is "rediss" or "valkeys")
            options.Ssl = true;

        // As in redis-cli, credentials without a colon are the password. The default user is left out for servers without ACLs.
        options.Password = url.Password ?? url.User ?? options.Password;
        if (url is { Password: not null, User: not (null or "default") })
            options.User = url.User;
        return options;
    }

    private static ConfigurationOptions FromOptions(IEnumerable<string> hosts, string text)
    {
        if (!ServiceUrl.AreHosts(string.Join(',', hosts)))
            throw Invalid("the host is missing or malformed");

        try
        {
            return ConfigurationOptions.Parse(text);
        }
        catch (ArgumentException)
        {
            // The library's message quotes the option, which may be the rest of a password with a comma.
            throw Invalid("an option or value is not valid (a password with a comma needs the URL form)");
        }
    }

    private static FormatException Invalid(string reason) => new($"{reason}. Expected {Forms}");
}
