using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Sites;

/// <summary>A ceremony at one enclave, and the time of each coordinator's last call. A site that is null is this one.</summary>
internal sealed class CarriedCeremony(CeremonyPlan plan, OtherSite? beginner, DateTimeOffset begun)
{
    private const string ThisSite = "";

    private readonly Dictionary<string, (OtherSite? Site, DateTimeOffset Last)> _coordinators = [];

    public CeremonyPlan Plan => plan;

    public Hash256 Hash { get; } = plan.Hash();

    public DateTimeOffset Begun => begun;

    /// <summary>The site against whose limit it counts.</summary>
    public OtherSite? Beginner { get; set; } = beginner;

    /// <summary>The place that its key takes in the node's cluster, where another site brings one.</summary>
    public KeyPlace? Place { get; set; }

    /// <summary>True once the enclave has opened it.</summary>
    public bool IsAccepted => _coordinators.Count > 0;

    /// <summary>Ends when the enclave has answered its first opening.</summary>
    public TaskCompletionSource Answered { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>True where it is done or closed.</summary>
    public bool IsOver { get; set; }

    public bool WasOpenedBy(OtherSite site) => _coordinators.ContainsKey(site.Name);

    public void Open(OtherSite? site, DateTimeOffset now) => _coordinators[site?.Name ?? ThisSite] = (site, now);

    public void Carry(OtherSite? site, DateTimeOffset now)
    {
        if (_coordinators.ContainsKey(site?.Name ?? ThisSite))
            Open(site, now);
    }

    public void Leave(OtherSite? site) => Carry(site, DateTimeOffset.UnixEpoch);

    public bool IsCarriedSince(DateTimeOffset time) => _coordinators.Values.Any(coordinator => coordinator.Last > time);

    /// <summary>The other sites that have carried it since then.</summary>
    public IEnumerable<OtherSite?> CarriersBesides(OtherSite? site, DateTimeOffset since) =>
        _coordinators.Values.Where(other => other.Site?.Name != site?.Name && other.Last > since).Select(other => other.Site);

    /// <summary>True for another plan that would make the same key, or replace the same version.</summary>
    public bool IsRivalOf(CeremonyPlan other) =>
        other.Id != plan.Id
        && other.Kind != CeremonyKind.Repair
        && plan.Kind != CeremonyKind.Repair
        && (plan.IsBirth ? other.Request == plan.Request : other.Key == plan.Key && other.Version == plan.Version);
}
