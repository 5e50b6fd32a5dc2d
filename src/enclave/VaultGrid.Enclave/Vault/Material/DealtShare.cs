using System.Diagnostics;
using System.Security.Cryptography;
using VaultGrid.Protocols.Sessions;
using VaultGrid.Protocols.ThresholdEcdsa;

namespace VaultGrid.Enclave;

/// <summary>
/// This cluster's share of a dealt key, checked against the manifest whenever it is opened (import, copy, start). Stored and copied as
/// <c>length (4) ‖ manifest ‖ length (4) ‖ T ‖ P</c>; a dealer wraps what follows the manifest.
/// </summary>
[DebuggerDisplay("DealtShare(redacted)")]
internal sealed class DealtShare : ClusterSecret
{
    private const int NoiseCapacity = 64;

    private DealtShare(SecretBytes stored, Hash256 manifest, DealStatement statement, OpenShare share)
        : base(stored) => (Manifest, Statement, Share) = (manifest, statement, new Leased<OpenShare>(share));

    /// <summary>The hash of the manifest that the administrators approved.</summary>
    public Hash256 Manifest { get; }

    /// <summary>What the dealer published.</summary>
    public DealStatement Statement { get; }

    /// <summary>T and P.</summary>
    [DebuggerBrowsable(DebuggerBrowsableState.Never)]
    public Leased<OpenShare> Share { get; }

    /// <inheritdoc/>
    public override Hash256 Fingerprint => FingerprintOf(Statement);

    /// <inheritdoc/>
    public override ClusterSet Clusters => ClusterSet.Of(Statement.Table.Clusters);

    /// <summary>The fingerprint that a manifest leads to, before anything of it is checked.</summary>
    public static Outcome<Hash256> PublicFingerprint(ReadOnlySpan<byte> manifest) =>
        DealManifest
            .Parse(manifest)
            .Then(parsed => DealStatement.Parse(parsed.Statement.Span))
            .Then<Hash256>(statement => FingerprintOf(statement));

    /// <summary>Manifest and part, as they are stored.</summary>
    /// <param name="manifest">The manifest's bytes.</param>
    /// <param name="part">T behind its length, then P; stays the caller's.</param>
    public static SecretBytes Pack(ReadOnlySpan<byte> manifest, SecretBytes part)
    {
        using var buffer = new SecretBuffer(sizeof(uint) + manifest.Length + part.Length);
        buffer.WriteUInt32((uint)manifest.Length);
        buffer.Write(manifest);
        buffer.Write(part);
        return buffer.ToSecret();
    }

    /// <summary>
    /// Opens what was stored, and checks all of it: the manifest that the birth's request names, the proofs, every share, P. Half a second.
    /// </summary>
    /// <param name="stored">As <see cref="Pack"/> made it; belongs to the share, and stays the caller's where it is refused.</param>
    /// <param name="evidence">The key's evidence.</param>
    /// <param name="cluster">This cluster.</param>
    public static Outcome<DealtShare> Open(SecretBytes stored, KeyEvidence evidence, ClusterId cluster)
    {
        if (!RequestDocument.Parse(evidence.Birth.Request.Span).Is(out var document, out var refusal))
            return refusal;
        if (document.Request is not DealKeyRequest request)
            return Malformed("the request that created it is for another kind of key");

        var rest = (ReadOnlySpan<byte>)stored.Span;
        if (!LengthPrefix.TryCut(ref rest, out var bytes) || !LengthPrefix.TryCut(ref rest, out var t) || t.IsEmpty || rest.IsEmpty)
            return Malformed("its parts do not fit");
        if (DealManifest.HashOf(bytes) != request.Manifest)
            return Malformed("its manifest is not the one that was approved");
        if (!ReadManifest(bytes, request).Is(out var statement, out refusal))
            return refusal;

        using var shares = stored.Slice(stored.Length - rest.Length - t.Length, t.Length);
        using var primes = stored.Slice(stored.Length - rest.Length, rest.Length);
        using var random = RandomNumberGenerator.Create();
        return ThresholdShare
            .Import(statement, cluster.Number, shares, primes, PaillierModulusSize.Bits3072, random)
            .Is(out var share, out refusal)
            ? new DealtShare(stored, request.Manifest, statement, new OpenShare(share, NoiseCapacity))
            : refusal;
    }

    /// <summary>
    /// A per-session value that proves possession of the key (Enclave/SPEC.md, "Named enclaves"). It is derived from the Paillier key P,
    /// which every cluster of the key has, and which only named devices were given.
    /// </summary>
    public Outcome<byte[]> SessionProof(SessionHeader header)
    {
        if (!Secret.TryTake(out var lease))
            return new Refusal(RefusalCode.KeyUnknown, "the key of this session was destroyed");
        using (lease)
        {
            var rest = (ReadOnlySpan<byte>)lease.Value.Span;
            _ = LengthPrefix.TryCut(ref rest, out _) && LengthPrefix.TryCut(ref rest, out _);
            using var primes = lease.Value.Slice(lease.Value.Length - rest.Length, rest.Length);
            using var proof = HkdfSha256.Derive(
                primes,
                Hash256.Sha256(header.Bytes).AsSpan(),
                "VaultGrid/v1/session-proof"u8,
                Hash256.Length
            );

            // The proof may leave locked memory, because it is useless without a session key of this one session.
            return proof.Span.ToArray();
        }
    }

    /// <inheritdoc/>
    public override Outcome<ExtendedPublicKey> PublicKeyAt(DerivationPath path) => ChildKeys.At(Statement.ExtendedPublicKey, path);

    /// <inheritdoc/>
    public override void Destroy()
    {
        base.Destroy();
        Share.Close();
    }

    /// <summary>Checks both the share in use and the stored bytes, because either copy can be corrupted in memory on its own.</summary>
    protected override Outcome<Done> Check(SecretBytes stored, KeyEvidence evidence, ClusterId cluster)
    {
        if (!Share.TryTake(out var share))
            return new Refusal(RefusalCode.KeyBroken, "it was destroyed");
        using (share)
        using (var random = RandomNumberGenerator.Create())
        {
            if (!share.Value.Share.Check(random).Is(out _, out var refusal))
                return refusal;
        }

        using var copy = stored.Clone();
        if (!Open(copy, evidence, cluster).Is(out var again, out var broken))
            return broken;
        again.Destroy();
        return default(Done);
    }

    private static Hash256 FingerprintOf(DealStatement statement) =>
        BirthRecord.FingerprintOf(statement.PublicKey.Compressed, statement.ChainCode);

    private static Outcome<DealStatement> ReadManifest(ReadOnlySpan<byte> bytes, DealKeyRequest request)
    {
        if (!DealManifest.Parse(bytes).Is(out var manifest, out var refusal))
            return refusal;
        if (manifest.KeyId != request.KeyId || manifest.Kind != request.Kind)
            return Malformed("its manifest is of another key than the request");
        if (!DealStatement.Parse(manifest.Statement.Span).Is(out var statement, out refusal))
            return refusal;
        return
            ClusterSet.Of(statement.Table.Clusters).Equals(request.Clusters)
            && ClusterSet.TryCreate(manifest.Recipients.Select(recipient => recipient.Node.Cluster), out var wrapped)
            && wrapped.Equals(request.Clusters)
            ? statement
            : Malformed("manifest and request name different clusters");
    }

    private static Refusal Malformed(string why) => new(RefusalCode.InputMalformed, $"the part of the threshold key can't be used: {why}");
}
