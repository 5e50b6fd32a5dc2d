namespace VaultGrid.Enclave;

/// <summary>
/// The adapter inside a trusted execution environment. The processor keeps this process's memory from the host, so the D key is made here
/// and lies in the sealed store, as in software.
/// </summary>
internal sealed class TeeAdapter : IVaultAdapter
{
    private readonly TeeDevice _device;
    private readonly TeeSecret _secret;
    private readonly SoftwareAdapter _keys;

    private TeeAdapter(TeeDevice device, OwnReport self, bool isEphemeral)
    {
        (_device, Self, _secret) = (device, self, new TeeSecret(device, self, isEphemeral));
        _keys = new SoftwareAdapter(_secret);
    }

    /// <inheritdoc/>
    public string Kind => "tee";

    /// <summary>What the hardware said of this program when the adapter was opened.</summary>
    public OwnReport Self { get; }

    /// <inheritdoc/>
    public ulong? SealedTcb => _secret.SealedTcb;

    /// <summary>Finds the machine's TEE and tries both of its calls; <c>store.sealed</c> with what to do where that fails.</summary>
    /// <param name="places">Where to look.</param>
    /// <param name="isEphemeral">True for a store whose key ends with this process.</param>
    public static Outcome<TeeAdapter> Open(TeePlaces places, bool isEphemeral)
    {
        TeeAdapter? adapter = null;
        try
        {
            var device = TeeDevice.Find(places);
            adapter = new TeeAdapter(device, device.Probe(), isEphemeral);
            adapter._secret.Check();
            return adapter;
        }
        catch (AdapterException failed)
        {
            adapter?.Dispose();
            return new Refusal(RefusalCode.StoreSealed, failed.Message);
        }
    }

    /// <inheritdoc/>
    public byte[] NewParameters() => _keys.NewParameters();

    /// <inheritdoc/>
    public Outcome<SecretBytes> SealingKey(ReadOnlySpan<byte> parameters) => _keys.SealingKey(parameters);

    /// <inheritdoc/>
    public SecretBytes CreateDeviceKey(DeviceKeyAlgorithm algorithm) => _keys.CreateDeviceKey(algorithm);

    /// <inheritdoc/>
    public Outcome<IDeviceKey> OpenDeviceKey(DeviceKeyAlgorithm algorithm, SecretBytes handle) => _keys.OpenDeviceKey(algorithm, handle);

    /// <inheritdoc/>
    public HardwareEvidence? Evidence(Hash256 data) => _device.Evidence(data);

    /// <inheritdoc/>
    public void DestroyDeviceKey(DeviceKeyAlgorithm algorithm, SecretBytes handle) => _keys.DestroyDeviceKey(algorithm, handle);

    /// <inheritdoc/>
    public void Dispose()
    {
        _keys.Dispose();
        _secret.Dispose();
    }
}
