using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Enclaves;

namespace VaultGrid.Grains.Wallets;

/// <summary>What this site's nodes have just said about their ledgers. A node that was too slow is left out.</summary>
internal sealed class LedgerListing(GridNodes grid, Dictionary<NodeId, Outcome<Dictionary<string, LedgerPosition?>>> answers)
{
    /// <summary>True where an enclave of 0.4.0 is among them.</summary>
    public bool HasOlderEnclaves => answers.Values.Any(answer => answer.Refusal?.Code == RefusalCode.InputUnsupported);

    /// <summary>True where every node has listed its ledgers.</summary>
    public bool HasAllNodes => answers.Count(answer => answer.Value.Refusal is null) == grid.Nodes.Length;

    /// <summary>True where no ledger was missed. Any two nodes may be a key's majority, and so is a cluster's only one.</summary>
    public bool IsComplete =>
        !grid.Nodes.IsEmpty
        && grid.Nodes.Count(node => !HasSpoken(node)) <= 1
        && grid.Nodes.GroupBy(node => node.Cluster).All(nodes => nodes.Any(HasSpoken));

    /// <summary>The accounts' ledgers, each with the nodes that have it. A made-up one comes too late to take a name.</summary>
    public IEnumerable<IGrouping<string, NodeId>> Ledgers =>
        from answer in answers
        where answer.Value.Refusal is null
        from ledger in answer.Value.Value.Keys
        where AccountOrigin.AccountOf(ledger) is not null
        group answer.Key by ledger into holders
        orderby holders.Count() == 1
        select holders;

    /// <summary>All ledgers of a node, and where they end.</summary>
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

    /// <summary>Null where the node doesn't tell, or its file is damaged.</summary>
    public LedgerPosition? EndOf(NodeId node, string ledger) =>
        answers.TryGetValue(node, out var answer) && answer.Is(out var ends, out _)
            ? ends.GetValueOrDefault(ledger, default(LedgerPosition))
            : null;

    private bool HasSpoken(NodeId node) => answers.TryGetValue(node, out var answer) && answer.Refusal?.Code.IsRetriable() is not true;
}
