using System.Text.Json;

[assembly: AssemblyFixture(typeof(VaultGrid.Testing.Guards.ReachedRefusals))]

namespace VaultGrid.Testing.Guards;

/// <summary>
/// Once all tests have run: every refusal of the watched assembly was reached by one of them, in this process, or stands in
/// <c>unreached.txt</c> with the reason why none can.
/// Whether a test also fails without the check says <c>make mutate</c>.
/// </summary>
public sealed partial class ReachedRefusals : IDisposable
{
    // eng/test runs the tests in two tiers. The first leaves the numbers of the refusals that it reached in this file; the second judges.
    private static readonly string? Handover = Environment.GetEnvironmentVariable("VAULTGRID_REACHED");

    public ReachedRefusals() => Refusals.Watch();

    public void Dispose()
    {
        // Only eng/test knows that a run is whole: an IDE selects tests without a trace on the command line.
        if (Handover is null)
            return;

        if (File.Exists(Handover))
        {
            var earlier = JsonSerializer.Deserialize<HashSet<int>>(File.ReadAllText(Handover))!;
            File.Delete(Handover);
            Judge(earlier);
        }
        else
        {
            File.WriteAllText(Handover, JsonSerializer.Serialize(Refusals.TakeReached()));
        }
    }

    private static void Judge(HashSet<int> earlier)
    {
        var folders = new List<string>();
        LeaveOut(folders);
        var sites = Refusals
            .All()
            .Select(
                (site, number) =>
                    site with
                    {
                        IsReached = site.IsReached || earlier.Contains(number) || folders.Contains(site.File.Split('/')[0]),
                    }
            );
        string[] faults =
        [
            .. ExcusedRefusals.Faults(
                sites,
                File.ReadAllLines(Repository.PathOf("tests", typeof(Refusals).Assembly.GetName().Name!, "unreached.txt"))
            ),
        ];
        if (faults.Length > 0)
            throw new InvalidOperationException(
                $"{string.Join('\n', faults)}\nEach refusal has a test that fails without its check, or a reason in unreached.txt."
            );
    }

    /// <summary>Adds the folders whose refusals no test in this process has to reach.</summary>
    static partial void LeaveOut(List<string> folders);
}
