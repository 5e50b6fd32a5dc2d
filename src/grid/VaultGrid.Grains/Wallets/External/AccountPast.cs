using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Enclaves;

namespace VaultGrid.Grains.Wallets;

/// <summary>What the nodes of the grid know of an account's past, and the <see cref="ChainRule"/> that follows from it.</summary>
internal sealed class AccountPast(IGrainFactory grains, AccountState ledger, ILedger notes)
{
    /// <summary>Nothing is a stranger until the account has all that a majority of its holders have noted.</summary>
    public Task<Refusal?> RecallAsync() => notes.ReadMajorityAsync();

    public Task ChangeRuleAsync(Func<ChainRule, ChainRule> change) =>
        ledger.ChangeAccountAsync(account => ChainRules.Change(account, change));

    /// <summary>An account of 0.4.0 that has strangers keeps paying as it did.</summary>
    public Task TakeOverAsync(bool hasStrangers) =>
        ledger.ChangeAccountAsync(account => ChainRules.Change(account, _ => account.ChainRule ?? new() { UsedElsewhere = hasStrangers }));

    /// <summary>Doubts the account if its key is older than most of its nodes, as after a restore: others may have paid with it.</summary>
    public async Task<Refusal?> CheckKeyAgeAsync()
    {
        if (ledger.Account is { Key: null } or { ChainRule.IsDoubted: true })
            return null;
        if (!(await WalletKey.FindAsync(grains, ledger.Account, known: null, CancellationToken.None)).Is(out var key, out var refusal))
            return refusal;
        var site = await grains.AttachedAsync();
        var holders = site.Nodes.Where(node =>
            key.Version?.Holders.Any(holder => holder.Node == node) ?? key.Clusters.Contains(node.Cluster)
        );
        var beginnings = await Task.WhenAll(holders.Select(BeginningOfAsync));

        // A key's birth is dated in whole seconds.
        var older = beginnings.Count(began => began?.ToUnixTimeSeconds() <= key.Created.ToUnixTimeSeconds());
        if (!Quorum.IsMajority(older, beginnings.Length))
            await ChangeRuleAsync(rule => rule with { IsDoubted = true });
        return null;
    }

    private async Task<DateTimeOffset?> BeginningOfAsync(NodeId node) =>
        (await grains.Enclave(node).AskAsync(new AuditEntriesCall(1), CancellationToken.None)).Is(out var log, out _)
        && log.Batches is [var first, ..]
            ? AuditEntry.Parse(first.Entries[0].Span).Value.Time
            : null;
}
