namespace VaultGrid.Client.Device;

/// <summary>Offers a user's keys on isolated nodes as <see cref="IKey"/> handles.</summary>
public static class IsolatedKeyDirectory
{
    /// <summary>The keys on the nodes that the device has pinned. The device has to outlive their handles.</summary>
    /// <remarks>
    /// <see cref="Authorisation.OwnCall"/> approves in this device's name, as <see cref="UserDevice.Approve"/> does: show the user the
    /// input first. <see cref="Authorisation.Approvals"/> approves nothing.
    /// </remarks>
    public static KeyDirectory Keys(this UserDevice device) => new(null, new IsolatedKeySource(device));
}
