namespace VaultGrid.Enclave;

/// <summary>
/// What this enclave has of a key's secret: a <see cref="Seed"/>, a <see cref="DealtShare"/> or a <see cref="Share"/>, one for each
/// <see cref="KeyCustody"/> that the vault holds. It owns the secret, in locked memory, for all snapshots of the state that have the key.
/// </summary>
internal abstract class KeyMaterial
{
    /// <summary>The version that sessions name.</summary>
    public abstract uint Version { get; }

    /// <summary>False for a shared key that was deleted, or left to other holders: this enclave only remembers it.</summary>
    public virtual bool IsHeld => true;

    /// <summary>The clusters that hold the key; null where it is one.</summary>
    public abstract ClusterSet? Clusters { get; }

    /// <summary>How many bytes <see cref="Export"/> writes; 0 where there is no secret. A length is not secret.</summary>
    public abstract int SecretLength { get; }

    /// <summary>The extended public key at a path. Only a seed has hardened children.</summary>
    public abstract Outcome<ExtendedPublicKey> PublicKeyAt(DerivationPath path);

    /// <summary>The public key at a path as its verifiers have it, also where it has no extended form.</summary>
    public virtual Outcome<byte[]> SignerAt(DerivationPath path) =>
        PublicKeyAt(path).Then<byte[]>(key => key.PublicKey.Compressed.ToArray());

    /// <summary>Checks the secret against the key's public side, to find memory that has decayed.</summary>
    /// <returns><c>key.unknown</c> where it was just destroyed; any other refusal says what is broken.</returns>
    public abstract Outcome<Done> Check(KeyEvidence evidence, ClusterId cluster);

    /// <summary>Appends the secret as the sealed store has it. Only where there is one, and it is not destroyed.</summary>
    public abstract void Export(SecretBuffer to);

    /// <summary>True where destroying one would destroy the other.</summary>
    public virtual bool HasSameSecret(KeyMaterial other) => ReferenceEquals(this, other);

    /// <summary>Allows no new use, and wipes the secret when the last has ended. Repeating it does nothing.</summary>
    public abstract void Destroy();

    /// <summary>The type's name only.</summary>
    public sealed override string ToString() => $"{GetType().Name}(redacted)";
}
