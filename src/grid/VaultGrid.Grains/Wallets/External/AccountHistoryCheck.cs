using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Enclaves;

namespace VaultGrid.Grains.Wallets;

/// <summary>Decides whether an account's records may be incomplete, and stores that in its <see cref="ChainRule"/>.</summary>
internal sealed class AccountHistoryCheck(IGrainFactory grains, AccountState state, ILedger notes)
{
    /// <summary>Reads a majority of the ledger. Before that, the wallet's own lost payment could be mistaken for an external one.</summary>
    public Task<Refusal?> CatchUpWithLedgerAsync() => notes.ReadMajorityAsync();

    public Task ChangeExternalTransactionRuleAsync(Func<ChainRule, ChainRule> change) =>
        state.ChangeAccountAsync(account => ExternalTransactionRules.Change(account, change));

    /// <summary>
    /// Marks an account from release 0.4.0 as sharing its key with other software if it has transactions that the wallet didn't send, so
    /// that those don't block its payments.
    /// </summary>
    public Task MigrateLegacyAccountAsync(bool hasExternal) =>
        state.ChangeAccountAsync(account =>
            ExternalTransactionRules.Change(account, _ => account.ChainRule ?? new() { UsedElsewhere = hasExternal })
        );

    /// <summary>
    /// Marks the account's history as possibly incomplete if its key is older than most of the key's nodes, as after a restore: others may
    /// have paid with it.
    /// </summary>
    public async Task<Refusal?> FlagIfKeyPredatesNodesAsync()
    {
        if (state.Account is { Key: null } or { ChainRule.IsDoubted: true })
            return null;
        if (!(await WalletKey.FindAsync(grains, state.Account, known: null, CancellationToken.None)).Is(out var key, out var refusal))
            return refusal;
        var site = await grains.AttachedAsync();
        var holders = site.Nodes.Where(node =>
            key.Version?.Holders.Any(holder => holder.Node == node) ?? key.Clusters.Contains(node.Cluster)
        );
        var beginnings = await Task.WhenAll(holders.Select(FirstAuditEntryTimeAsync));

        // A key's creation time is in whole seconds.
        var older = beginnings.Count(began => began?.ToUnixTimeSeconds() <= key.Created.ToUnixTimeSeconds());
        if (!Quorum.IsMajority(older, beginnings.Length))
            await ChangeExternalTransactionRuleAsync(rule => rule with { IsDoubted = true });
        return null;
    }

    private async Task<DateTimeOffset?> FirstAuditEntryTimeAsync(NodeId node) =>
        (await grains.Enclave(node).AskAsync(new AuditEntriesCall(1), CancellationToken.None)).Is(out var log, out _)
        && log.Batches is [var first, ..]
            ? AuditEntry.Parse(first.Entries[0].Span).Value.Time
            : null;
}
