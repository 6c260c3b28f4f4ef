namespace PlanetarySurvival.World.Edits;

/// <summary>The result of applying an encoded delta to a voxel field.</summary>
public enum DeltaOutcome : byte
{
    /// <summary>The delta was applied.</summary>
    Taken = 0,

    /// <summary>The bytes are not a valid delta, or the chunk id is the default value. Nothing changed.</summary>
    Malformed = 1,

    /// <summary>The field has reached its limit of edits. Nothing changed.</summary>
    Full = 2,
}
