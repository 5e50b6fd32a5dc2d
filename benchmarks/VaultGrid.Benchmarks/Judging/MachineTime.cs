using System.Globalization;

namespace VaultGrid.Benchmarks;

/// <summary>Seconds of all processors since the machine started. Unlike a load average, they don't lag, and tell others from us.</summary>
/// <param name="All">Busy or idle.</param>
/// <param name="Busy">In any process, or taken away by a hypervisor.</param>
/// <param name="Own">In the benchmark and all that it started.</param>
internal readonly record struct MachineTime(double All, double Busy, double Own)
{
    // Seconds. Over a whole group, a disturbance that spoils one row would be averaged away.
    private const int Window = 30;

    public static MachineTime Read(int root, string proc = "/proc")
    {
        // proc_stat(5): user, nice, system, idle, iowait, irq, softirq and steal, in hundredths of a second.
        var fields = File.ReadLines($"{proc}/stat").First().Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var seconds = fields[1..9].Select(ticks => double.Parse(ticks, CultureInfo.InvariantCulture) / 100).ToArray();
        return new MachineTime(seconds.Sum(), seconds[..3].Sum() + seconds[7], Usage.TimeOfTree(root, proc).TotalSeconds);
    }

    /// <summary>Runs some work, and returns <see cref="OthersShare"/> of that time.</summary>
    public static async Task<double> WatchAsync(Func<Task> work)
    {
        List<MachineTime> readings = [Read(Environment.ProcessId)];
        var working = work();
        do
        {
            await working.WaitAsync(TimeSpan.FromSeconds(1)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            readings.Add(Read(Environment.ProcessId));
        } while (!working.IsCompleted);
        await working;
        return OthersShare(readings);
    }

    /// <summary>The part of all processors that others used in their busiest half minute, from readings a second apart.</summary>
    public static double OthersShare(IReadOnlyList<MachineTime> readings)
    {
        // An orphan takes its whole past out of the tree, and a process that ends during a reading may count twice. Such steps say nothing.
        var steps = readings
            .Zip(readings.Skip(1), (from, to) => new MachineTime(to.All - from.All, to.Busy - from.Busy, to.Own - from.Own))
            .Where(step => step.Own >= 0 && step.Own < 1.5 * step.All)
            .ToList();
        if (steps.Count == 0)
            return 0;

        var length = Math.Min(Window, steps.Count);
        var windows = Enumerable.Range(0, steps.Count - length + 1).Select(first => steps.GetRange(first, length));
        return Math.Max(0, windows.Max(Share));

        static double Share(List<MachineTime> window) => window.Sum(step => step.Busy - step.Own) / window.Sum(step => step.All);
    }
}
