using VaultGrid.Client.Operations;

namespace VaultGrid.Client;

/// <summary>
/// The sites that a client may ask (docs/more/sites.md), and the one place where an operation is tried at one after another. Shared keys
/// use it by themselves. Safe from any thread.
/// </summary>
public sealed class GridSites
{
    internal const int Home = 0;

    // Verification lies above the transport and makes calls of its own. All of them must go to the site whose turn it is.
    private readonly AsyncLocal<int?> _turn = new();
    private readonly SiteStandings? _standings;
    private readonly RetryPlan? _plan;
    private readonly TimeSpan _timeout;
    private readonly TimeProvider _time = TimeProvider.System;

    internal GridSites(VaultGridClientOptions options, TimeProvider time) =>
        (_standings, _plan, _timeout, _time) = (new SiteStandings(options, time), new RetryPlan(options), options.SiteTimeout, time);

    private GridSites() { }

    /// <summary>Each site, the home site first; empty for a client with one address.</summary>
    public IReadOnlyList<SiteStanding> Standings => _standings?.All ?? [];

    /// <summary>True for a client with several addresses.</summary>
    public bool AreSeveral => _standings is not null;

    /// <summary>False while an operation has its turn at another site than the home site.</summary>
    public bool IsAtHome => Turn is null or Home;

    /// <summary>The place among the addresses of the site whose turn it is; 0 is the home site.</summary>
    public int Current => Turn ?? Home;

    /// <summary>For a client with one address: an operation runs once, as it is.</summary>
    internal static GridSites One { get; } = new();

    /// <summary>The site whose turn it is; null outside an operation.</summary>
    internal int? Turn => _turn.Value;

    /// <summary>The sites behind a grid; one, unless it is a <see cref="VaultGridClient"/> with several addresses.</summary>
    public static GridSites Of(IVaultGrid grid) => (grid as VaultGridClient)?.Sites ?? One;

    /// <summary>
    /// Runs an operation at one site after another until it succeeds. Inside it, the client and all that is built on it call the site
    /// whose turn it is. Calls for what stays with the home site are refused at the others, unsent.
    /// </summary>
    /// <param name="operation">
    /// Calls and their verification. It must be safe to repeat, also while a slow site still works on it. A result that comes too late is
    /// disposed of.
    /// </param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    /// <returns>The first success, or the refusal that the sites' answers support best.</returns>
    public Task<Outcome<T>> AnyAsync<T>(Func<CancellationToken, Task<Outcome<T>>> operation, CancellationToken cancellationToken)
        where T : notnull => AnyAsync(operation, _timeout, cancellationToken);

    /// <summary>The same for an operation that takes long, such as a ceremony.</summary>
    /// <param name="operation">Calls and their verification.</param>
    /// <param name="timeout">How long a site has before the next is asked too.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public Task<Outcome<T>> AnyAsync<T>(
        Func<CancellationToken, Task<Outcome<T>>> operation,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
        where T : notnull
    {
        ArgumentNullException.ThrowIfNull(operation);
        return _standings is null || Turn is not null
            ? operation(cancellationToken)
            : RepeatAsync(() => FirstAsync(operation, timeout, cancellationToken), cancellationToken);
    }

    /// <summary>Reads at all sites at once what the client can't verify, or what one site could give in an outdated form.</summary>
    /// <param name="read">Calls that change nothing.</param>
    /// <param name="identity">The part of an answer in which honest sites agree.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    /// <returns>The answer that more sites give than may lie; without one, that of the first site in the list that answers.</returns>
    public async Task<Outcome<T>> AgreedAsync<T, TIdentity>(
        Func<CancellationToken, Task<Outcome<T>>> read,
        Func<T, TIdentity> identity,
        CancellationToken cancellationToken
    )
        where T : notnull
    {
        ArgumentNullException.ThrowIfNull(read);
        if (_standings is null || Turn is not null)
            return await read(cancellationToken).ConfigureAwait(false);
        var answered = await EachAsync(read, answers => Commonest(answers).Count > answers.Faulty, cancellationToken).ConfigureAwait(false);
        return answered.Then<T>(answers => Commonest(answers)[0].Item);

        List<(int Site, T Item)> Commonest(SiteAnswers<T> answers) =>
            answers.Votes<T, TIdentity>(answer => [answer], identity).MaxBy(same => same.Count) ?? [];
    }

    /// <summary>Runs an operation at one site, such as that of a <see cref="FiledCopy"/>.</summary>
    /// <param name="site">Its place among the addresses; 0 is the home site.</param>
    /// <param name="operation">The calls.</param>
    public async Task<T> AtAsync<T>(int site, Func<Task<T>> operation)
    {
        ArgumentNullException.ThrowIfNull(operation);
        ArgumentOutOfRangeException.ThrowIfNegative(site);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(site, _standings?.Count ?? 1);
        if (site != Current)
            _turn.Value = site;
        return await operation().ConfigureAwait(false);
    }

    internal static GridSites Of(ISharedKeyGrid grid) => (grid as SharedKeyClient)?.Sites ?? One;

    /// <summary>Asks all of several sites at once, until their answers settle the matter or only silent sites are left.</summary>
    /// <returns>The answers; a refusal if there is none.</returns>
    internal Task<Outcome<SiteAnswers<T>>> EachAsync<T>(
        Func<CancellationToken, Task<Outcome<T>>> read,
        Func<SiteAnswers<T>, bool> isSettled,
        CancellationToken cancellationToken
    )
        where T : notnull => RepeatAsync(() => EachOnceAsync(read, isSettled, cancellationToken), cancellationToken);

    private static IEnumerable<(int Site, Refusal Refusal)> Silent(IEnumerable<int> sites) =>
        sites.Select(site => (site, new Refusal(RefusalCode.GridUnavailable, "it did not answer in time")));

    private async Task<Outcome<T>> RepeatAsync<T>(Func<Task<Outcome<T>>> round, CancellationToken cancellationToken)
        where T : notnull
    {
        for (var number = 0; ; number++)
        {
            var outcome = await round().ConfigureAwait(false);
            if (outcome.Refusal is not { } refusal || _plan!.Wait(refusal, number, mayRepeat: true, asked: null) is not { } wait)
                return outcome;
            await Task.Delay(wait, _time, cancellationToken).ConfigureAwait(false);
        }
    }

    private async Task<Outcome<SiteAnswers<T>>> EachOnceAsync<T>(
        Func<CancellationToken, Task<Outcome<T>>> read,
        Func<SiteAnswers<T>, bool> isSettled,
        CancellationToken cancellationToken
    )
        where T : notnull
    {
        await using var round = NewRound(read, cancellationToken);
        var answers = new SiteAnswers<T>(round.Refusals.Faulty);
        for (var site = 0; site < _standings!.Count; site++)
            round.Start(site);
        while (round.Running.Count > 0)
        {
            // Only as many sites are given up as may be faulty: else a quick liar would win against honest sites that are slow.
            var hasWord = answers.BySite.Count > 0 || !round.Running.Contains(Home);
            var mayGiveUp = hasWord && round.Running.Count + round.Refusals.Faults.Count() <= answers.Faulty;
            if (await round.NextAsync(mayGiveUp ? _timeout : Timeout.InfiniteTimeSpan).ConfigureAwait(false) is not { } ended)
            {
                _standings.Avoid(Silent(round.Running));
                break;
            }

            if (ended.Outcome.Is(out var answer, out _))
                answers.Add(ended.Site, answer);
            (answers.Awaited, answers.AwaitsHome) = (round.Running.Count, round.Running.Contains(Home));
            if (round.Refusals.Agree || (answers.BySite.Count > 0 && isSettled(answers)))
                break;
        }

        if (answers.BySite.Count == 0 || (answers.BySite.Count <= answers.Faulty && round.Refusals.Contradict))
            return round.Refusals.Best();
        _standings.Avoid(round.Refusals.Faults);
        return answers;
    }

    // The next site is asked beside a silent one. That is given up only once more sites than may lie have refused alike.
    private async Task<Outcome<T>> FirstAsync<T>(
        Func<CancellationToken, Task<Outcome<T>>> operation,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
        where T : notnull
    {
        var order = _standings!.InOrder();
        var waiting = new Queue<int>(order);
        await using var round = NewRound(operation, cancellationToken);
        while (waiting.Count + round.Running.Count > 0 && !round.Refusals.Agree)
        {
            if (waiting.TryDequeue(out var next))
                round.Start(next);
            var isLimited = waiting.Count > 0 || (round.Refusals.Contradict && round.Running.Count <= round.Refusals.Faulty);
            var ended = await round.NextAsync(isLimited ? timeout : Timeout.InfiniteTimeSpan).ConfigureAwait(false);
            if (ended is null && waiting.Count == 0)
                break;
            if (ended is not { Outcome: { Refusal: null } outcome, Site: var site })
                continue;

            var overtaken = order.TakeWhile(earlier => earlier != site).Where(round.Running.Contains);
            _standings.Avoid(round.Refusals.Disproved.Concat(Silent(overtaken)));
            _standings.Served(site);
            return outcome;
        }

        // Where all sites fail alike, the cause lies with the holders, and no site is worse than another.
        var best = round.Refusals.Best();
        if (!best.Code.IsRetriable())
            _standings.Avoid(round.Refusals.Faults.Where(fault => fault.Refusal.Code != best.Code).Concat(Silent(round.Running)));
        return best;
    }

    private SiteRound<T> NewRound<T>(Func<CancellationToken, Task<Outcome<T>>> operation, CancellationToken cancellationToken)
        where T : notnull
    {
        return new SiteRound<T>(AtAsync, new SiteRefusals(_standings!.Addresses), _time, cancellationToken);

        // The turn ends with this method: an async method's changes don't flow back to its caller.
        async Task<Outcome<T>> AtAsync(int site, CancellationToken cancellation)
        {
            _turn.Value = site;
            return await operation(cancellation).ConfigureAwait(false);
        }
    }
}
