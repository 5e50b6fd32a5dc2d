using VaultGrid.Model.Certificates;

namespace VaultGrid.Client.Grains;

/// <summary>Gives callers from outside the grid as far as its rights let them (docs/rights.md). One for a process.</summary>
/// <param name="grains">The grain engine.</param>
/// <param name="time">Measures how old copies are.</param>
public sealed class RightsGate(IGrainFactory grains, TimeProvider time)
{
    private readonly RightsView _rights = new(grains, time);
    private readonly KeyRegister _keys = new(grains, time);

    /// <summary>The key manager of DPK, where there is one.</summary>
    public IDeviceRegistrar? Devices { get; init; }

    /// <summary>The grid for a caller whose certificate was verified.</summary>
    /// <param name="caller">Who calls.</param>
    /// <param name="relay">The relay that says so; null where the caller is connected here.</param>
    /// <param name="hops">How many relays the call has passed.</param>
    /// <param name="name">What the request history calls the two.</param>
    public IVaultGrid For(CertificateIdentity caller, CertificateIdentity? relay, int hops, string name) =>
        new VaultGridClient(new Guard(grains, _rights, _keys, Devices, caller, relay, hops, name));
}
