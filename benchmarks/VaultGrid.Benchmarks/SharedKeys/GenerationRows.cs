using System.Runtime.CompilerServices;

namespace VaultGrid.Benchmarks;

/// <summary>Generations of Schnorr keys, round after round, for a comparison of versions.</summary>
internal static class GenerationRows
{
    private const int InRound = 40;

    public static async IAsyncEnumerable<Row[]> RoundsAsync(Effort effort, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await using var small = await BringUpAsync(4, cancellationToken);
        await using var large = await BringUpAsync(7, cancellationToken);
        for (var round = 0; ; round++)
        {
            // What a generation does once is compiled for good only after hundreds.
            var count = effort.Count(round == 0 ? 8 * InRound : InRound);
            yield return
            [
                .. await RoundAsync(small, small.Keys.Holders(4, 1), $"small-{round}", count, cancellationToken),
                .. await RoundAsync(large, large.Keys.Holders(7, 2), $"large-{round}", count, cancellationToken),
            ];
        }
    }

    private static async Task<SharedKeyGrid> BringUpAsync(int nodes, CancellationToken cancellationToken)
    {
        var grid = await SharedKeyGrid.BringUpAsync(nodes, null, cancellationToken);
        await grid.StartSiloAsync(pool: 0, cancellationToken);
        return grid;
    }

    private static async Task<Row[]> RoundAsync(
        SharedKeyGrid grid,
        HolderSet holders,
        string name,
        int count,
        CancellationToken cancellationToken
    )
    {
        const KeyKind Kind = KeyKind.FrostSecp256k1;
        var generations = Enumerable
            .Range(0, count)
            .Select(at => grid.Keys.Policy(KeyId.Parse($"{name}-{at}"), Kind))
            .Select(policy => grid.Approve(grid.Keys.GenerateRequest(policy, Kind, holders), policy.ToUtf8(), cancellationToken))
            .ToList();

        await grid.SettleAsync(cancellationToken);
        var (silo, enclaves) = (Rate.ProcessorTime(), grid.EnclaveTime());
        var run = await Callers.RunAsync(1, count, at => generations[at]());
        await grid.SettleAsync(cancellationToken);
        (silo, enclaves) = (Rate.ProcessorTime() - silo, grid.EnclaveTime() - enclaves);

        var row = $"DKG Schnorr ({holders.Nodes.Length},{holders.Faulty})";
        return
        [
            new($"{row}: processor time", "ms", (silo + enclaves).TotalMilliseconds / count),
            new($"{row}: processor time in enclaves", "ms", enclaves.TotalMilliseconds / count),
            new(row, "ms", run.Milliseconds.Average()),
        ];
    }
}
