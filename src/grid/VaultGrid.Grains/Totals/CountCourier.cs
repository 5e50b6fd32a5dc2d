using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Totals;

/// <summary>
/// Carries statements of counts between a key's holders (Enclave.Contracts/Totals/SPEC.md). It isn't trusted: a wrong decision costs room
/// in a total, and never exceeds one.
/// </summary>
internal sealed class CountCourier(Hash256 key, Func<NodeId, IEnclavePort> reach)
{
    // To take over, to note, and to confirm.
    private const int Passes = 3;

    public Hash256 Key => key;

    /// <summary>Asks these nodes, and then the other holders that they name.</summary>
    public async Task<StatedCounts> ReadAsync(
        IReadOnlyList<NodeId> nodes,
        IReadOnlyList<Hash256> totals,
        IReadOnlyList<Hash256> tickets,
        CancellationToken cancellationToken
    )
    {
        var call = new CountCall(key, totals, tickets, []);
        var answers = await AskAsync(nodes, call, cancellationToken);
        var others = await AskAsync(answers.SelectMany(one => one.Said.Holders).Except(nodes), call, cancellationToken);
        return StatedCounts.Of([.. answers, .. others], nodes);
    }

    /// <summary>The counts of the totals that these nodes found short for the tickets; null where none was.</summary>
    public async Task<StatedCounts?> ReadShortAsync(
        IEnumerable<NodeId> refusers,
        IReadOnlyList<Hash256> tickets,
        CancellationToken cancellationToken
    )
    {
        var answers = await AskAsync(refusers, new CountCall(key, [], tickets, []), cancellationToken);
        var wishers = answers.Select(one => one.Said).Where(said => said.Wishes.Count > 0).ToList();
        if (wishers.Count == 0)
            return null;
        var totals = wishers.SelectMany(said => said.Wishes).SelectMany(wish => wish.Charges, (_, charge) => charge.Total).Distinct();
        var holders = wishers.Select(said => said.Node).Union(wishers[0].Holders);
        return await ReadAsync([.. holders], [.. totals.Take(CountCall.MaxTotals)], tickets, cancellationToken);
    }

    /// <summary>Has each holder take its steps, and gives their last statements: the same object where none had a step to take.</summary>
    /// <remarks>One after the other, so that of two silos that make room at once, the later sees what the earlier has got.</remarks>
    public async Task<StatedCounts> PoolAsync(StatedCounts stated, IReadOnlyList<Hash256> tickets, CancellationToken cancellationToken)
    {
        var holders = stated.All.Length;
        for (var (turn, idle) = (0, 0); turn < Passes * holders && idle < holders && stated.CanPool; turn++)
        {
            var holder = turn % holders;
            idle = stated.StepOf(holder, tickets).Changed.Count == 0 ? idle + 1 : 0;
            if (idle > 0)
                continue;
            var (said, others) = (stated.All[holder].Said, stated.All.RemoveAt(holder));
            var call = new CountCall(key, [.. said.Totals.Select(count => count.Name)], tickets, [.. others.Select(other => other.Signed)]);
            stated = await AskAsync([said.Node], call, cancellationToken) is [var next]
                ? stated with
                {
                    All = stated.All.SetItem(holder, next),
                }
                : new StatedCounts(others, [said.Node]);
        }

        return stated;
    }

    private async Task<List<StatedCount>> AskAsync(IEnumerable<NodeId> nodes, CountCall call, CancellationToken cancellationToken)
    {
        return [.. (await Task.WhenAll(nodes.Select(AskOneAsync))).OfType<StatedCount>()];

        async Task<StatedCount?> AskOneAsync(NodeId node) =>
            (await reach(node).AskAsync(call, cancellationToken)).Is(out var signed, out _)
            && CountStatement.Parse(signed.Statement.Span).Is(out var said, out _)
            && said.Node == node
                ? new StatedCount(signed, said)
                : null;
    }
}
