using VaultGrid.Grains.Audit;

namespace VaultGrid.Grains.Wallets;

/// <summary>One pass that gives accounts back what the journal has of them since a backup. Any part of it may be repeated.</summary>
internal sealed class Recovery(IGrainFactory grains, IWalletStore store, IDepositStore deposits, IAuditStore logs, WalletChains chains)
{
    private const int EntriesAtOnce = 4096,
        IdsAtOnce = 100,
        AddressesAtOnce = 500;

    public List<RecoveredAccountReport> Accounts { get; } = [];

    /// <summary>What could not be read or taken back, each with its way out.</summary>
    public List<string> Lacks { get; } = [];

    public List<LogProgress> Unread { get; } = [];

    public List<AccountNote> Unopened { get; } = [];

    public List<DueRescan> Rescans { get; } = [];

    private static CancellationToken Never => CancellationToken.None;

    public async Task RunAsync(JournalState state, IEnumerable<LogProgress> unread)
    {
        Unread.AddRange(unread);
        Lacks.AddRange(Unread.Select(LackOf));
        var notes = new List<WalletNote>();
        foreach (var place in state.From)
            notes.AddRange(await ReadAsync(place));
        foreach (var ofAccount in notes.GroupBy(note => OwnerOf(note.Account)).OrderBy(group => group.Key, StringComparer.Ordinal))
        {
            if (await RecoverAsync(ofAccount.Key, [.. ofAccount]) is { } lack)
                Lacks.Add($"account '{ofAccount.Key}': {lack.Detail}");
        }

        if (state is { Noticed: not null, Lost: [_, ..] })
            await HeedChainsAsync(state.Lost);
    }

    private static string LackOf(LogProgress log) =>
        log.Standing switch
        {
            LogStanding.Pruned =>
                $"node {log.Node} has let go of entries that the database lacks: put them back, or compare with the chain",
            LogStanding.Diverged => $"the log of node {log.Node} doesn't continue what the database has: see 'vaultgrid audit verify'",
            _ => $"node {log.Node} doesn't answer with its log, and may have notes that no other has: start or replace it",
        };

    // Without notes, only the chains show that something was paid, and not under which id.
    private async Task HeedChainsAsync(ImmutableArray<ClusterId> lost)
    {
        Lacks.AddRange(
            lost.Select(cluster =>
                $"notes of cluster {cluster} may be lost with its nodes: unless the database is current, compare by hand"
            )
        );
        await foreach (var account in store.AllAccountsAsync())
        {
            if ((await grains.GetGrain<IWalletAccountGrain>(account.Name).ExplainChainAsync(Never)).Refusal is { } unexplained)
                Lacks.Add($"account '{account.Name}': {unexplained.Detail}");
        }
    }

    private static string OwnerOf(string account) => WalletNames.AsDepositAddress(account)?.Account ?? account;

    // Every node of a cluster has its copy of a note. One without terms was never acknowledged by that node.
    private async Task<IEnumerable<WalletNote>> ReadAsync(LogPlace place)
    {
        var (reader, notes, position) = (new JournalLines.Reader(), new List<WalletNote>(), place.Position);
        var seen = new HashSet<WalletNote>();
        while (await logs.ReadAsync(place.Cluster, position, EntriesAtOnce, Never) is [.., var last] batches)
        {
            var end = last.Position + (ulong)last.Batch.Entries.Count;
            if (end <= position)
                break;
            var entries = batches.SelectMany(stored => stored.Batch.Entries).Select(bytes => AuditEntry.Parse(bytes.Span).Value);
            notes.AddRange(entries.SelectMany(reader.Take).Where(IsNew));
            position = end;
        }

        return notes;

        bool IsNew(WalletNote note) =>
            note is PaymentNote payment ? payment.Terms is not null && seen.Add(payment with { Time = default }) : seen.Add(note);
    }

    private async Task<Refusal?> RecoverAsync(string name, List<WalletNote> notes)
    {
        var addresses = notes.OfType<AddressNote>().DistinctBy(note => note.Reference).ToList();
        var payments = notes.OfType<PaymentNote>().OrderBy(note => note.Time).GroupBy(note => (note.Account, note.Id)).ToList();
        var sent = payments.Count(ofId => PaymentNotes.Decisive(ofId).Fate == PaymentFate.Sent);
        Accounts.Add(new RecoveredAccountReport(name, sent, payments.Count - sent, addresses.Count));

        var noted = notes.OfType<AccountNote>().LastOrDefault();
        if (await store.FindAccountAsync(name, Never) is not { } account)
        {
            if (noted is not null)
                Unopened.Add(noted);
            var was = noted is null ? "" : $" ({noted.Describe()})";
            return new Refusal(RefusalCode.ResourceUnknown, $"the database doesn't have it: 'vaultgrid wallet open' it as it was{was}");
        }

        if (noted?.IsAt(AccountNote.Of(account)) is false)
            return new Refusal(
                RefusalCode.WalletConflict,
                $"another account has its name, and {noted.Describe()}: restore the database again"
            );
        if (!chains.Find(account.Chain).Is(out var chain, out var refusal))
            return refusal;
        var issuer = new AddressIssuer(grains, deposits, store, chain, account);
        if (await RecoverAddressesAsync(account, issuer, addresses) is { } unissued)
            return unissued;
        foreach (var ofPayer in payments.GroupBy(ofId => ofId.Key.Account))
        {
            if (WalletNames.AsDepositAddress(ofPayer.Key) is var (_, index) && await issuer.RecoverPayerAsync(index, Never) is { } unopened)
                return unopened;
            foreach (var some in ofPayer.OrderBy(ofId => PaymentNotes.Decisive(ofId).Number).Chunk(IdsAtOnce))
            {
                var taken = await grains.GetGrain<IWalletAccountGrain>(ofPayer.Key).RecoverAsync([.. some.SelectMany(ofId => ofId)], Never);
                if (taken.Refusal is { } refused)
                    return refused.ToRefusal();
            }
        }

        return null;
    }

    private async Task<Refusal?> RecoverAddressesAsync(WalletAccount account, AddressIssuer issuer, List<AddressNote> notes)
    {
        var passed = new List<ulong>();
        foreach (var some in notes.Chunk(AddressesAtOnce))
        {
            if (!(await issuer.RecoverAsync(some, Never)).Is(out var stored, out var refusal))
                return refusal;
            passed.AddRange(some.Where(note => stored[note.Reference].FirstBlock > note.FirstBlock).Select(note => note.FirstBlock));
        }

        if (passed.Count > 0)
            Rescans.Add(new DueRescan(account.Name, passed.Min()));
        return null;
    }
}
