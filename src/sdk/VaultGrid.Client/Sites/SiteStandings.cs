namespace VaultGrid.Client;

/// <summary>Decides in which order sites are asked: as they were given, but those that failed of late come last.</summary>
internal sealed class SiteStandings
{
    private static readonly TimeSpan FirstPenalty = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan LongestPenalty = TimeSpan.FromMinutes(5);

    private readonly Lock _gate = new();
    private readonly VaultGridClientOptions _options;
    private readonly TimeProvider _time;
    private readonly LearnedFolder? _folder;
    private readonly SiteStanding[] _sites;
    private readonly DateTimeOffset[] _onTrialUntil;

    public SiteStandings(VaultGridClientOptions options, TimeProvider time)
    {
        (_options, _time, _folder) = (options, time, LearnedFolder.At(options.LearnedDirectory));
        Addresses = options.Addresses;
        _sites = [.. Addresses.Select(address => _folder?.StandingOf(address) ?? new SiteStanding(address, 0, null, null))];
        _onTrialUntil = new DateTimeOffset[Count];
    }

    public IReadOnlyList<Uri> Addresses { get; }

    public int Count => Addresses.Count;

    public IReadOnlyList<SiteStanding> All
    {
        get
        {
            lock (_gate)
                return [.. _sites];
        }
    }

    public IReadOnlyList<int> InOrder()
    {
        var now = _time.GetUtcNow();
        lock (_gate)
        {
            List<int> order = [.. Enumerable.Range(0, Count).OrderBy(site => IsAvoided(site) ? _sites[site].Failures : 0)];

            // One call finds out whether a site is back. The others don't wait with it.
            if (_sites[order[0]].Failures > 0)
                _onTrialUntil[order[0]] = now + (_options.SiteTimeout * 2);
            return order;
        }

        bool IsAvoided(int site) => IsAhead(_sites[site].AvoidedUntil, now) || IsAhead(_onTrialUntil[site], now);
    }

    public void Served(int site)
    {
        SiteStanding standing;
        lock (_gate)
        {
            if (_sites[site].Failures == 0)
                return;
            standing = _sites[site] = new SiteStanding(Addresses[site], 0, null, null);
        }

        _folder?.Keep(standing);
        _options.OnNotice?.Invoke(new ClientNotice(ClientNoticeKind.SiteServes, $"the site {standing.Address.Authority} serves again"));
    }

    public void Avoid(IEnumerable<(int Site, Refusal Refusal)> failures)
    {
        foreach (var (site, refusal) in failures)
        {
            if (Penalise(site, refusal) is not { } standing)
                continue;
            _folder?.Keep(standing);
            var text = $"the site {standing.Address.Authority} is asked last for now: {refusal}";
            _options.OnNotice?.Invoke(new ClientNotice(ClientNoticeKind.SiteAvoided, text));
        }
    }

    // A clock that was set back must not keep a site out for long.
    private static bool IsAhead(DateTimeOffset? end, DateTimeOffset now) => end > now && end <= now + LongestPenalty;

    // Calls that fail together count once.
    private SiteStanding? Penalise(int site, Refusal refusal)
    {
        var now = _time.GetUtcNow();
        lock (_gate)
        {
            var before = _sites[site];
            if (IsAhead(before.AvoidedUntil, now))
                return null;
            var seconds = Math.Min(FirstPenalty.TotalSeconds * Math.Pow(2, before.Failures), LongestPenalty.TotalSeconds);
            return _sites[site] = new SiteStanding(before.Address, before.Failures + 1, now.AddSeconds(seconds), refusal.Code.Name());
        }
    }
}
