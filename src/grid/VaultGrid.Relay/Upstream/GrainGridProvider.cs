using VaultGrid.Client.Grains;

namespace VaultGrid.Relay;

/// <summary>The grains themselves, as far as each caller's rights go: in a silo, or in a relay that is their client.</summary>
public sealed class GrainGridProvider(IGrainFactory grains, TimeProvider time, IDeviceRegistrar? devices = null) : IVaultGridProvider
{
    private readonly RightsGate _gate = new(grains, time) { Devices = devices };

    /// <inheritdoc/>
    public IVaultGrid For(Caller caller) => _gate.For(caller.Identity, caller.Relay, caller.Hops, caller.ToString());
}
