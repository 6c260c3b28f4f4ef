using System.Runtime.InteropServices;

namespace PlanetarySurvival.ServiceDefaults;

/// <summary>The bytes of a volume that this process may still write, and its size.</summary>
internal sealed partial record VolumeSpace(long Free, long Size)
{
    /// <summary>Measures the volume that holds a folder, or will hold it once it is created. Throws what the disk throws.</summary>
    public static VolumeSpace Of(string folder)
    {
        var path = NearestExisting(Path.GetFullPath(folder));
        if (!OperatingSystem.IsWindows())
        {
            var drive = new DriveInfo(path);
            return new VolumeSpace(drive.AvailableFreeSpace, drive.TotalSize);
        }

        // On Windows, DriveInfo measures the drive letter instead of a volume that is mounted in a folder, and refuses UNC paths.
        return GetDiskFreeSpaceExW(Path.EndsInDirectorySeparator(path) ? path : path + '\\', out var free, out var size, out _)
            ? new VolumeSpace(free, size)
            : throw new IOException(Marshal.GetLastPInvokeErrorMessage());
    }

    // Directory.Exists is also false for a folder that cannot be read, whose parent may be on another volume.
    private static string NearestExisting(string path)
    {
        try
        {
            File.GetAttributes(path);
            return path;
        }
        catch (IOException exception)
            when (exception is FileNotFoundException or DirectoryNotFoundException && Path.GetDirectoryName(path) is { } parent)
        {
            return NearestExisting(parent);
        }
    }

    [LibraryImport("kernel32", SetLastError = true, StringMarshalling = StringMarshalling.Utf16)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    [return: MarshalAs(UnmanagedType.Bool)]
    private static partial bool GetDiskFreeSpaceExW(string folder, out long freeForCaller, out long size, out long free);
}
