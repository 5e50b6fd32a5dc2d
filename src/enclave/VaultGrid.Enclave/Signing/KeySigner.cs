using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Enclave;

/// <summary>
/// Signs with B keys: derives the account, signs, verifies, answers (Enclave/SPEC.md, "Signing"). What may be signed was decided before.
/// </summary>
internal sealed class KeySigner(NodeCache nodes)
{
    /// <summary>Signs what a request or call asks for.</summary>
    public Outcome<EcdsaAnswer> Sign(VaultKey key, DerivationPath path, SigningSubject asked)
    {
        switch (asked)
        {
            case SigningSubject.Digest digest:
                return SignDigest(key, path, digest.Value);
            case SigningSubject.EthereumTransaction subject:
                return SignTransaction(key, path, subject.Unsigned);
            default:
                throw new InvalidOperationException("An unlisted signing subject.");
        }
    }

    /// <summary>
    /// Signs a message for a taproot output of an account, or for a script that names the account's key (BIP-340, BIP-341).
    /// </summary>
    public Outcome<KeySignature> SignMessage(VaultKey key, DerivationPath path, SigningSubject.Message message) =>
        message.Tweak is { } tweak ? SignTaproot(key, path, tweak, message.Bytes) : NoMessage();

    /// <summary>
    /// Signs a document that was read: of Ethereum's one signature, of an Ethereum transaction also its signed form, of Bitcoin's a
    /// signature for each part.
    /// </summary>
    public Outcome<Performed> SignDocument(
        VaultKey key,
        SigningSubject.Document subject,
        SigningReading reading,
        ReadOnlyMemory<byte> document
    )
    {
        // A policy may list an algorithm that its key lacks. ECDSA of that document's hash would be a signature for another chain.
        if (!key.Birth.Kind.Signs(subject.Algorithm))
            return NoMessage();
        if (!subject.IsSignedInParts)
        {
            var (path, digest, _) = reading.Parts[0];
            return (
                subject.Algorithm == SigningAlgorithm.EthereumTransaction
                    ? SignTransaction(key, path, document)
                    : SignDigest(key, path, digest)
            ).Then<Performed>(answer => new Performed.Signed(answer));
        }

        var signatures = new List<KeySignature>(reading.Parts.Length);
        foreach (var part in reading.Parts)
        {
            if (!SignPart(key, part).Is(out var signature, out var refusal))
                return refusal;
            signatures.Add(signature);
        }

        return new Performed.PartsSigned(signatures);
    }

    /// <summary>Signs all digests of a batch with one account, which is derived once.</summary>
    public Outcome<Performed> SignBatch(VaultKey key, DerivationPath path, SigningSubject.Batch named, ReadOnlyMemory<byte> document)
    {
        if (named.Algorithm != SigningAlgorithm.EcdsaSecp256k1)
            return new Refusal(RefusalCode.RequestAction, "the transactions of a batch are signed one by one");
        if (!BatchDocument.NamedBy(named, document.Span).Is(out var batch, out var refusal))
            return refusal;
        return Use<Performed>(key, path, account =>
        {
            var publicKey = account.PublicKey.Compressed.ToArray();
            var signatures = account.PrivateKey.SignAll([.. batch.Items.Select(item => new Hash256(item.Bytes.Span))]);
            return new Performed.PartsSigned([.. signatures.Select(signature => new KeySignature(publicKey, signature.Compact.ToArray()))]);
        });
    }

    /// <summary>The digest that a request asks to sign, computed from what it shows.</summary>
    public static Outcome<Hash256> DigestOf(SigningSubject subject) =>
        subject switch
        {
            SigningSubject.Digest digest => digest.Value,
            SigningSubject.EthereumTransaction transaction => EthereumTransaction
                .DecodeUnsigned(transaction.Unsigned.Span)
                .Then<Hash256>(decoded => decoded.SigningHash),
            SigningSubject.Message or SigningSubject.Document or SigningSubject.Batch => NoMessage(),
            _ => throw new InvalidOperationException("An unlisted signing subject."),
        };

    /// <summary>Signs a digest at a path: RFC 6979 with fresh extra entropy, low s, verified.</summary>
    public Outcome<EcdsaAnswer> SignDigest(VaultKey key, DerivationPath path, Hash256 digest) =>
        Use<EcdsaAnswer>(key, path, account => Sign(account, digest));

    /// <summary>The extended public key at a path, of any key. A seed's comes from the cache.</summary>
    public Outcome<ExtendedPublicKey> ExtendedPublic(VaultKey key, DerivationPath path)
    {
        if (key.Material is not Seed)
            return key.Material.PublicKeyAt(path);
        if (!nodes.Take(key, path).Is(out var lease, out var refusal))
            return refusal;
        using (lease)
            return lease.Value.ToPublic();
    }

    /// <summary>The same as <see cref="KeyMaterial.SignerAt"/> has it.</summary>
    public Outcome<byte[]> SignerAt(VaultKey key, DerivationPath path) =>
        key.Material is Seed
            ? ExtendedPublic(key, path).Then<byte[]>(child => child.PublicKey.Compressed.ToArray())
            : key.Material.SignerAt(path);

    /// <summary>The key with which an account signs for a taproot output, or for a script.</summary>
    public static SchnorrKeyPair TaprootPair(ExtendedPrivateKey account, TaprootTweak tweak)
    {
        var output = tweak.OutputOf(account.PublicKey.ToXOnly());
        return output is null
            ? SchnorrKeyPair.Of(account.PrivateKey)
            : SchnorrKeyPair.Tweaked(account.PrivateKey, output.Tweak.AsSpan()).Value;
    }

    private Outcome<EcdsaAnswer> SignTransaction(VaultKey key, DerivationPath path, ReadOnlyMemory<byte> unsigned)
    {
        if (!EthereumTransaction.DecodeUnsigned(unsigned.Span).Is(out var transaction, out var refusal))
            return refusal;
        if (!SignDigest(key, path, transaction.SigningHash).Is(out var answer, out refusal))
            return refusal;
        return answer with { Transaction = transaction.EncodeSigned(answer.R.Span, answer.S.Span, answer.RecoveryId) };
    }

    private Outcome<KeySignature> SignPart(VaultKey key, SigningPart part) =>
        part.Tweak is { } tweak
            ? SignTaproot(key, part.Path, tweak, part.Digest.ToArray())
            : SignDigest(key, part.Path, part.Digest)
                .Then<KeySignature>(answer => new KeySignature(answer.PublicKey, (byte[])[.. answer.R.Span, .. answer.S.Span]));

    private Outcome<KeySignature> SignTaproot(VaultKey key, DerivationPath path, TaprootTweak tweak, ReadOnlyMemory<byte> message) =>
        Use<KeySignature>(key, path, account =>
        {
            using var pair = TaprootPair(account, tweak);
            return new KeySignature(pair.PublicKey.Bytes.ToArray(), pair.Sign(message.Span));
        });

    private static Refusal NoMessage() =>
        new(RefusalCode.InputUnsupported, "a key of this kind signs digests, transactions and taproot spends");

    private Outcome<T> Use<T>(VaultKey key, DerivationPath path, Func<ExtendedPrivateKey, Outcome<T>> use)
        where T : notnull
    {
        var parent = path.Depth == 0 ? path : new DerivationPath(path.Steps[..^1]);
        if (!nodes.Take(key, parent).Is(out var lease, out var refusal))
            return refusal;
        using (lease)
        {
            if (path.Depth == 0)
                return use(lease.Value);

            // One step in 2^127 leads to no key, and nobody can find it.
            using var account = lease.Value.Derive(path.Steps[^1]).Value;
            return use(account);
        }
    }

    private static EcdsaAnswer Sign(ExtendedPrivateKey account, Hash256 digest)
    {
        var signature = account.PrivateKey.Sign(digest.AsSpan());
        return new EcdsaAnswer(
            digest,
            signature.R.ToArray(),
            signature.S.ToArray(),
            (byte)signature.RecoveryId!.Value,
            account.PublicKey.Compressed.ToArray(),
            default
        );
    }
}
