namespace VaultGrid.Dpk;

/// <summary>How an identity stands; the numbers are the contract's.</summary>
public enum Standing
{
    /// <summary>Never approved.</summary>
    Unknown,

    /// <summary>It has a key.</summary>
    Listed,

    /// <summary>A gateway speaks for it.</summary>
    Delegated,

    /// <summary>Its holder or the owner ended it, or revoked its gateway.</summary>
    Revoked,
}

/// <summary>What the registry says of an identity.</summary>
/// <param name="Id">The identity.</param>
/// <param name="Standing">How it stands.</param>
/// <param name="Wallet">Who may rotate and revoke it.</param>
/// <param name="Version">How often it has changed.</param>
/// <param name="Key">Of a listed device.</param>
/// <param name="Gateway">Of a delegated device, or one that was revoked with its gateway: the hash of that gateway's identity.</param>
public sealed record RegistryEntry(
    DeviceId Id,
    Standing Standing,
    EthereumAddress Wallet,
    ulong Version,
    DevicePublicKey? Key,
    Hash256? Gateway
)
{
    /// <summary>True while nobody else can register the identity.</summary>
    public bool IsTaken => Standing is Standing.Listed or Standing.Delegated;

    /// <summary>The key, or why there is none.</summary>
    public Outcome<DevicePublicKey> ListedKey() =>
        Key is not null
            ? Key
            : Standing switch
            {
                Standing.Revoked => new Refusal(
                    RefusalCode.DpkRevoked,
                    Gateway is null ? $"{Id} was revoked" : $"{Id} was revoked with its gateway"
                ),
                Standing.Delegated => new Refusal(RefusalCode.DpkUnknown, $"{Id} has no key of its own: a gateway speaks for it"),
                Standing.Listed => new Refusal(RefusalCode.DpkUnknown, $"what {Id} has stored is no P-256 key"),
                _ => new Refusal(RefusalCode.DpkUnknown, $"{Id} is not in the registry"),
            };

    /// <summary>
    /// Whether this gateway may speak for a device. Whoever registers a revoked gateway's name has another wallet, and inherits nothing.
    /// </summary>
    public bool SpeaksFor(RegistryEntry device) =>
        Standing == Standing.Listed && device.Standing == Standing.Delegated && device.Gateway == Id.Hash && device.Wallet == Wallet;

    internal static RegistryEntry Of(DeviceId id, Standing standing, EthereumAddress wallet, ulong version, ReadOnlySpan<byte> words) =>
        new(
            id,
            standing,
            wallet,
            version,
            standing == Standing.Listed && DevicePublicKey.Parse(words).Is(out var key, out _) ? key : null,
            standing != Standing.Listed && words.Length == DevicePublicKey.Length && words.ContainsAnyExcept((byte)0)
                ? new Hash256(words[..Hash256.Length])
                : null
        );
}
