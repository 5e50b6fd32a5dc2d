using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Enclaves;

namespace VaultGrid.Grains.Wallets;

/// <summary>The ledger files that this site's nodes have just listed. Nodes that timed out are left out.</summary>
internal sealed class LedgerListing(GridNodes grid, Dictionary<NodeId, Outcome<Dictionary<string, LedgerPosition?>>> answers)
{
    /// <summary>True if some node's enclave is too old to hold ledgers.</summary>
    public bool HasLegacyEnclaves => answers.Values.Any(answer => answer.Refusal?.Code == RefusalCode.InputUnsupported);

    /// <summary>True where every node has listed its ledgers.</summary>
    public bool HasAllNodes => answers.Count(answer => answer.Value.Refusal is null) == grid.Nodes.Length;

    /// <summary>
    /// True if the silent nodes can't hide a ledger. Any two nodes may be a ledger's majority, as may a cluster's only node.
    /// </summary>
    public bool IsComplete =>
        !grid.Nodes.IsEmpty
        && grid.Nodes.Count(node => !HasAnswered(node)) <= 1
        && grid.Nodes.GroupBy(node => node.Cluster).All(nodes => nodes.Any(HasAnswered));

    /// <summary>
    /// Each ledger with the nodes that list it. Ledgers that only one node lists come last, so that a forged one can't take a real
    /// account's name.
    /// </summary>
    public IEnumerable<IGrouping<string, NodeId>> Ledgers =>
        from answer in answers
        where answer.Value.Refusal is null
        from ledger in answer.Value.Value.Keys
        where AccountOrigin.AccountOf(ledger) is not null
        group answer.Key by ledger into holders
        orderby holders.Count() == 1
        select holders;

    /// <summary>Lists a node's ledger files with their end positions.</summary>
    public static async Task<Outcome<Dictionary<string, LedgerPosition?>>> AskAsync(IGrainFactory grains, NodeId node)
    {
        var ends = new Dictionary<string, LedgerPosition?>();
        for (var after = ""; ; )
        {
            if (!(await grains.Enclave(node).AskAsync(new LedgersCall(after), CancellationToken.None)).Is(out var page, out var refusal))
                return refusal;
            var added = page.Ledgers.Count(ledger => ends.TryAdd(ledger.Ledger, ledger.End));
            if (!page.HasMore || added == 0)
                return ends;
            after = page.Ledgers[^1].Ledger;
        }
    }

    /// <summary>The end of a node's ledger file. Null if the node didn't answer, or the file is damaged.</summary>
    public LedgerPosition? EndOf(NodeId node, string ledger) =>
        answers.TryGetValue(node, out var answer) && answer.Is(out var ends, out _)
            ? ends.GetValueOrDefault(ledger, default(LedgerPosition))
            : null;

    private bool HasAnswered(NodeId node) => answers.TryGetValue(node, out var answer) && answer.Refusal?.Code.IsRetriable() is not true;
}
