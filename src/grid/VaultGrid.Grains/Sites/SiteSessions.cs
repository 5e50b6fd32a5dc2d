using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Signing;
using static VaultGrid.Grains.Sites.GuardedEnclave;

namespace VaultGrid.Grains.Sites;

/// <summary>
/// The sessions that other sites have open at one enclave. Each site reaches only its own, and has only its part of the enclave's room.
/// Used on the turns of the bridge.
/// </summary>
internal sealed class SiteSessions(GuardedEnclave enclave, SiteHoldings holdings, int sites)
{
    /// <summary>The time for which an enclave keeps a prepared session.</summary>
    public static readonly TimeSpan PreparedLife = TimeSpan.FromHours(1);

    // Of an enclave's 1,024 places for sessions, a quarter stays with its own site however many others there are.
    private const int RoomForOthers = 768;

    // A new link ends every site's presignatures of its pair. An honest site makes one after a restart or a refresh.
    private const int LinksPerMinute = 4;

    // Half of what an enclave signs for audits.
    private const int AuditsPerSecond = 4;

    private static readonly TimeSpan Life = TimeSpan.FromMinutes(2);

    private readonly Dictionary<string, Dictionary<Hash256, Opened>> _open = [];
    private readonly Dictionary<Hash256, Task> _opening = [];
    private readonly List<Link> _links = [];
    private readonly List<(string Site, DateTimeOffset At)> _audits = [];

    private SiteOptions Limits => enclave.Options.Sites;

    public async Task<Outcome<ReadOnlyMemory<byte>>> OpenAsync(OtherSite site, EnclaveMessage message, CancellationToken cancellationToken)
    {
        if (!TryOpen(message.Body, OpenSessionCall.Read, out var call))
            return Malformed(message);
        var plan = call.Plan;
        if (await holdings.CheckHoldsAsync(site, plan.Key, cancellationToken) is { } refusal)
            return refusal;
        if (!IsCoordinator(site, plan.Session) && !(holdings.IsDealt(plan.Key) && SiteSessionId.CoordinatorOf(plan.Session) is null))
            return new Refusal(RefusalCode.CallerRefused, "the session's id names no cluster of the calling site");

        await AwaitOpeningAsync(plan.Session);
        var answered = new TaskCompletionSource();
        _opening.Add(plan.Session, answered.Task);
        try
        {
            return await OpenAloneAsync(site, plan, message, cancellationToken);
        }
        finally
        {
            _opening.Remove(plan.Session);
            answered.SetResult();
        }
    }

    public async Task<Outcome<ReadOnlyMemory<byte>>> ContinueAsync(
        OtherSite site,
        EnclaveMessage message,
        CancellationToken cancellationToken
    )
    {
        var (session, open) = (SubjectOf(message), OpenOf(site));
        await AwaitOpeningAsync(session);
        if (!IsCoordinator(site, session) && !open.ContainsKey(session))
            return new Refusal(RefusalCode.SessionUnknown, $"the calling site has no session {session} here");
        var outcome = await enclave.SendAsync(message, cancellationToken);
        var isClosed = (EnclaveCallKind)message.Kind == EnclaveCallKind.CloseSession && outcome.Refusal is null;
        if (isClosed || HasEnded(outcome))
            open.Remove(session);
        return outcome;
    }

    private static bool IsCoordinator(OtherSite site, Hash256 session) =>
        SiteSessionId.CoordinatorOf(session) is { } number && site.Clusters.Any(cluster => cluster.Number == number);

    private static bool HasEnded(Outcome<ReadOnlyMemory<byte>> outcome) =>
        outcome.Is(out var body, out _) && TryOpen(body, SessionAnswer.Read, out var answer) && answer.HasEnded;

    private static int Taken(Dictionary<Hash256, Opened> open, bool isPrepared) =>
        open.Values.Where(session => session.IsPrepared == isPrepared).Sum(session => session.Places);

    private static string NodeOf(SignedStatement participant) =>
        SessionKeyStatement.Parse(participant.Statement.Span, participant.Signature).Is(out var key, out _) ? key.Node.ToString() : "";

    // A refusal or a close that overtook an opening of the same id would take an open session out of its site's count.
    private async Task AwaitOpeningAsync(Hash256 session)
    {
        while (_opening.TryGetValue(session, out var opening))
            await opening;
    }

    private async Task<Outcome<ReadOnlyMemory<byte>>> OpenAloneAsync(
        OtherSite site,
        SessionPlan plan,
        EnclaveMessage message,
        CancellationToken cancellationToken
    )
    {
        var open = OpenOf(site);
        var isNew = !open.ContainsKey(plan.Session);
        var link = plan.Protocol == LinkFlow.Instance.Protocol ? LinkOf(site, plan) : null;
        var isPrepared = plan.Purpose == SessionPurpose.Presign && link is null;
        if ((CheckLink(site, link) ?? (isNew ? CountAudit(site, plan) ?? TakePlaces(site, plan, isPrepared) : null)) is { } full)
            return full;
        if (link is not null)
            _links.Add(link);
        var outcome = await enclave.SendAsync(message, cancellationToken);
        if (link is not null && outcome.Refusal is not null)
            _links.Remove(link);

        // An enclave that didn't answer may have opened it.
        if (HasEnded(outcome) || (isNew && outcome.Refusal is { Code: not RefusalCode.EnclaveDetached }))
            open.Remove(plan.Session);
        else if (isPrepared)
            CloseOldestPrepared(site);
        return outcome;
    }

    private Dictionary<Hash256, Opened> OpenOf(OtherSite site) => _open.TryGetValue(site.Name, out var open) ? open : _open[site.Name] = [];

    private Link LinkOf(OtherSite site, SessionPlan plan)
    {
        var pair = string.Join(' ', plan.Participants.Select(NodeOf).Order(StringComparer.Ordinal));
        return new Link(site.Name, plan.Key, plan.ShareVersion, pair, enclave.Time.GetUtcNow());
    }

    private Refusal? CheckLink(OtherSite site, Link? link)
    {
        if (link is null)
            return null;
        _links.RemoveAll(earlier => !link.At.IsWithin(TimeSpan.FromMinutes(1), earlier.At));
        if (_links.Count(link.Repeats) < LinksPerMinute)
            return null;
        _ = enclave.Instruments.OnLimit(site, "Links", LinksPerMinute);
        return new Refusal(RefusalCode.EnclaveBusy, $"site '{site.Name}' has linked {link.Pair} {LinksPerMinute} times in a minute");
    }

    private Refusal? CountAudit(OtherSite site, SessionPlan plan)
    {
        if (plan.Purpose != SessionPurpose.Audit)
            return null;
        var now = enclave.Time.GetUtcNow();
        _audits.RemoveAll(audit => !now.IsWithin(TimeSpan.FromSeconds(1), audit.At));
        if (_audits.Count(audit => audit.Site == site.Name) >= AuditsPerSecond)
            return new Refusal(RefusalCode.AuditRate, $"site '{site.Name}' asks for audit signatures too often; wait a second");
        _audits.Add((site.Name, now));
        return null;
    }

    // A site may always have one session, however many signers its key takes.
    private Refusal? TakePlaces(OtherSite site, SessionPlan plan, bool isPrepared)
    {
        var (open, now) = (OpenOf(site), enclave.Time.GetUtcNow());
        foreach (var (expired, _) in open.Where(entry => entry.Value.Until < now).ToList())
            open.Remove(expired);

        var (taken, most) = (Taken(open, isPrepared: false), PartOf(Limits.Sessions));
        if (!isPrepared && taken > 0 && taken + plan.Places > most)
            return enclave.Instruments.OnLimit(site, nameof(Limits.Sessions), most);
        open[plan.Session] = new Opened(isPrepared, plan.Places, now + (isPrepared ? PreparedLife : Life));
        return null;
    }

    // A refusal would keep a site out for an hour whose silo has restarted and lost its pool.
    private void CloseOldestPrepared(OtherSite site)
    {
        var (open, most) = (OpenOf(site), PartOf(Limits.PreparedSessions));
        while (Taken(open, isPrepared: true) > most)
        {
            var opened = open.Where(entry => entry.Value.IsPrepared && !_opening.ContainsKey(entry.Key)).ToList();
            if (opened.Count == 0)
                return;
            var oldest = opened.MinBy(entry => entry.Value.Until).Key;
            _ = enclave.Instruments.OnLimit(site, nameof(Limits.PreparedSessions), most);
            open.Remove(oldest);
            enclave.Port.AskAsync(new CloseSessionCall(oldest), CancellationToken.None).Ignore();
        }
    }

    private int PartOf(int limit) => Math.Clamp(limit * RoomForOthers / (sites * (Limits.Sessions + Limits.PreparedSessions)), 1, limit);

    private sealed record Opened(bool IsPrepared, int Places, DateTimeOffset Until);

    private sealed record Link(string Site, Hash256 Key, uint Version, string Pair, DateTimeOffset At)
    {
        public bool Repeats(Link other) => (Site, Key, Version, Pair) == (other.Site, other.Key, other.Version, other.Pair);
    }
}
