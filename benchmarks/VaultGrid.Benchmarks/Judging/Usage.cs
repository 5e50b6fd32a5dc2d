using System.Diagnostics;
using System.Globalization;

namespace VaultGrid.Benchmarks;

/// <summary>What other processes use.</summary>
internal static class Usage
{
    /// <summary>Resident bytes.</summary>
    public static long Memory(int process)
    {
        using var running = Process.GetProcessById(process);
        return running.WorkingSet64;
    }

    /// <summary>The processor time of some processes.</summary>
    public static TimeSpan Time(params IEnumerable<int> processes) => Time(processes.Select(process => Stat($"/proc/{process}")), 2);

    /// <summary>The same of a server with its children, those that have ended too.</summary>
    public static TimeSpan TimeWithChildren(int process) =>
        Time(
            Directory
                .EnumerateDirectories("/proc")
                .Select(Stat)
                .Where(stat => stat is [_, var parent, ..] && parent == $"{process}")
                .Append(Stat($"/proc/{process}")),
            4
        );

    /// <summary>The same of a process with all its descendants, and of the kernel's threads, which write its files.</summary>
    public static TimeSpan TimeOfTree(int root, string proc)
    {
        const long KernelThread = 0x200000;
        var all = Directory
            .EnumerateDirectories(proc)
            .Select(directory => (Id: Path.GetFileName(directory), Stat: Stat(directory)))
            .Where(process => process.Stat.Length > 1)
            .ToList();
        var children = all.ToLookup(process => process.Stat[1]);
        var tree = all.FindAll(process => process.Id == $"{root}");
        for (var at = 0; at < tree.Count; at++)
            tree.AddRange(children[tree[at].Id]);
        var kernel = all.Where(process => (long.Parse(process.Stat[6], CultureInfo.InvariantCulture) & KernelThread) != 0);
        return Time(tree.Concat(kernel).Select(process => process.Stat), 4);
    }

    /// <summary>Waits until a processor time all but stands still, ten seconds at most.</summary>
    public static async Task SettleAsync(Func<TimeSpan> used, CancellationToken cancellationToken)
    {
        var step = TimeSpan.FromMilliseconds(250);
        for (var steps = 0; steps < 40; steps++)
        {
            var before = used();
            await Task.Delay(step, cancellationToken);
            if (used() - before < step / 5)
                return;
        }
    }

    // proc_pid_stat(5): utime, stime, cutime and cstime are the 14th field and on, in hundredths of a second.
    private static TimeSpan Time(IEnumerable<string[]> stats, int fields) =>
        TimeSpan.FromMilliseconds(
            10 * stats.SelectMany(stat => stat.Skip(11).Take(fields)).Sum(ticks => long.Parse(ticks, CultureInfo.InvariantCulture))
        );

    // From the third field on; none of what is no process, or has just ended.
    private static string[] Stat(string directory)
    {
        try
        {
            return char.IsAsciiDigit(directory[^1]) ? File.ReadAllText($"{directory}/stat").Split(") ")[^1].Split(' ') : [];
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }
}
