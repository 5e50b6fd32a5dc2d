using System.Collections.Concurrent;
using VaultGrid.Client.Operations;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Client;

/// <summary>
/// Keeps a client's revocation lists, CAs and certificate current. Calls drive it, not a timer: it needs no host, and a client that slept
/// catches up before it says anything. Safe from any thread.
/// </summary>
internal sealed class ClientUpkeep
{
    // A program that runs for a second must not ask for lists each time.
    private static readonly TimeSpan FreshAtStart = TimeSpan.FromHours(1);

    // Files that were just read may be pipes, which can't be read again.
    private static readonly TimeSpan JustRead = TimeSpan.FromMinutes(1);

    private readonly Lock _gate = new();
    private readonly VaultGridClientOptions _options;
    private readonly TlsIdentity _identity;
    private readonly KnownAuthorities _authorities;
    private readonly TimeProvider _time;
    private readonly IReadOnlyList<IOperationTransport> _sites;
    private readonly LearnedFolder? _folder;
    private readonly DateTimeOffset _started;
    private readonly Task<bool>[] _fetches;
    private readonly ConcurrentDictionary<string, string> _told = new();
    private Task _files = Task.CompletedTask;
    private Task _heard = Task.CompletedTask;
    private DateTimeOffset _refreshed;

    /// <param name="options">The client's options.</param>
    /// <param name="identity">The client.</param>
    /// <param name="authorities">What is kept current.</param>
    /// <param name="sites">A way to each address on which overdue lists are tolerated.</param>
    /// <param name="time">The clock.</param>
    public ClientUpkeep(
        VaultGridClientOptions options,
        TlsIdentity identity,
        KnownAuthorities authorities,
        IReadOnlyList<IOperationTransport> sites,
        TimeProvider time
    )
    {
        (_options, _identity, _authorities, _sites, _time) = (options, identity, authorities, sites, time);
        (_folder, _started) = (LearnedFolder.At(options.LearnedDirectory), time.GetUtcNow());
        _fetches = [.. sites.Select(_ => Task.FromResult(false))];

        // The dates of learned lists don't count: any site can write a list of its own Cluster CA.
        var isFresh = IsWithin(FreshAtStart, authorities.Current.HighestSignedTime);
        if (_folder?.Teach(authorities, _started) is true)
            isFresh |= IsWithin(FreshAtStart, _folder.LastAsked(authorities.Current, options.Addresses));
        _refreshed = isFresh ? _started : DateTimeOffset.MinValue;
        TellOfEnding();
    }

    /// <summary>True for a refusal of a relay's certificate that newer lists or CAs may lift.</summary>
    public static bool MayLift(Refusal handshake) =>
        handshake.Code is RefusalCode.RevocationsOverdue or RefusalCode.RevocationsMissing or RefusalCode.CertificateUntrusted;

    /// <summary>Refreshes if that is due. A call waits for the lists, which may revoke the relay that it was to go to.</summary>
    public async ValueTask BeforeCallAsync(int site, CancellationToken cancellationToken)
    {
        Task fetch;
        lock (_gate)
        {
            if (!IsWithin(_options.RefreshEvery, _refreshed))
                StartNeedsLock(isAsked: false);
            fetch = Task.WhenAll(_fetches[site], _heard);
        }

        // A relay that holds its lists back gains nothing by being slow about it.
        if (!fetch.IsCompleted)
            await fetch.WaitAsync(_options.ConnectTimeout, _time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>Refreshes because a site's certificate was refused, and waits for that site's lists.</summary>
    public Task AfterRefusalAsync(int site, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            StartNeedsLock(isAsked: false);
            return _fetches[site].WaitAsync(cancellationToken);
        }
    }

    /// <summary>Refreshes now, and waits for all sites.</summary>
    public Task RefreshAsync(CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            StartNeedsLock(isAsked: true);
            return Task.WhenAll([.. _fetches, _files, _heard]).WaitAsync(cancellationToken);
        }
    }

    private bool IsWithin(TimeSpan span, DateTimeOffset? moment) => (_time.GetUtcNow() - moment)?.Duration() < span;

    private void StartNeedsLock(bool isAsked)
    {
        _refreshed = _time.GetUtcNow();
        var areJustRead = !isAsked && IsWithin(JustRead, _started) && IsWithin(_options.RefreshEvery, _started);
        if (_files.IsCompleted && !areJustRead)
            _files = Task.Run(TakeFiles);
        var files = _files;
        foreach (var site in Enumerable.Range(0, _fetches.Length).Where(site => _fetches[site].IsCompleted))
            _fetches[site] = Task.Run(() => FetchAsync(site, files));

        // Silent sites must not use up the time that a call has at its own.
        var limit = TimeSpan.FromTicks(Math.Min(_options.SiteTimeout.Ticks / 2, _options.ConnectTimeout.Ticks));
        var (fetches, asked) = (_fetches.ToArray(), _refreshed);
        _heard = HearWithinLimitAsync();

        async Task HearWithinLimitAsync() =>
            await Task.Run(() => HearEnoughAsync(fetches, asked))
                .WaitAsync(limit, _time)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    // A revoked relay answers first if it can, and a short run would end before any other site has. So the refresh counts only once more
    // sites have given their lists than may hold them back, or all have ended.
    private async Task HearEnoughAsync(Task<bool>[] fetches, DateTimeOffset asked)
    {
        var taken = 0;
        await foreach (var fetch in Task.WhenEach(fetches).ConfigureAwait(false))
        {
            if (fetch.IsCompletedSuccessfully && await fetch.ConfigureAwait(false) && ++taken > SiteRefusals.FaultyOf(fetches.Length))
                break;
        }

        if (taken > 0 && KeepLists(asked))
            _folder?.KeepAsked(_authorities.Current, _options.Addresses, asked);
    }

    // Files come first: a relay under a later Root can't be reached without it, and none answers an expired certificate.
    private void TakeFiles()
    {
        var roots = _authorities.Current.Roots.Length;
        Tell("bundle", ClientNoticeKind.FileUnfit, "the CA bundle in the file is not taken", _authorities.TakeFile(_time.GetUtcNow()));
        if (_authorities.Current.Roots.Length > roots)
            Tell("root", new ClientNotice(ClientNoticeKind.FileTaken, $"trusting the new Root in {_authorities.File}"));

        var before = _identity.Certificate;
        Tell("certificate", ClientNoticeKind.FileUnfit, "the certificate in the files is not taken", _identity.TakeRenewal());
        if (_identity.Certificate is var renewed && !renewed.Equals(before))
            Tell("renewal", new ClientNotice(ClientNoticeKind.FileTaken, $"took the renewed certificate, valid to {renewed.NotAfter:u}"));
        TellOfEnding();
    }

    private async Task<bool> FetchAsync(int site, Task files)
    {
        await files.ConfigureAwait(false);
        var published = await _sites[site].SendAsync(AuthorityOperations.GetAuthorities, default, default).ConfigureAwait(false);
        var now = _time.GetUtcNow();
        var before = _authorities.Current;
        var refusal = published.Then(file => AuthorityBundle.ParsePem(file.Pem)).Then(bundle => _authorities.Take(bundle, now)).Refusal;
        if (_authorities.Current != before)
            _ = KeepLists(now);

        var address = _options.Addresses[site].Authority;
        Tell(address, ClientNoticeKind.ListsNotRefreshed, $"the revocation lists of {address} are not taken", refusal);
        return refusal is null;
    }

    private bool KeepLists(DateTimeOffset now)
    {
        var isKept = _folder?.Keep(_authorities, now);
        if (isKept is false)
        {
            var text = $"{_options.LearnedDirectory} can't be written, so the next run forgets the revocations that this one has learned";
            Tell("learned", new ClientNotice(ClientNoticeKind.ListsNotKept, text));
        }

        return isKept is true;
    }

    private void TellOfEnding()
    {
        var now = _time.GetUtcNow();
        if (ClientNotice.OfEnding(_identity.Certificate, now) is { } notice)
            Tell("ending", notice, $"{now:yyyy-MM-dd}");
    }

    private void Tell(string subject, ClientNoticeKind kind, string what, Refusal? refusal)
    {
        if (refusal is null)
            _told.TryRemove(subject, out _);
        else
            Tell(subject, new ClientNotice(kind, $"{what}: {refusal.Detail}"));
    }

    // Each thing once, not at every refresh.
    private void Tell(string subject, ClientNotice notice, string occasion = "")
    {
        if (_told.GetValueOrDefault(subject) == notice.Text + occasion)
            return;
        _told[subject] = notice.Text + occasion;
        _options.OnNotice?.Invoke(notice);
    }
}
