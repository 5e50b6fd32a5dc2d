namespace VaultGrid.Protocols.Tests.Refresh;

/// <summary>
/// Two ceremonies for one version at once, explored to the end: no more than one version is certified, and from every state the key gets a
/// next one.
/// </summary>
public sealed class ExploredHoldersTests
{
    // Parties, f of them lie, and whether each of the two is a resharing. Seconds; with VAULTGRID_LONG five parties, and minutes.
    public static TheoryData<int, bool, bool, bool> Cases()
    {
        var cases = new TheoryData<int, bool, bool, bool>();
        foreach (var parties in Environment.GetEnvironmentVariable("VAULTGRID_LONG") is { Length: > 0 } ? (int[])[4, 5] : [4])
        {
            foreach (var hasLiar in (bool[])[false, true])
            {
                cases.Add(parties, hasLiar, false, false);
                cases.Add(parties, hasLiar, false, true);
                cases.Add(parties, hasLiar, true, true);
            }
        }

        return cases;
    }

    [Theory, MemberData(nameof(Cases))]
    public void Whatever_a_coordinator_does_the_holders_are_never_divided_for_good(
        int parties,
        bool hasLiar,
        bool isFirstReshare,
        bool isSecondReshare
    )
    {
        var graph = new HolderGraph(parties, 1, hasLiar, isFirstReshare, isSecondReshare);
        var wrong = graph.Explore(crashes: 1);
        Assert.True(wrong is null, wrong);
        TestContext.Current.SendDiagnosticMessage($"{graph.Count} states");
    }
}
