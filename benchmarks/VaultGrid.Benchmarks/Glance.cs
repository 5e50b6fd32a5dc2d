namespace VaultGrid.Benchmarks;

/// <summary>The rows of "At a glance": <c>latest.md</c> begins with them, and <c>--glance</c> measures only them and their peers.</summary>
internal static class Glance
{
    // Measured only where the program is on the PATH.
    private const string Optional = "transit";

    private static readonly (string Group, string Row)[] Table =
    [
        ("payouts", PayoutRows.Idle),
        ("payouts", PayoutRows.Limit),
        ("payouts", PayoutRows.Flooded),
        ("payouts", PayoutRows.Processor),
        ("payouts", PayoutRows.Enclaves),
        ("payouts", PayoutRows.UnderTotal),
        ("signing", "approved B signature, 64 callers"),
        ("orleans", "approved B signature on PostgreSQL, 64 callers"),
        ("orleans", "approved B signature on PostgreSQL over REST, 64 callers"),
        ("orleans", "approved B signature on PostgreSQL over REST, three silos, 64 callers"),
        ("softhsm", "SoftHSM2 secp256k1 signature over PKCS#11, 2 callers"),
        (Optional, "OpenBao transit P-256 signature over HTTP, 64 callers"),
        (Optional, "Vault transit P-256 signature over HTTP, 64 callers"),
        (Optional, TransitRows.Batches("Vault")),
        ("signing", BatchRows.Name),
        ("signing", "approved B signature, idle caller, p50"),
        ("orleans", "approved B signature on PostgreSQL over REST, idle caller, p50"),
        ("overload", "signatures at four times the limit"),
        ("threshold", "threshold ecdsa 2-of-3, prepared, idle caller, p50"),
        ("threshold", ThresholdRows.Throughput),
        ("ecdsa", EcdsaCryptoRows.Whole),
        ("ecdsa", EcdsaCryptoRows.AfterRequest),
        ("hsm", "sign Schnorr (4,1)"),
        ("hsm", EcdsaGridRows.Prepared),
        ("hsm", EcdsaGridRows.Loaded),
        ("hsm", EcdsaGridRows.Whole),
        ("hsm", "DKG Schnorr (4,1)"),
        ("domains", "rotation of 10,000 Domains over 3 HSMs, in the grid"),
        ("events", FeedRows.AfterMany),
        ("deposits", WatcherRows.Many),
        ("deposits", BusyChainRows.Processor),
        ("deposits", BusyChainRows.Behind),
    ];

    /// <summary>The rows' names, in the order of the table.</summary>
    public static IEnumerable<string> Rows => Table.Select(entry => entry.Row);

    /// <summary>The groups that measure them.</summary>
    public static IEnumerable<string> Groups => Table.Select(entry => entry.Group).Distinct();

    /// <summary>Fails if one of the groups left out a row that the table expects of it.</summary>
    public static void Require(Report report, IReadOnlyCollection<string> groups)
    {
        foreach (var (group, row) in Table.Where(entry => entry.Group != Optional && groups.Contains(entry.Group)))
        {
            if (report.Value(row) is null)
                throw new BenchmarkException($"the group '{group}' did not measure the row '{row}'");
        }
    }
}
