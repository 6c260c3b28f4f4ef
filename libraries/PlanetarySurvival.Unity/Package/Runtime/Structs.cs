// The structs of planetary.h, which explains their fields.
using System;

namespace PlanetarySurvival.Engine
{
    /// <summary>A position or direction.</summary>
    public struct Vec3
    {
        public float X, Y, Z;

        public Vec3(float x, float y, float z) => (X, Y, Z) = (x, y, z);
    }

    /// <summary>A rotation.</summary>
    public struct Quat
    {
        public float X, Y, Z, W;

        public Quat(float x, float y, float z, float w) => (X, Y, Z, W) = (x, y, z, w);
    }

    /// <summary>A position and a rotation.</summary>
    public struct Placement
    {
        public Vec3 Position;
        public Quat Rotation;
    }

    /// <summary>The player's input in one frame.</summary>
    public struct Controls
    {
        public float Right, Forward;
        public Vec3 Look;
        public ButtonKind Buttons;
    }

    /// <summary>A hand. A finger is straight at 0 and fully bent at 1.</summary>
    public struct HandPose
    {
        public Placement Placement;
        public float Thumb, Index, Middle, Ring, Little;
    }

    /// <summary>A head and two hands.</summary>
    public struct Poses
    {
        public Placement Head;
        public HandPose Left, Right;
    }

    /// <summary>A player as it is drawn in this frame.</summary>
    public struct PlayerAvatar
    {
        public ulong Id;
        public Placement Body;
        public Poses Poses;
    }

    /// <summary>The client's own player in this frame.</summary>
    public struct PlayerView
    {
        public State State;
        public Reason Reason;
        public int QueuePosition;
        public Flag Flags;
        public PlayerAvatar Avatar;
        public Placement PlayArea;
        public Vec3 Feet, Velocity, PlanetCentre;
        public float PlanetRadius;
        public uint Fuel, Experience;
        public ulong Technologies, HeldLeft, HeldRight;
    }

    /// <summary>The sea: a sphere, and its upright point above or below the player.</summary>
    public struct Sea
    {
        public Vec3 Centre;
        public float Radius;
        public Placement Surface;
    }

    /// <summary>A terrain material: its colour as 0xRRGGBB in sRGB, and its hardness, which is 16 for stone.</summary>
    public struct TerrainMaterial
    {
        public uint Colour;
        public int Hardness;
    }

    /// <summary>What one update may bring, and the cores of the meshing thread. Each field is 0 for its default.</summary>
    public struct TerrainLimits
    {
        public uint MeshesPerFrame, VerticesPerFrame;
        public ulong Cores;
    }

    /// <summary>An item drop, structure or entity as it is drawn in this frame.</summary>
    public struct Body
    {
        public ulong Id, Owner;
        public BodyKind Kind;
        public int Number;
        public Shape Shape;
        public Vec3 HalfExtents;
        public Placement Centre;
    }

    /// <summary>An amount of an item.</summary>
    public struct Item
    {
        public int Number;
        public uint Units;
    }

    /// <summary>The client's counters, and the quality of its connection.</summary>
    public struct Statistics
    {
        public long Transfers, SessionsLost, Corrections, InputsMade, InputsSafe, InputsSafeBroken, InputsLost;
        public float CorrectionMetresMax, RoundTripSeconds, JitterSeconds, ViewDelaySeconds;
        public float LossIn, LossOut, BytesInPerSecond, BytesOutPerSecond;
    }

    /// <summary>Whether lag comes from the server or from the player's link. Each flag is 0 or 1.</summary>
    public struct NetworkStatus
    {
        public float InputLagSeconds, SnapshotsPerSecond;
        public int IsServerBusy, IsDownloadLimited, IsUploadLimited;
    }

    /// <summary>An action that every game has. Each kind uses some of the fields.</summary>
    public struct BuiltInAction
    {
        public ActKind Kind;
        public Hand Hand;
        public ulong Target;
        public Vec3 Place;
        public float Radius;
        public int Number;
        public uint Units;
        public Item Asked;
    }

    /// <summary>A vertex of a terrain mesh: 28 bytes.</summary>
    public struct Vertex
    {
        public Vec3 Position, Normal;
        public int Material;
    }

    /// <summary>The place and size of a terrain mesh.</summary>
    public struct MeshHeader
    {
        public Vec3 Position;
        public int Level;
        public uint VertexCount, IndexCount;
    }

    /// <summary>A ray to cast at the terrain.</summary>
    public struct TerrainRay
    {
        public Vec3 From, Direction;
        public float Length;
    }

    /// <summary>Where a ray has hit the terrain.</summary>
    public struct TerrainHit
    {
        public Vec3 Position, Normal;
        public float Distance;
        public int Material;
    }

    /// <summary>One box of the shape of a piece or plant, relative to its foot.</summary>
    public struct SceneryBox
    {
        public Placement Centre;
        public Vec3 HalfExtents;
        public uint Colour;
        public int IsSolid;
    }

    /// <summary>The place and kind of some pieces or plants that are drawn by instancing.</summary>
    public struct Batch
    {
        public Vec3 Position;
        public SceneryKind Kind;
        public int Number;
        public uint Strength;
    }

    /// <summary>A piece or plant, relative to the position of its batch.</summary>
    public struct BatchInstance
    {
        public ulong Id;
        public Placement Foot;
        public uint Damage;
    }

    /// <summary>The piece or plant that a player points at.</summary>
    public struct SceneryTarget
    {
        public ulong Id, Owner;
        public SceneryKind Kind;
        public int Number;
        public uint Damage;
        public Vec3 Position;
    }

    /// <summary>Where a piece would go, and the action that places it there.</summary>
    public struct Site
    {
        public Placement Foot;
        public Refusal Refusal;
        public BuiltInAction Action;
    }

    /// <summary>The final result of an action.</summary>
    public struct ActionResult
    {
        public ActKind Kind;
        public Outcome Outcome;
        public Refusal Refusal;
        public uint Spent;
        public ulong Body;
    }

    /// <summary>Another player's offer, or a completed trade.</summary>
    public struct Trade
    {
        public Item Given, Asked;
        public int IsDone;
    }

    /// <summary>A request for the host to perform.</summary>
    public struct HttpCall
    {
        public Utf8Text Method, Url, Authorization, Body;
    }

    /// <summary>An event. Each kind sets some of the fields. Its texts are valid until the next event is taken.</summary>
    public struct ClientEvent
    {
        public EventKind Kind;
        public uint Number;
        public ulong Player;
        public long Value;
        public State State;
        public Reason Reason;
        public Failure Failure;
        public Utf8Text Name, Text;
        public ActionResult Result;
        public Trade Trade;
        public MeshHeader Mesh;
        public HttpCall Http;
    }

    /// <summary>A frame of another player's stream that is due to be played. Its size is 0 for a gap.</summary>
    internal unsafe struct StreamFrame
    {
        public ulong Speaker;
        public int Stream;
        public uint Size;
        public fixed byte Bytes[256];
    }

    /// <summary>The arguments of a new client.</summary>
    internal struct Options
    {
        public uint AbiVersion;
        public Axes Axes;
        public Option Flags;
        public int DetailMetres, ViewMetres;
        public IntPtr Gateway, Manifest;
    }

    /// <summary>What a platform gives to prove who the player is.</summary>
    internal struct Proof
    {
        public Provider Provider;
        public ulong User, App;
        public IntPtr Token;
    }
}
