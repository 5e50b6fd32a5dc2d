using System.Diagnostics.CodeAnalysis;

namespace VaultGrid.Client;

/// <summary>A way to sign: any <see cref="SigningAlgorithm"/>, which converts implicitly, or one that only Domains have.</summary>
public sealed record KeyAlgorithm
{
    private KeyAlgorithm(string name, SigningAlgorithm? inPolicies) => (Name, InPolicies) = (name, inPolicies);

    /// <summary>ECDSA on P-256 over a SHA-256 digest: <c>ecdsa-p256</c>.</summary>
    public static KeyAlgorithm EcdsaP256 { get; } = Of(SigningAlgorithm.EcdsaP256);

    /// <summary>RSASSA-PSS over a <see cref="PssDigest"/>: <c>rsa-pss</c>.</summary>
    public static KeyAlgorithm RsaPss { get; } = new("rsa-pss", null);

    /// <summary>RSASSA-PKCS1-v1_5 over a <see cref="DigestInfo"/>: <c>rsa-pkcs1</c>.</summary>
    public static KeyAlgorithm RsaPkcs1 { get; } = new("rsa-pkcs1", null);

    /// <summary>All algorithms.</summary>
    public static IReadOnlyList<KeyAlgorithm> All { get; } = [.. Enum.GetValues<SigningAlgorithm>().Select(Of), RsaPss, RsaPkcs1];

    /// <summary>The name, as in policies and on the command line.</summary>
    public string Name { get; }

    /// <summary>The algorithm as requests and policies have it; null for those of Domains alone.</summary>
    public SigningAlgorithm? InPolicies { get; }

    /// <summary>True if it signs a digest of 32 bytes that the caller computed.</summary>
    public bool SignsDigest => InPolicies?.SignsDigest() ?? this == RsaPss;

    /// <inheritdoc cref="Of"/>
    public static implicit operator KeyAlgorithm(SigningAlgorithm algorithm) => Of(algorithm);

    /// <summary>Converts an algorithm of requests and policies.</summary>
    public static KeyAlgorithm Of(SigningAlgorithm algorithm) => new(algorithm.Name(), algorithm);

    /// <summary>Reads a name.</summary>
    public static bool TryParse(string? name, [NotNullWhen(true)] out KeyAlgorithm? algorithm) =>
        (algorithm = All.FirstOrDefault(known => known.Name == name)) is not null;

    /// <inheritdoc/>
    public override string ToString() => Name;
}
