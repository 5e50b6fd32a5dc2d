using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Wire;

namespace VaultGrid.Grains.Sites;

/// <summary>The refreshes and resharings that one enclave's site has seen, and since when. Used on the turns of the bridge.</summary>
/// <remarks>
/// A site knows a request long before it is approved, and may ask for its settlement at any time. So its asking starts a clock for that
/// site and those approvals alone, and the first opening that the enclave accepts starts the one that counts.
/// </remarks>
internal sealed class SeenRequests(TimeProvider time)
{
    private const int MostRequests = 1024;

    private readonly Dictionary<(Hash256 Version, Hash256 Request), Seen> _opened = [];
    private readonly Dictionary<string, Dictionary<(Hash256 Version, Hash256 Request), Seen>> _asked = [];

    /// <summary>Notes an opening that the enclave has accepted.</summary>
    /// <param name="plan">The plan.</param>
    /// <param name="stays">True where the site that opened it holds a share afterwards.</param>
    public void OnOpened(CeremonyPlan plan, bool stays)
    {
        if (plan.Kind is CeremonyKind.Refresh or CeremonyKind.Reshare)
            FirstIn(_opened, plan.Request, plan).IsTakenUp |= stays;
    }

    /// <summary>The first plan of this plan's request that the enclave has accepted; null for none.</summary>
    public CeremonyPlan? Accepted(CeremonyPlan plan) => _opened.GetValueOrDefault((plan.Version, plan.Request))?.Plan;

    /// <summary>The accepted plans for a version that a site which stays has opened.</summary>
    public IEnumerable<CeremonyPlan> TakenUp(Hash256 version) =>
        _opened.Values.Where(seen => seen.IsTakenUp && seen.Plan.Version == version).Select(seen => seen.Plan);

    /// <summary>The time that the ceremony has had, when a site asks that it be ended.</summary>
    public TimeSpan AgeFor(OtherSite site, CeremonyPlan plan, IReadOnlyList<Approval> approvals)
    {
        if (!_opened.TryGetValue((plan.Version, plan.Request), out var first))
        {
            var shown = new WireWriter().Hash(plan.Request).List(approvals, (to, approval) => to.Bytes(approval.Signature.Span));
            var asked = _asked.TryGetValue(site.Name, out var known) ? known : _asked[site.Name] = [];
            first = FirstIn(asked, Hash256.Sha256(shown.Written), plan);
        }

        return time.GetUtcNow() - first.At;
    }

    private Seen FirstIn(Dictionary<(Hash256 Version, Hash256 Request), Seen> seen, Hash256 request, CeremonyPlan plan)
    {
        if (seen.TryGetValue((plan.Version, request), out var first))
            return first;
        if (seen.Count >= MostRequests)
            seen.Remove(seen.MinBy(entry => entry.Value.At).Key);
        return seen[(plan.Version, request)] = new Seen(plan, time.GetUtcNow());
    }

    private sealed record Seen(CeremonyPlan Plan, DateTimeOffset At)
    {
        public bool IsTakenUp { get; set; }
    }
}
