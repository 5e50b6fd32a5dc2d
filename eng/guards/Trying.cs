using System.Diagnostics;
using System.Globalization;
using System.Xml.Linq;

namespace VaultGrid.Guards;

/// <summary>
/// Leaves each check out once and runs the tests that reach its refusal, the shortest first, until one fails: only they can notice.
/// </summary>
internal static class Trying
{
    // After so many checks a test has to pass with all of them: a process that failed runs have spoiled would seem to notice everything.
    private const int Between = 25;

    public static int Run(string tests, string results, string[] switches)
    {
        var sites = File.ReadAllLines(Watching.ListIn(Path.GetDirectoryName(tests)!)).Select(line => line.Split('\t')).ToArray();
        var reached = Reached(tests, results, switches);
        foreach (var site in Enumerable.Range(0, sites.Length).Where(site => !reached.Contains(site)))
            Say("no test reaches", sites[site]);

        var guards = Enumerable.Range(0, sites.Length).Where(site => sites[site][4] == "guard" && reached.Contains(site)).ToList();
        var missed = 0;
        using var warm = new WarmTests(tests);
        foreach (var some in guards.Chunk(Between))
        {
            foreach (var site in some)
            {
                if (reached[site].All(test => warm.Pass(site, [test])))
                    Say("no test misses", sites[site]);
                else
                    missed++;
            }

            if (!warm.Pass(null, reached[some[^1]].Take(1)))
                throw new InvalidOperationException($"{reached[some[^1]].First()} fails though no check is left out");
        }

        Console.WriteLine(
            $"{missed} of {guards.Count} checks that tests reach are missed where they are left out; {sites.Length - reached.Count} of {sites.Length} refusals are reached by none"
        );
        return 0;
    }

    private static void Say(string what, string[] site) => Console.WriteLine($"{what} {site[1]}:{site[2]}  {site[3]}");

    // One run of all, one after the other: which tests reach which refusal.
    private static ILookup<int, string> Reached(string tests, string results, string[] switches)
    {
        var folder = Directory.CreateDirectory(results).FullName;
        var (log, report) = (Path.Combine(folder, "reached.txt"), Path.Combine(folder, "reached.xml"));
        File.Delete(log);
        var start = new ProcessStartInfo("dotnet", [tests, "-result-xml", report, "-parallelMode", "none", .. switches])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        start.Environment["VAULTGRID_GUARDS_LOG"] = log;
        using var process = Process.Start(start)!;
        process.BeginErrorReadLine();
        process.BeginOutputReadLine();
        process.WaitForExit();
        if (process.ExitCode != 0)
            throw new InvalidOperationException($"Tests fail though no check is left out: see {report}");

        var times = XDocument
            .Load(report)
            .Descendants("test")
            .ToLookup(
                test => $"{(string?)test.Attribute("type")}.{(string?)test.Attribute("method")}",
                test => (double)test.Attribute("time")!
            );
        return File.ReadAllLines(log)
            .Select(line => line.Split('\t'))
            .SelectMany(parts => parts[1].Split(' ').Select(site => (Test: parts[0], Site: int.Parse(site, CultureInfo.InvariantCulture))))
            .Distinct()
            .OrderBy(pair => times[pair.Test].Sum())
            .ToLookup(pair => pair.Site, pair => pair.Test);
    }
}
