using System.Collections.Concurrent;
using VaultGrid.Model.Tee;

namespace VaultGrid.Client;

/// <summary>Holds members to the client's own demand before their word is believed. Safe from any thread.</summary>
internal sealed class AttestedMembers(IVaultGrid grid, TimeProvider time)
{
    // A TEE may take seconds to make evidence.
    private static readonly TimeSpan Life = TimeSpan.FromMinutes(10);

    private readonly ConcurrentDictionary<Hash256, (TeeDemand Demand, DateTimeOffset Until)> _met = new();

    /// <summary>Null if the device meets the demand of the pins, or did a moment ago.</summary>
    public async Task<Refusal?> CheckAsync(NodeId node, Hash256 device, PinSet pins, CancellationToken cancellationToken)
    {
        var (demand, now) = (PinSet.DemandOf(pins.Tee), time.GetUtcNow());
        if (demand.IsEmpty || (_met.TryGetValue(device, out var known) && known.Demand.Equals(demand) && now < known.Until))
            return null;
        var said = await NodeAttestation.AskAsync(grid, node, device, cancellationToken).ConfigureAwait(false);
        if (said.Then(attestation => demand.Check(attestation, null, now, PinSet.OwnDemand)).Refusal is { } refusal)
            return refusal.Code == RefusalCode.NodeUnattested ? Unverified.Because(refusal.Detail) : refusal;
        _met[device] = (demand, now + Life);
        return null;
    }
}
