using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Enclaves;

namespace VaultGrid.Grains.Wallets;

/// <content>An account that is new to the database may be one that the database has forgotten.</content>
internal sealed partial class WalletJournalGrain
{
    public async Task<Answer<Nothing>> AdmitAsync(WalletAccount account, CancellationToken cancellationToken)
    {
        var hold = await UnreadyAsync(rereads: false, cancellationToken);
        if (hold is { IsAlarm: false })
            return hold.ToRefusal();
        if (!(await YoungerThanKeyAsync(account, cancellationToken)).Is(out var young, out var refusal))
            return refusal;
        if (young.Except(kept.State.Lost).Any())
        {
            await HoldAsync(state => state.WithLost(young));
            _recovering = RecoverAfterAsync(_recovering);
        }

        return hold is null ? Nothing.Value : await AdmitWhileHeldAsync(AccountNote.Of(account), cancellationToken);
    }

    private async Task<Answer<Nothing>> AdmitWhileHeldAsync(AccountNote opening, CancellationToken cancellationToken)
    {
        if (_recovering is { } running)
            await running.EndsWithinAsync(Patience, time, cancellationToken);
        if (!_isRecovered)
            return Comparing.ToRefusal();

        var namesakes = _unopened.FindAll(forgotten => forgotten.Account == opening.Account);
        return
            (namesakes.Count > 0 ? namesakes : _unopened.FindAll(opening.IsAt)) is [var other, ..] meant
            && !meant.Exists(forgotten => forgotten.Account == opening.Account && forgotten.IsAt(opening))
            ? new Refusal(RefusalCode.WalletConflict, $"before the database went back, {other.Describe()}: open it so")
            : Nothing.Value;
    }

    // With nodes and database both lost, no note shows what a key has paid. So a key's first account needs logs that are as old as the
    // key, however the nodes came by it. Answers the clusters that have no such log.
    private async Task<Outcome<List<ClusterId>>> YoungerThanKeyAsync(WalletAccount account, CancellationToken cancellationToken)
    {
        var young = new List<ClusterId>();
        if (account.Key is null)
            return young;
        if (!(await WalletKey.FindAsync(GrainFactory, account, known: null, cancellationToken)).Is(out var key, out var refusal))
            return refusal;

        foreach (var keepers in ComparedLogs.KeepersOf(account.Clusters, await NodesAsync(), []).GroupBy(node => node.Cluster))
        {
            if (await logs.ReadAsync(keepers.Key, 0, 1, cancellationToken) is [var first, ..] && BeginsBy(first.Batch, key.Created))
                continue;
            if (await accounts.AllAccountsAsync().AnyAsync(other => other.Key == key.Key, cancellationToken))
                break;

            // The merged log of an emptied database may begin with any node's.
            if (!await ComparesInTimeAsync(keepers, cancellationToken))
                return Comparing.ToRefusal();
            var isOld = await Task.WhenAll(keepers.Where(Compared.Has).Select(node => BeginsByAsync(node, key.Created, cancellationToken)));
            if (!isOld.Contains(true))
                young.Add(keepers.Key);
        }

        return young;
    }

    private async Task<bool> BeginsByAsync(NodeId node, DateTimeOffset moment, CancellationToken cancellationToken) =>
        (await GrainFactory.Enclave(node).AskAsync(new AuditEntriesCall(1), cancellationToken)).Is(out var part, out _)
        && part is { Certificate.IsEmpty: false, Batches: [var first, ..] }
        && BeginsBy(first, moment);

    // A key's birth is dated in whole seconds.
    private static bool BeginsBy(AuditBatch first, DateTimeOffset moment) =>
        AuditEntry.Parse(first.Entries[0].Span).Is(out var entry, out _) && entry.Time.ToUnixTimeSeconds() <= moment.ToUnixTimeSeconds();
}
