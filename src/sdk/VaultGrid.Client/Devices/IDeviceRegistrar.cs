namespace VaultGrid.Client;

/// <summary>The key manager of DPK, as those see it who register devices (docs/more/dpk.md).</summary>
public interface IDeviceRegistrar
{
    /// <summary>A device's token, or what has to be done first. Asking again is harmless, and is how one goes on.</summary>
    Task<Outcome<DeviceRegistrationStatus>> RegisterDeviceAsync(DeviceRegistration registration, CancellationToken cancellationToken);
}
