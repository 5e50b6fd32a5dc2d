using System.Collections.Immutable;
using VaultGrid.Crypto.Groups;
using static VaultGrid.Model.KeyCustody;
using static VaultGrid.Model.SigningAlgorithm;

namespace VaultGrid.Model;

/// <summary>The properties of each <see cref="KeyKind"/>. Code asks for a property, so that a new kind is one row here.</summary>
public static class KeyKinds
{
    private static readonly Row[] Table =
    [
        new(KeyKind.Bip32, "bip32", Copied, () => PrimeGroup.Secp256k1, null, [.. With(EcdsaSecp256k1), Taproot]),
        new(KeyKind.ThresholdEcdsa, "threshold-ecdsa", Dealt, () => PrimeGroup.Secp256k1, "threshold-ecdsa", With(EcdsaSecp256k1)),
        new(KeyKind.FrostSecp256k1, "frost-secp256k1", Shared, () => PrimeGroup.Secp256k1, "frost", With(Schnorr)),
        new(KeyKind.Taproot, "taproot", Shared, () => PrimeGroup.Secp256k1, "frost", With(Taproot)),
        new(KeyKind.Ed25519, "ed25519", Shared, () => PrimeGroup.Ed25519, "frost", With(SigningAlgorithm.Ed25519)),
        new(KeyKind.Bls, "bls", Shared, () => PrimeGroup.Bls12381G1, "bls", With(Bls), HasChildKeys: false),
        new(KeyKind.Dise, "dise", Shared, () => PrimeGroup.Ristretto255, null, [], HasChildKeys: false),
        new(KeyKind.Ecdsa, "ecdsa", Shared, () => PrimeGroup.Secp256k1, "dkls", With(EcdsaSecp256k1)),
        new(KeyKind.EcdsaP256, "ecdsa-p256", Shared, () => PrimeGroup.P256, "dkls", With(EcdsaP256), HasChildKeys: false),
    ];

    /// <summary>The name in documents.</summary>
    public static string Name(this KeyKind kind) => RowOf(kind).Name;

    /// <summary>How the secret is held.</summary>
    public static KeyCustody Custody(this KeyKind kind) => RowOf(kind).Custody;

    /// <summary>True for kinds that nodes generate together: each holds a share with a version.</summary>
    public static bool IsShared(this KeyKind kind) => kind.Custody() == Shared;

    /// <summary>The group of the public key.</summary>
    public static PrimeGroup Group(this KeyKind kind) => RowOf(kind).Group();

    /// <summary>The signing protocol, as session headers name it; null where one enclave signs alone, or the key doesn't sign.</summary>
    public static string? Protocol(this KeyKind kind) => RowOf(kind).Protocol;

    /// <summary>The algorithms that such a key can sign with, its raw one first. A policy allows some of them.</summary>
    public static ImmutableArray<SigningAlgorithm> Algorithms(this KeyKind kind) => RowOf(kind).Algorithms;

    /// <summary>True if the algorithm is one of the kind's <see cref="Algorithms"/>.</summary>
    public static bool Signs(this KeyKind kind, SigningAlgorithm algorithm) => kind.Algorithms().Contains(algorithm);

    /// <summary>The raw algorithm of a shared key; null for one that doesn't sign, and for other custodies.</summary>
    public static SigningAlgorithm? Algorithm(this KeyKind kind) =>
        RowOf(kind) is { Custody: Shared, Algorithms: [var raw, ..] } ? raw : null;

    /// <summary>The operations that a policy can permit to a client: a key signs, or else it encrypts and decrypts.</summary>
    public static KeyOperations Operations(this KeyKind kind) =>
        kind.Algorithms().IsEmpty ? KeyOperations.Encrypt | KeyOperations.Decrypt : KeyOperations.Sign;

    /// <summary>True if keys can be derived from it. Hardened steps need the whole key, so only a copied key has those.</summary>
    public static bool HasChildKeys(this KeyKind kind) => RowOf(kind).HasChildKeys;

    /// <summary>Reads a name.</summary>
    public static bool TryParse(string text, out KeyKind kind)
    {
        var row = Array.Find(Table, candidate => candidate.Name == text);
        kind = row?.Kind ?? default;
        return row is not null;
    }

    // A raw algorithm, and those of the chain families that it makes the signatures of.
    private static ImmutableArray<SigningAlgorithm> With(SigningAlgorithm raw) =>
        [
            raw,
            .. ChainFamilies
                .All.SelectMany(family => family.Forms)
                .Where(form => form.SignedWith.Contains(raw))
                .Select(form => form.Algorithm),
        ];

    private static Row RowOf(KeyKind kind)
    {
        foreach (var row in Table)
        {
            if (row.Kind == kind)
                return row;
        }

        throw new ArgumentOutOfRangeException(nameof(kind), kind, "Not a kind of key.");
    }

    // The group is a function so that reading a kind's name sets up no curve and loads no native library.
    private sealed record Row(
        KeyKind Kind,
        string Name,
        KeyCustody Custody,
        Func<PrimeGroup> Group,
        string? Protocol,
        ImmutableArray<SigningAlgorithm> Algorithms,
        bool HasChildKeys = true
    );
}
