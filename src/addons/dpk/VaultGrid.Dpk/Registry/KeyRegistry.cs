using VaultGrid.Model.Certificates;

namespace VaultGrid.Dpk;

/// <summary>Looks devices up on the chain, and remembers their entries for a while. Thread-safe.</summary>
public sealed class KeyRegistry : IDisposable
{
    private const int CacheLimit = 20_000;

    // After this long without the newer version, a reorganisation has undone it.
    private static readonly TimeSpan LongestLag = TimeSpan.FromMinutes(10);

    private readonly RecentlyUsed<DeviceId, (RegistryEntry Entry, long Asked)> _cache = new(CacheLimit);
    private readonly IRegistryReader _reader;
    private readonly TimeProvider _time;

    /// <exception cref="ArgumentException"><see cref="DpkNetwork.Checked"/> refuses the network.</exception>
    public KeyRegistry(DpkNetwork network, TimeProvider? time = null)
    {
        if (network.Checked().Refusal is { } fault)
            throw new ArgumentException(fault.Detail, nameof(network));
        (Network, Chain, _time) = (network, new EvmChain(network.ToChainSettings()), time ?? TimeProvider.System);
        Getters = new FullReader(Chain, network);
        _reader = network.Reading == RegistryReading.Light ? new LightReader(Chain, network, _time) : Getters;
    }

    /// <summary>Which registry this is.</summary>
    public DpkNetwork Network { get; }

    /// <summary>Its chain.</summary>
    public EvmChain Chain { get; }

    /// <summary>The calls that change it.</summary>
    public RegistryContract Contract => new(Network.Contract);

    internal FullReader Getters { get; }

    /// <summary>A device's key; <c>dpk.unknown</c> or <c>dpk.revoked</c> where it has none.</summary>
    public async Task<Outcome<DevicePublicKey>> LookupAsync(DeviceId id, CancellationToken cancellationToken = default) =>
        (await EntryAsync(id, cancellationToken)).Then(entry => entry.ListedKey());

    /// <summary>An entry that is at most <see cref="DpkNetwork.CacheSeconds"/> old.</summary>
    public async Task<Outcome<RegistryEntry>> EntryAsync(DeviceId id, CancellationToken cancellationToken = default) =>
        _cache.TryFind(id, out var kept) && kept.Entry.IsTaken && _time.GetElapsedTime(kept.Asked).TotalSeconds < Network.CacheSeconds
            ? kept.Entry
            : await RefreshAsync(id, cancellationToken);

    /// <summary>An entry as the chain has it now. A lagging node or a late answer doesn't bring back a key that was seen to end.</summary>
    public async Task<Outcome<RegistryEntry>> RefreshAsync(DeviceId id, CancellationToken cancellationToken = default)
    {
        var asked = _time.GetTimestamp();
        if (!(await _reader.EntryAsync(id, cancellationToken)).Is(out var entry, out var refusal))
            return refusal;

        // Absence is not kept: a new device is found at once, and made-up names displace nothing.
        if (entry.Standing == Standing.Unknown)
            return entry;
        return _cache
            .AddOrUpdate(id, (entry, asked), kept =>
                kept.Entry.Version > entry.Version && _time.GetElapsedTime(kept.Asked) < LongestLag ? kept : (entry, asked)
            )
            .Entry;
    }

    /// <summary>The contract's owner, on the nodes' word.</summary>
    public Task<Outcome<EthereumAddress>> OwnerAsync(CancellationToken cancellationToken = default) =>
        Getters.OwnerAsync(cancellationToken);

    /// <summary>
    /// Checks a certificate against the CAs and against the chain, so that neither a rogue CA nor a rogue key manager is enough.
    /// </summary>
    /// <param name="certificate">What the device showed.</param>
    /// <param name="trusted">One's CAs.</param>
    /// <param name="id">Who it should be; null for <see cref="DeviceId.OfHolder"/>.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    public async Task<CertificateVerdict> VerifyAsync(
        RoleCertificate certificate,
        TrustedAuthorities trusted,
        DeviceId? id = null,
        CancellationToken cancellationToken = default
    )
    {
        id ??= DeviceId.OfHolder(certificate.Identity, trusted.Root);
        var certified = new Hash256(certificate.Key.SpkiHash.Span);
        return new CertificateVerdict(
            id,
            ChainVerifier.Verify(certificate, certificate.Role, trusted, _time.GetUtcNow()).Refusal,
            (await ListedAsync(id, key => key.Certified == certified, cancellationToken)).Refusal
        );
    }

    /// <inheritdoc/>
    public void Dispose() => Chain.Dispose();

    /// <summary>The entry of a device whose key has to fit. One that doesn't may have been rotated since it was cached.</summary>
    internal async Task<Outcome<RegistryEntry>> ListedAsync(
        DeviceId id,
        Func<DevicePublicKey, bool> fits,
        CancellationToken cancellationToken
    )
    {
        var listed = (await EntryAsync(id, cancellationToken)).Then(Fitting);
        return listed.Refusal?.Code == RefusalCode.DpkReplaced ? (await RefreshAsync(id, cancellationToken)).Then(Fitting) : listed;

        Outcome<RegistryEntry> Fitting(RegistryEntry entry) =>
            entry
                .ListedKey()
                .Then<RegistryEntry>(key =>
                    fits(key) ? entry : new Refusal(RefusalCode.DpkReplaced, $"the registry lists another key for {id}")
                );
    }

    internal async Task<Outcome<P256PublicKey>> ManagerKeyAsync(CancellationToken cancellationToken) =>
        (await _reader.ManagerKeyAsync(cancellationToken)).Then<P256PublicKey>(words =>
            DevicePublicKey.PointOf(words).Is(out var key, out _)
                ? key
                : new Refusal(RefusalCode.DpkUnreachable, "no key manager has stored its key in the registry yet")
        );
}
