using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Enclaves;

namespace VaultGrid.Grains.Wallets;

/// <content>An account that is new to the database may be one that the database has forgotten.</content>
internal sealed partial class WalletJournalGrain
{
    // The logs of a cluster's first nodes all begin within so many entries of the merged one.
    private const int FoundingEntries = 512;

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
    // key, however the nodes came by it. It takes a majority, since a node never gets the notes that it missed while it was down.
    private async Task<Outcome<List<ClusterId>>> YoungerThanKeyAsync(WalletAccount account, CancellationToken cancellationToken)
    {
        var young = new List<ClusterId>();
        if (account.Key is null)
            return young;
        if (!(await WalletKey.FindAsync(GrainFactory, account, known: null, cancellationToken)).Is(out var key, out var refusal))
            return refusal;

        foreach (var keepers in ComparedLogs.KeepersOf(account.Clusters, await NodesAsync(), []).GroupBy(node => node.Cluster))
        {
            var merged = await logs.ReadAsync(keepers.Key, 0, FoundingEntries, cancellationToken);
            var old = NodesBefore(key.Created, merged.Select(stored => stored.Batch)).ToHashSet();
            if (ComparedLogs.Vouch(old.Count, keepers))
                continue;
            if (await accounts.AllAccountsAsync().AnyAsync(other => other.Key == key.Key, cancellationToken))
                break;

            // The merged log of an emptied database may begin with a long part of one node's.
            if (!await ComparesInTimeAsync(keepers, cancellationToken))
                return Comparing.ToRefusal();
            var beginnings = await Task.WhenAll(keepers.Where(Compared.Has).Select(node => BeginningOfAsync(node, cancellationToken)));
            old.UnionWith(NodesBefore(key.Created, beginnings.OfType<AuditBatch>()));
            if (!ComparedLogs.Vouch(old.Count, keepers))
                young.Add(keepers.Key);
        }

        return young;
    }

    private async Task<AuditBatch?> BeginningOfAsync(NodeId node, CancellationToken cancellationToken) =>
        (await GrainFactory.Enclave(node).AskAsync(new AuditEntriesCall(1), cancellationToken)).Is(out var part, out _)
        && part is { Certificate.IsEmpty: false, Batches: [var first, ..] }
            ? first
            : null;

    // A key's birth is dated in whole seconds.
    private static IEnumerable<NodeId> NodesBefore(DateTimeOffset birth, IEnumerable<AuditBatch> batches) =>
        batches
            .Select(batch => AuditEntry.Parse(batch.Entries[0].Span).Value)
            .Where(entry => entry.Time.ToUnixTimeSeconds() <= birth.ToUnixTimeSeconds())
            .Select(entry => entry.Node);
}
