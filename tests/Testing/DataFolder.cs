namespace PlanetarySurvival.Testing;

/// <summary>The data folder of an AppHost that runs in the test process.</summary>
public static class DataFolder
{
    /// <summary>
    /// Waits until the AppHost has unlocked the folder. Aspire's testing builder returns before the disposal has finished.
    /// </summary>
    public static Task UntilReleasedAsync(string folder) => Wait.UntilAsync(() => IsFree(Path.Combine(folder, "apphost.lock")), $"{folder} is unlocked");

    private static bool IsFree(string lockFile)
    {
        try
        {
            File.OpenHandle(lockFile, share: FileShare.None).Dispose();
            return true;
        }
        catch (IOException problem) when (problem is not FileNotFoundException)
        {
            return false;
        }
    }
}
