namespace VaultGrid.Dpk;

/// <summary>A way to read the registry.</summary>
internal interface IRegistryReader
{
    Task<Outcome<RegistryEntry>> EntryAsync(DeviceId id, CancellationToken cancellationToken);

    /// <summary>x and y of the key manager's key; zeros where none is stored.</summary>
    Task<Outcome<byte[]>> ManagerKeyAsync(CancellationToken cancellationToken);
}
