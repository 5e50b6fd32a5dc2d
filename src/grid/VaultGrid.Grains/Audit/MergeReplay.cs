using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Audit;

/// <summary>Merges again, in the old order, what a database has forgotten and an enclave's checkpoint covers.</summary>
internal sealed class MergeReplay(MergeOrders orders)
{
    private (ulong From, Checkpoint To, List<MergeRun> Runs)? _found;

    /// <summary>
    /// Takes what comes next in the old order, or nothing while it waits for a node. Returns false if any order will do: no checkpoint
    /// lies ahead, or it can't be reached any more. The log then goes on, and a verifier reports the checkpoint that it missed.
    /// </summary>
    public async Task<bool> TakeAsync(
        AuditMerge merge,
        Dictionary<NodeId, Checkpoint> seen,
        Dictionary<NodeId, Outcome<AuditPart>> answers,
        CancellationToken cancellationToken
    )
    {
        var newest = seen.Values.DefaultIfEmpty().MaxBy(checkpoint => checkpoint.Size);
        if (newest.Size <= merge.Size)
        {
            _found = null;
            return false;
        }

        if (_found is not { } found || found.To != newest || found.From > merge.Size)
        {
            if (await orders.FindAsync(seen.Keys, merge.Size, newest, cancellationToken) is not { } runs)
                return true;
            _found = found = (merge.Size, newest, runs);
        }

        var before = merge.Size;
        if (TakeRuns(merge, found.Runs, answers) is not { } stuck || merge.Size > before)
            return merge.Size > before;

        // Beside enclaves of 0.4.0 the wallet finds forgotten payments in this log, which must then not wait.
        var mayReturn = answers.TryGetValue(stuck.Node, out var answer) && MayReturn(answer);
        if (mayReturn && !await orders.IsAnyOlderAsync(seen.Keys, cancellationToken))
        {
            merge.Find(stuck.Chain, "the database went back, and the log needs entries that only this node has: start it");
            return true;
        }

        merge.Find(stuck.Chain, "the database went back, and the log goes on without entries that only this node had");
        found.Runs.Clear();
        return false;
    }

    // An empty enclave in the node's place refuses by its phase.
    private static bool MayReturn(Outcome<AuditPart> answer) =>
        answer.Refusal is { Code: not (RefusalCode.PhaseRefused or RefusalCode.AuditUnknown or RefusalCode.AuditTampered) };

    // Returns the first run that the answers don't fill.
    private static MergeRun? TakeRuns(AuditMerge merge, List<MergeRun> runs, Dictionary<NodeId, Outcome<AuditPart>> answers)
    {
        var parts = new Dictionary<Hash256, AuditPart>();
        foreach (var answer in answers.Values)
        {
            if (answer.Is(out var part, out _) && AuditMerge.ChainOf(part) is { } chain)
                parts[chain] = part;
        }

        foreach (var run in runs.Where(run => run.End > merge.Size))
        {
            if (!parts.TryGetValue(run.Chain, out var part))
                return run;
            var count = 0;
            for (var size = merge.Size; size < run.End && count < part.Batches.Count; count++)
                size += (ulong)part.Batches[count].Entries.Count;
            merge.Take(run.Node, part with { Batches = [.. part.Batches.Take(count)] });
            parts[run.Chain] = part with { Batches = [.. part.Batches.Skip(count)] };
            if (merge.Size < run.End)
                return run;
        }

        return null;
    }
}
