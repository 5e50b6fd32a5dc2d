using VaultGrid.Model.Certificates;

namespace VaultGrid.Client.Grains;

/// <summary>One call, as checks and rules see it.</summary>
/// <param name="Guard">The guard that admitted it.</param>
/// <param name="Caller">The verified caller.</param>
/// <param name="Access">The caller's rights at this moment.</param>
/// <param name="Grid">The grid without any check.</param>
/// <param name="Devices">The key manager of DPK, where there is one.</param>
/// <param name="Cancellation">Cancels the call.</param>
internal sealed record GuardedCall(
    Guard Guard,
    CertificateIdentity Caller,
    Access Access,
    GrainVaultGrid Grid,
    IDeviceRegistrar? Devices,
    CancellationToken Cancellation
)
{
    public CallerRights Rights => Access.Rights;
}
