using System.Diagnostics;

namespace VaultGrid.Enclave;

/// <summary>
/// Key material that is the same on every node of a cluster: a <see cref="Seed"/> or a <see cref="DealtShare"/>. Only this is ever copied
/// to another node or backed up whole.
/// </summary>
/// <param name="secret">The bytes that are stored and copied; they belong to the material.</param>
internal abstract class ClusterSecret(SecretBytes secret) : KeyMaterial
{
    /// <summary>The bytes that are stored and copied.</summary>
    [DebuggerBrowsable(DebuggerBrowsableState.Never)]
    public Leased<SecretBytes> Secret { get; } = new(secret);

    /// <summary>The fingerprint of the public key and chain code, as a birth record has it.</summary>
    public abstract Hash256 Fingerprint { get; }

    /// <summary>Always 1: it is never refreshed.</summary>
    public sealed override uint Version => 1;

    /// <inheritdoc/>
    public sealed override int SecretLength { get; } = secret.Length;

    /// <summary>Opens what was stored or copied. It has to lead to the fingerprint in the birth record.</summary>
    /// <param name="evidence">The key's evidence, verified.</param>
    /// <param name="birth">Its birth record.</param>
    /// <param name="secret">The secret; it belongs to the material, and is wiped where that is refused.</param>
    /// <param name="cluster">This enclave's cluster.</param>
    public static Outcome<ClusterSecret> Open(KeyEvidence evidence, BirthRecord birth, SecretBytes secret, ClusterId cluster)
    {
        ClusterSecret? material = null;
        try
        {
            var opened = birth.Kind.Custody() switch
            {
                KeyCustody.Copied => Seed.Open(secret).Then<ClusterSecret>(seed => seed),
                KeyCustody.Dealt => DealtShare.Open(secret, evidence, cluster).Then<ClusterSecret>(share => share),
                _ => throw new InvalidOperationException($"A key of kind {birth.Kind.Name()} is never copied."),
            };
            if (!opened.Is(out material, out var refusal))
                return refusal;
            if (material.Fingerprint == birth.Fingerprint)
                return material;
            material.Destroy();
            return new Refusal(RefusalCode.InputMalformed, $"the secret of '{birth.KeyId}' isn't the one that its creation record names");
        }
        finally
        {
            if (material is null)
                secret.Dispose();
        }
    }

    /// <inheritdoc/>
    public sealed override Outcome<Done> Check(KeyEvidence evidence, ClusterId cluster)
    {
        if (!Secret.TryTake(out var lease))
            return new Refusal(RefusalCode.KeyUnknown, "the key was destroyed");
        using (lease)
            return Check(lease.Value, evidence, cluster);
    }

    /// <inheritdoc/>
    public sealed override void Export(SecretBuffer to)
    {
        if (!Secret.TryTake(out var lease))
            throw new InvalidOperationException("A key's secret is gone while the key is held.");
        using (lease)
            to.Write(lease.Value);
    }

    /// <inheritdoc/>
    public override void Destroy() => Secret.Close();

    /// <summary>Checks the stored bytes, and whatever else of the secret is in use.</summary>
    protected abstract Outcome<Done> Check(SecretBytes stored, KeyEvidence evidence, ClusterId cluster);
}
