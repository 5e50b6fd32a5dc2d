namespace VaultGrid.Enclave.Tests;

/// <summary>Which of the enclave's refusals were reached in this process (eng/guards writes that into the assembly that the tests run).</summary>
internal static class Refusals
{
    private const byte Reached = 1;

    private static readonly byte[]? State = (byte[]?)typeof(EnclaveCore).Assembly.GetType("VaultGrid.Enclave.Guards")?.GetField("State")!.GetValue(null);

    /// <summary>All of them.</summary>
    public static IEnumerable<(string File, string Line, string Source, bool IsReached)> All()
    {
        if (State is null) throw new InvalidOperationException("eng/guards has not changed the tests' copy of the enclave.");
        var sites = File.ReadAllLines(Path.Combine(AppContext.BaseDirectory, "vaultgrid-enclave.guards")).Select(line => line.Split('\t'));
        return sites.Select((site, number) => (site[1], site[2], site[3], (State[number] & Reached) != 0));
    }

    /// <summary>What was reached since the last time.</summary>
    public static IReadOnlyList<int> TakeReached()
    {
        var reached = new List<int>();
        for (var site = 0; site < State?.Length; site++)
        {
            if ((State[site] & Reached) == 0) continue;
            State[site] = 0;
            reached.Add(site);
        }

        return reached;
    }
}
