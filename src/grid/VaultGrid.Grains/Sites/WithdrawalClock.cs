using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Sites;

/// <summary>
/// Since when one enclave's site has known of each refresh and resharing, and from whom. Used on the turns of the bridge.
/// </summary>
/// <remarks>
/// A site knows a request long before it is approved, and may ask for its settlement at any time. So its asking starts a clock for that
/// site alone, and the first opening that the enclave accepts starts the one that counts.
/// </remarks>
internal sealed class WithdrawalClock(TimeProvider time)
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
            FirstIn(_opened, plan).TakenUp ??= stays ? plan : null;
    }

    /// <summary>The plan with which a site that stays has opened this plan's request; null where none has.</summary>
    public CeremonyPlan? TakenUp(CeremonyPlan plan) => _opened.GetValueOrDefault((plan.Version, plan.Request))?.TakenUp;

    /// <summary>The time that the ceremony has had, when a site asks that it be ended.</summary>
    public TimeSpan AgeFor(OtherSite site, CeremonyPlan plan)
    {
        if (!_opened.TryGetValue((plan.Version, plan.Request), out var first))
            first = FirstIn(_asked.TryGetValue(site.Name, out var asked) ? asked : _asked[site.Name] = [], plan);
        return time.GetUtcNow() - first.At;
    }

    private Seen FirstIn(Dictionary<(Hash256 Version, Hash256 Request), Seen> seen, CeremonyPlan plan)
    {
        if (seen.TryGetValue((plan.Version, plan.Request), out var first))
            return first;
        if (seen.Count >= MostRequests)
            seen.Remove(seen.MinBy(entry => entry.Value.At).Key);
        return seen[(plan.Version, plan.Request)] = new Seen(time.GetUtcNow());
    }

    private sealed record Seen(DateTimeOffset At)
    {
        public CeremonyPlan? TakenUp { get; set; }
    }
}
