namespace PlanetarySurvival.GameServer.Query;

/// <summary>What a server browser may ask for.</summary>
internal static class QueryLimits
{
    /// <summary>Bytes of a request line.</summary>
    public const int LineBytesMax = 1024;

    /// <summary>Clients at a time; one more is told so and closed.</summary>
    public const int ClientsMax = 64;

    /// <summary>Requests of one connection.</summary>
    public const int RequestsPerConnectionMax = 1000;

    /// <summary>Bytes of a question over UDP; the longest has 29, but clients may pad it to 1,200.</summary>
    public const int DatagramBytesMax = 1400;

    /// <summary>Answers over UDP to one network in a second; further questions are not answered.</summary>
    public const int AnswersPerNetworkAndSecondMax = 50;

    /// <summary>A client that asks nothing, or does not read, for so long is closed.</summary>
    public static readonly TimeSpan IdleMax = TimeSpan.FromSeconds(10);
}
