using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Sites;

/// <summary>Since when one enclave's site has known of each refresh and resharing. Used on the turns of the bridge.</summary>
/// <remarks>
/// A site knows a request long before it is approved, and may ask for a withdrawal at any time. So its asking starts a clock for that site
/// alone, and the first opening that the enclave accepts starts the one that counts.
/// </remarks>
internal sealed class WithdrawalClock(TimeProvider time)
{
    private const int MostRequests = 1024;

    private readonly Dictionary<(Hash256 Version, Hash256 Request), DateTimeOffset> _opened = [];
    private readonly Dictionary<string, Dictionary<(Hash256 Version, Hash256 Request), DateTimeOffset>> _asked = [];

    /// <summary>Notes an opening that the enclave has accepted.</summary>
    public void OnOpened(CeremonyPlan plan)
    {
        if (plan.Kind is CeremonyKind.Refresh or CeremonyKind.Reshare)
            _ = FirstIn(_opened, plan);
    }

    /// <summary>The time that the ceremony has had, when a site asks that it be ended.</summary>
    public TimeSpan AgeFor(OtherSite site, CeremonyPlan plan)
    {
        if (!_opened.TryGetValue((plan.Version, plan.Request), out var since))
            since = FirstIn(_asked.TryGetValue(site.Name, out var asked) ? asked : _asked[site.Name] = [], plan);
        return time.GetUtcNow() - since;
    }

    private DateTimeOffset FirstIn(Dictionary<(Hash256 Version, Hash256 Request), DateTimeOffset> seen, CeremonyPlan plan)
    {
        if (seen.TryGetValue((plan.Version, plan.Request), out var first))
            return first;
        if (seen.Count >= MostRequests)
            seen.Remove(seen.MinBy(entry => entry.Value).Key);
        return seen[(plan.Version, plan.Request)] = time.GetUtcNow();
    }
}
