namespace VaultGrid.Enclave;

/// <summary>The host's part in naming a device. It doesn't pass through the silo, which could change or drop it.</summary>
/// <param name="IsRequired">True if only a record that names the device key makes this enclave a member.</param>
/// <param name="Show">Shows the device key on the host: at provisioning, and at each later start.</param>
internal sealed record DeviceNaming(bool IsRequired, Action<DeviceIdentity> Show)
{
    /// <summary>Requires and shows nothing.</summary>
    public static DeviceNaming None { get; } = new(IsRequired: false, _ => { });

    /// <summary>Shows the device key on standard error.</summary>
    public static DeviceNaming OnStandardError(bool isRequired) =>
        new(isRequired, device => Notices.Say($"node {device.Node} has the device key {device.KeyHash}"));
}
