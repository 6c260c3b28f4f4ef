namespace PlanetarySurvival.Testing;

/// <summary>The data folder of an AppHost that runs in the test process.</summary>
public static class DataFolder
{
    /// <summary>
    /// Waits until the AppHost has unlocked the folder. The test and the AppHost's entry point both dispose of the application, and the second of these
    /// calls returns while the first is still at work.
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
