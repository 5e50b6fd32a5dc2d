namespace VaultGrid.Benchmarks;

/// <summary>
/// What can be compared between versions. Its sources of today are compiled against each version's assemblies, so that all sides are
/// measured by the same code, whatever their own benchmarks did.
/// </summary>
/// <param name="Name">As the command line says it.</param>
/// <param name="Rounds">Brings up what it needs, and then measures round after round.</param>
/// <param name="Sources">Its files, beside those that <c>eng/bench-side</c> always takes.</param>
internal sealed record Workload(string Name, Func<Effort, CancellationToken, IAsyncEnumerable<Row[]>> Rounds, string[] Sources)
{
    private static readonly string[] Signing = ["Grids/SigningGrid.cs", "Signing/ApprovedRequests.cs", "Signing/Signer.cs"];

    public static readonly IReadOnlyList<Workload> All =
    [
        new("payments", PayoutRows.RoundsAsync, ["Wallets/PayoutRows.cs"]),
        new("postgres", PostgresRows.RoundsAsync, ["Signing/PostgresRows.cs", .. Signing]),
        new(
            "block",
            BusyChainRows.RoundsAsync,
            ["Wallets/BusyChainRows.cs", "Wallets/BusyBlock.cs", "Wallets/BusyNode.cs", "Wallets/BareWatcher.cs"]
        ),
        new("batches", BatchRows.RoundsAsync, ["Signing/BatchRows.cs", "Raw/TransitRows.cs", "Raw/TransitServer.cs", .. Signing]),
        new("dkg", GenerationRows.RoundsAsync, ["SharedKeys/GenerationRows.cs", "SharedKeys/SharedKeyGrid.cs", .. Signing]),
    ];

    public string Method => $"{Rounds.Method.DeclaringType}.{Rounds.Method.Name}";
}
