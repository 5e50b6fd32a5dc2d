namespace VaultGrid.Client;

/// <summary>
/// Weighs the sites' refusals of one operation. None is signed, so none is believed alone while another site can be asked.
/// </summary>
internal sealed class SiteRefusals(IReadOnlyList<Uri> addresses)
{
    private readonly SortedDictionary<int, Refusal> _bySite = [];

    // In the order in which they say something about the call.
    private enum Kind
    {
        /// <summary>About the call itself: every honest site says the same.</summary>
        Verdict,

        /// <summary>About the state of the key or its holders, or an answer that didn't verify.</summary>
        Other,

        /// <summary>The site doesn't have it, or not for this caller. Another may.</summary>
        Absent,

        /// <summary>The site is away or busy, or its certificate or lists don't count.</summary>
        Unfit,
    }

    public int Sites => addresses.Count;

    public int Faulty => FaultyOf(Sites);

    /// <summary>True once more sites give the same verdict than may lie.</summary>
    public bool Agree => Of(Kind.Verdict).CountBy(each => each.Refusal.Code).Any(votes => votes.Value > Faulty);

    /// <summary>True where more sites than may lie have the thing, are fit, and refuse alike.</summary>
    public bool Contradict => Of(Kind.Verdict).Concat(Of(Kind.Other)).CountBy(each => each.Refusal.Code).Any(votes => votes.Value > Faulty);

    /// <summary>The refusals that count against their sites in any case.</summary>
    public IEnumerable<(int Site, Refusal Refusal)> Faults =>
        All.Where(each => KindOf(each.Refusal.Code) == Kind.Unfit || each.Refusal.Code == RefusalCode.GridUnverified);

    /// <summary>The refusals that count against their sites once another has served. No site has to hold every key.</summary>
    public IEnumerable<(int Site, Refusal Refusal)> Disproved => All.Where(each => KindOf(each.Refusal.Code) != Kind.Absent);

    private IEnumerable<(int Site, Refusal Refusal)> All => _bySite.Select(each => (each.Key, each.Value));

    /// <summary>How many of so many sites may be faulty: f of 3f + 1, and at least one.</summary>
    public static int FaultyOf(int sites) => Math.Max(1, (sites - 1) / 3);

    public void Add(int site, Refusal refusal) => _bySite[site] = refusal;

    /// <summary>The refusal to report. Where the sites differ, it says what each answered.</summary>
    public Refusal Best()
    {
        var (site, best) = All.GroupBy(each => each.Refusal.Code)
            .OrderBy(same => RankOf(same.Key))
            .ThenByDescending(same => same.Count())
            .First()
            .First();
        var others = All.Where(each => each.Refusal.Code != best.Code)
            .Select(each => $"; {addresses[each.Site].Authority}: {each.Refusal.Code.Name()}")
            .ToList();
        return others.Count == 0 ? best : best with { Detail = $"{best.Detail} (says {addresses[site].Authority}{string.Concat(others)})" };
    }

    private static Kind KindOf(RefusalCode code) =>
        code switch
        {
            RefusalCode.KeyUnknown
            or RefusalCode.ClusterUnknown
            or RefusalCode.RequestUnknown
            or RefusalCode.ResourceUnknown
            or RefusalCode.CallerRefused => Kind.Absent,
            RefusalCode.CallerUnauthenticated
            or RefusalCode.CertificateMalformed
            or RefusalCode.CertificateUntrusted
            or RefusalCode.CertificateRole
            or RefusalCode.CertificateExpired
            or RefusalCode.CertificateRevoked
            or RefusalCode.CertificateWeak
            or RefusalCode.CertificateKey
            or RefusalCode.RevocationsMissing
            or RefusalCode.RevocationsOverdue => Kind.Unfit,
            _ when code.IsRetriable() => Kind.Unfit,
            _ => code.IsFinal() || code.Cause() == RefusalCause.Limit ? Kind.Verdict : Kind.Other,
        };

    // That others lack a key proves nothing while the home site is away: it may be the only one that has it.
    private int RankOf(RefusalCode code)
    {
        var home = _bySite.GetValueOrDefault(GridSites.Home)?.Code;
        return KindOf(code) switch
        {
            Kind.Verdict or Kind.Other when IsOutvoted(code) => (int)Kind.Unfit + 1,
            Kind.Absent when home is { } own && KindOf(own) == Kind.Unfit => (int)Kind.Unfit + 1,
            Kind.Absent when Of(Kind.Absent).Count() < Of(Kind.Unfit).Count() => (int)Kind.Unfit + 1,
            var kind => (int)kind,
        };
    }

    // Else a liar would end a call that the others say may be repeated.
    private bool IsOutvoted(RefusalCode code) =>
        All.Count(each => each.Refusal.Code == code) <= Faulty
        && All.Count(each => each.Refusal.Code != code && KindOf(each.Refusal.Code) != Kind.Absent) > Faulty;

    private IEnumerable<(int Site, Refusal Refusal)> Of(Kind kind) => All.Where(each => KindOf(each.Refusal.Code) == kind);
}
