using System.Runtime.InteropServices;

namespace VaultGrid.Testing;

/// <summary>The clock for claims about cost. It runs only while this thread does, so a busy machine is no defect.</summary>
public static class ThreadTime
{
    private const int OfThisThread = 3;

    /// <summary>How long processors have worked for this thread.</summary>
    public static TimeSpan Used =>
        ReadClock(OfThisThread, out var time) == 0
            ? TimeSpan.FromSeconds(time.Seconds) + TimeSpan.FromMicroseconds(time.Nanoseconds / 1000.0)
            : throw new InvalidOperationException("The thread's clock can't be read.");

    // int clock_gettime(clockid_t clockid, struct timespec *tp); 0 = done
    [DllImport("libc", EntryPoint = "clock_gettime")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int ReadClock(int clock, out Moment time);

    /// <summary>struct timespec { time_t tv_sec; long tv_nsec; }</summary>
    [StructLayout(LayoutKind.Sequential)]
    private struct Moment
    {
        public long Seconds;
        public long Nanoseconds;
    }
}
