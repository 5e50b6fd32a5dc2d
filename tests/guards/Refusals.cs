using System.Reflection;

namespace VaultGrid.Testing.Guards;

/// <summary>Which refusals were reached in this process, of the assembly that eng/guards has changed for these tests.</summary>
internal static class Refusals
{
    private static readonly string List = Directory.GetFiles(AppContext.BaseDirectory, "*.guards").Single();
    private static readonly string[][] Sites = [.. File.ReadAllLines(List).Select(line => line.Split('\t'))];
    private static readonly bool[] Reached = new bool[Sites.Length];

    /// <summary>From now on they are noted.</summary>
    public static void Watch() =>
        Assembly
            .Load(Path.GetFileNameWithoutExtension(List))
            .GetType("VaultGrid.Watched.Guards", throwOnError: true)!
            .GetField("Told")!
            .SetValue(null, (Action<int>)Note);

    /// <summary>All of them.</summary>
    public static IEnumerable<(string File, string Line, string Source, bool IsReached)> All() =>
        Sites.Select((site, number) => (site[1], site[2], site[3], Reached[number]));

    /// <summary>What was reached since the last time.</summary>
    public static IReadOnlyList<int> TakeReached() =>
        [.. Enumerable.Range(0, Reached.Length).Where(site => Interlocked.Exchange(ref Reached[site], false))];

    private static void Note(int site)
    {
        if (!Reached[site] && TestContext.Current.Test?.Traits.ContainsKey(ByChanceAttribute.Trait) != true)
            Reached[site] = true;
    }
}
