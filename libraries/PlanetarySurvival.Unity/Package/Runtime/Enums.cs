// The constants of planetary.h, which explains them.
using System;

namespace PlanetarySurvival.Engine
{
    /// <summary>The result of a call of the library. Negative ones are errors.</summary>
    public enum Status
    {
        Ok = 0,
        None = 1,
        InvalidArgument = -1,
        StaleHandle = -2,
        ShortBuffer = -3,
        WrongState = -4,
        Unsupported = -5,
        InternalError = -6,
    }

    /// <summary>The axes and units of all positions, rotations and lengths.</summary>
    public enum Axes
    {
        Unity = 0,
        OpenXr = 1,
        Unreal = 2,
    }

    /// <summary>The switches of a client.</summary>
    [Flags]
    public enum Option
    {
        None = 0,
        HostHttp = 1,
        Relay = 2,
        NoTerrain = 4,
        Counterclockwise = 8,
        Standalone = 16,

        /// <summary>Accepts a public http:// gateway, although anyone on the way can read passwords and tickets.</summary>
        PlainHttp = 32,

        /// <summary>The host draws pieces, plants and thousands of structures. A game with pieces or plants needs it.</summary>
        Scenery = 64,

        /// <summary>With <see cref="Scenery"/>, for a host without a display.</summary>
        NoBatches = 128,
    }

    /// <summary>Who vouches for a player.</summary>
    public enum Provider
    {
        OpenId = 0,
        Steam = 1,
        Meta = 2,
    }

    /// <summary>A request of the player who has logged in.</summary>
    public enum RequestKind
    {
        LogOut = 1,
        SetPassword,
        Providers,
        Unlink,
        Friends,
        AddFriend,
        RemoveFriend,
        Blocked,
        Block,
        Unblock,
        Leaderboard,
        ReturnToSpawn,
    }

    /// <summary>The buttons that are held.</summary>
    [Flags]
    public enum ButtonKind
    {
        None = 0,
        Jump = 1,
        Run = 2,
        Gather = 4,
        Jetpack = 8,
    }

    /// <summary>The state of the connection.</summary>
    public enum State
    {
        Idle,
        Connecting,
        Playing,
        Waiting,
        Reconnecting,
        Leaving,
        Left,
        Failed,
    }

    /// <summary>Why a client is not playing, or what it warns of.</summary>
    public enum Reason
    {
        None,
        GatewayUnreachable,
        GatewayBusy,
        WrongPassword,
        GatewayRefused,
        UpdateNeeded,
        TicketRefused,
        ServerFull,
        ServerGone,
        ServerSilent,
        ServerWaits,
        PlayerMoving,
        InputsNotSafe,
        PlayedElsewhere,
        RulesBroken,
        Slept,
        Kicked,
        WrongStepRate,
        Banned,
        Queued,
        Idle,
        OtherGame,
        Isolated,
    }

    /// <summary>What is true of the player in this frame.</summary>
    [Flags]
    public enum Flag
    {
        None = 0,
        OnGround = 1,
        InWater = 2,
        Jetting = 4,
        GameActive = 256,
        TerrainComplete = 512,
    }

    /// <summary>What a body is.</summary>
    public enum BodyKind
    {
        Drop,
        Structure,
        Entity,
    }

    /// <summary>A body's shape.</summary>
    public enum Shape
    {
        Sphere = 1,
        Box,
    }

    /// <summary>A name or message.</summary>
    public enum TextKind
    {
        Problem = 1,
        Server,
        OwnName,
        Player,
        Item,
        Recipe,
        Technology,
        Structure,
        EntityType,
        Piece,
        Plant,
    }

    /// <summary>A list of items.</summary>
    public enum ItemsKind
    {
        Carried = 1,
        Gained,
        Contents,
        Inputs,
        Outputs,
        Cost,
        Piece,
        Plant,
    }

    /// <summary>The hand that acts.</summary>
    public enum Hand
    {
        Right,
        Left,
    }

    /// <summary>The kind of an action.</summary>
    public enum ActKind
    {
        Dig = 1,
        Fill,
        Take,
        Drop,
        Craft,
        Learn,
        Trade,
        Build,
        Store,
        Fetch,
        Dismantle,
        Instruct,
        Strike,
        Mend,
        Game,
        PlacePiece,
        StrikePiece,
        MendPiece,
        DismantlePiece,
        Harvest,
    }

    /// <summary>What a batch holds, or a ray has met.</summary>
    public enum SceneryKind
    {
        Piece = 1,
        Plant,
    }

    /// <summary>The kind of an event.</summary>
    public enum EventKind
    {
        State = 1,
        Warning,
        Action,
        Chat,
        Trade,
        Teleported,
        MeshAdded,
        MeshRemoved,
        RequestRow,
        RequestDone,
        RefreshToken,
        ProofNeeded,
        Http,
        Report,
        BatchChanged,
        BatchRemoved,
    }

    /// <summary>The value of a report event. After the first and the last, the report may or may not be stored.</summary>
    public enum ReportOutcome
    {
        NoAnswer,
        Stored,
        OwnPlayer,
        UnknownPlayer,
        TooMany,
        Unavailable,
    }

    /// <summary>How an action ended.</summary>
    public enum Outcome
    {
        Done,
        Refused,
        NotPlaying,
        TooMany,
        Unknown,
    }

    /// <summary>Why the server refused an action.</summary>
    public enum Refusal
    {
        None,
        Impossible,
        TooSoon,
        OutOfReach,
        Blocked,
        NotCarried,
        Gone,
        Elsewhere,
        Full,
        Nothing,
        Unreachable,
        Overloaded,
        Unlearned,
        Inexperienced,
        NotOwner,
        Unsupported,
    }

    /// <summary>Why a request failed.</summary>
    public enum Failure
    {
        None,
        Unreachable,
        Unavailable,
        TooManyRequests,
        Unauthorized,
        Refused,
        Malformed,
        NameTaken,
        NoSuchPlayer,
        TooSoon,
        Internal,
    }
}
