namespace VaultGrid.Client;

/// <summary>
/// Follows what waits for this client's verdict on one key, and signs what a function of yours answers (docs/build/screening.md). It checks
/// sweeps by itself. Several may run at once, with one <see cref="BookDirectory"/>.
/// </summary>
public sealed class Screener
{
    private const int AtOnce = 32;

    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(200),
        IdlePoll = TimeSpan.FromSeconds(1),
        Pause = TimeSpan.FromSeconds(5);

    private readonly IWallet _wallet;
    private readonly TlsIdentity _identity;
    private readonly ClusterId _cluster;
    private readonly Hash256 _key;
    private readonly ClearedInquiries _inquiries = new();
    private SweepBook _book = new(directory: null);

    /// <summary>For a key by its hash, in a cluster that holds it.</summary>
    public Screener(IVaultGrid grid, TlsIdentity identity, ClusterId cluster, Hash256 key)
    {
        ArgumentNullException.ThrowIfNull(grid);
        (_wallet, _identity, _cluster, _key) = (grid.Wallet, identity, cluster, key);
    }

    /// <summary>The clock that dates verdicts and times the pauses.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>Where it notes the sweeps that it has cleared. Set it before <see cref="RunAsync"/>.</summary>
    /// <remarks>Null keeps them in memory: after each restart, a hostile silo can then use old clearances once more.</remarks>
    public string? BookDirectory
    {
        get => _book.Directory;
        set => _book = new SweepBook(value);
    }

    /// <summary>True to be asked also about a payment whose inquiry was just cleared: a list may have changed between the two.</summary>
    public bool JudgesEverySheet { get; set; }

    /// <summary>
    /// For the key of an account, and so for all accounts of that key. A key without accounts is named as in <c>1/sol</c>.
    /// </summary>
    public static async Task<Outcome<Screener>> OpenAsync(
        IVaultGrid grid,
        TlsIdentity identity,
        string account,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(grid);
        ArgumentNullException.ThrowIfNull(identity);
        if (KeyReference.Parse(account).Is(out var reference, out _) && reference is KeyReference.Named { Cluster: { } cluster } named)
            return (await FindAsync(grid, cluster, named.Name, cancellationToken).ConfigureAwait(false)).Then<Screener>(key => new Screener(
                grid,
                identity,
                cluster,
                key
            ));
        if (!(await grid.Wallet.GetAccountAsync(account, cancellationToken).ConfigureAwait(false)).Is(out var found, out var refusal))
            return refusal;
        return (await AccountPolicy.FindAsync(grid, found, cancellationToken).ConfigureAwait(false)).Then<Screener>(
            screened => new Screener(grid, identity, screened.Account.Clusters[0], found.Key!.Value)
        );
    }

    /// <summary>Answers until it is cancelled. It outlasts a grid that is away, and a function that throws.</summary>
    /// <param name="judge">Runs for up to 32 sheets at a time. It may be asked about a payment again.</param>
    /// <param name="onTrouble">
    /// Hears why a verdict was not given, or the grid was not read. That is tried again after a few seconds.
    /// </param>
    /// <param name="cancellationToken">Ends it.</param>
    public async Task RunAsync(
        Func<ScreeningItem, CancellationToken, Task<ScreeningAnswer>> judge,
        Action<Refusal> onTrouble,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(judge);
        ArgumentNullException.ThrowIfNull(onTrouble);
        using var room = new SemaphoreSlim(AtOnce);
        var begun = new Dictionary<Hash256, Task<bool>>();
        var waiting = new WaitingCases(ListAsync, Time);
        var busyAt = Time.GetTimestamp();
        try
        {
            while (true)
            {
                // Before the listing, which may still have a sheet whose verdict is on its way.
                var ended = begun.Where(one => one.Value.IsCompleted).ToList();
                waiting.Forget([
                    .. ended.Where(one => one.Value is { IsCompletedSuccessfully: true, Result: true }).Select(one => one.Key),
                ]);
                begun = begun.Except(ended).ToDictionary();
                if (!(await waiting.ListAsync().ConfigureAwait(false)).Is(out var cases, out var refusal))
                    onTrouble(refusal);
                foreach (var status in (cases ?? []).Where(status => IsAsked(status) && !begun.ContainsKey(status.Id)))
                    begun[status.Id] = Task.Run(() => AnswerAsync(status, judge, onTrouble, room, cancellationToken), cancellationToken);
                if (begun.Count > 0)
                    busyAt = Time.GetTimestamp();
                var poll = TimeSpan.FromTicks(Math.Clamp(Time.GetElapsedTime(busyAt).Ticks / 10, Poll.Ticks, IdlePoll.Ticks));
                await Task.Delay(refusal is null ? poll : Pause, Time, cancellationToken).ConfigureAwait(false);
            }
        }
        finally
        {
            await Task.WhenAll(begun.Values.AsEnumerable<Task>()).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        Task<Outcome<Page<ScreeningStatus>>> ListAsync(ScreeningQuery query) =>
            _wallet.ListScreeningsAsync(_cluster, _key, query, cancellationToken);
    }

    // A cluster reports another site's new shared key only after its next check, and older silos do so with any.
    private static async Task<Outcome<Hash256>> FindAsync(
        IVaultGrid grid,
        ClusterId cluster,
        KeyId name,
        CancellationToken cancellationToken
    )
    {
        var shared = await grid.SharedKeys.InUseAsync(new KeyReference.Named(name, cluster), cancellationToken).ConfigureAwait(false);
        return shared.Is(out var found, out _) && found is [var only]
            ? only.Key
            : (await grid.GetKeyAsync(cluster, name, cancellationToken).ConfigureAwait(false)).Then<Hash256>(key => key.Key);
    }

    // A deposit may have been held under an earlier policy, for another screener.
    private bool IsAsked(ScreeningStatus status)
    {
        var name = _identity.Certificate.Identity.Name;
        return (status.Deposit is not null || status.Screeners.Contains(name))
            && status.Verdicts.All(verdict => verdict.By != $"client/{name}");
    }

    private async Task<bool> AnswerAsync(
        ScreeningStatus status,
        Func<ScreeningItem, CancellationToken, Task<ScreeningAnswer>> judge,
        Action<Refusal> onTrouble,
        SemaphoreSlim room,
        CancellationToken cancellationToken
    )
    {
        var answered = await ReadAsync().ConfigureAwait(false);
        if (answered.Refusal is { } refusal)
            onTrouble(
                refusal with
                {
                    Detail = $"no verdict on {status.Payment ?? status.Deposit?.Id ?? status.Id.ToString()}: {refusal.Detail}",
                }
            );
        if (answered is { Refusal: null, Value: true })
            return true;
        await Task.Delay(Pause, Time, cancellationToken).ConfigureAwait(false);
        return false;

        async Task<Outcome<bool>> ReadAsync()
        {
            if (!ScreeningSheet.Parse(status.Sheet.Span).Is(out var sheet, out var unread))
                return unread;
            if (sheet.Key != _key)
                return new Refusal(RefusalCode.GridUnverified, "its sheet is of another key");
            var item = new ScreeningItem(sheet, status);
            var verdict = SweepMark.Of(sheet) is { StaysInKey: true }
                ? ScreeningAnswer.Clear("a sweep of cleared deposits")
                : _inquiries.Take(item, Time.GetUtcNow());
            if (
                verdict is null
                && !(await JudgeAsync(item, judge, room, cancellationToken).ConfigureAwait(false)).Is(out verdict, out unread)
            )
                return unread;
            return verdict.Clears is { } clears ? await SignAsync(item, clears, verdict, cancellationToken).ConfigureAwait(false) : false;
        }
    }

    private static async Task<Outcome<ScreeningAnswer>> JudgeAsync(
        ScreeningItem item,
        Func<ScreeningItem, CancellationToken, Task<ScreeningAnswer>> judge,
        SemaphoreSlim room,
        CancellationToken cancellationToken
    )
    {
        await room.WaitAsync(cancellationToken).ConfigureAwait(false);
        try
        {
            return await judge(item, cancellationToken).ConfigureAwait(false);
        }
        catch (Exception failure) when (!cancellationToken.IsCancellationRequested)
        {
            return new Refusal(RefusalCode.ScreeningWaits, $"{failure.GetType().Name}: {failure.Message}");
        }
        finally
        {
            room.Release();
        }
    }

    private async Task<Outcome<bool>> SignAsync(
        ScreeningItem item,
        bool clears,
        ScreeningAnswer verdict,
        CancellationToken cancellationToken
    )
    {
        if (clears && SweepCheck.Admit(item.Sheet, item.Status.Sweep, _book) is { } uncovered)
            return uncovered;
        var statement = VerdictStatement.For(item.Sheet.Hash(), clears, Time.GetUtcNow(), verdict.Reason);
        if (clears && !JudgesEverySheet)
            _inquiries.Add(item, verdict, statement.Time);
        var signature = _identity.SignStatement(statement.ToBytes(), out var signer);
        var signed = ScreeningVerdict.Of(statement, verdict.Reason, signer.Der, signature);
        return (await _wallet.AddVerdictAsync(_cluster, _key, signed, cancellationToken).ConfigureAwait(false)).Then<bool>(_ => true);
    }
}
