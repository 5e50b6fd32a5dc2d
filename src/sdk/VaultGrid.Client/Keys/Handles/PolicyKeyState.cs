namespace VaultGrid.Client;

/// <summary>The facts about a copied, dealt or shared key that requests and calls name.</summary>
/// <param name="Reference">Opens it.</param>
/// <param name="Hash">The hash of its creation record.</param>
/// <param name="Kind">Its kind.</param>
/// <param name="Policy">The policy in force.</param>
/// <param name="Clusters">The clusters that hold it, ascending.</param>
/// <param name="Imported">True for a shared key that existed before it was shared.</param>
internal sealed record PolicyKeyState(
    KeyReference Reference,
    Hash256 Hash,
    KeyKind Kind,
    KeyPolicy Policy,
    IReadOnlyList<ClusterId> Clusters,
    bool Imported = false
)
{
    public KeyDescription Description { get; } =
        KeyDescription.Of(Reference, Policy.KeyId.ToString(), Kind) with
        {
            Algorithms = [.. Kind.Algorithms().Where(Policy.Allows).Select(KeyAlgorithm.Of)],
            Policy = Policy,
            Imported = Imported,
            Birth = Hash,
            Clusters = Clusters,
        };

    public static KeyType TypeOf(KeyKind kind) =>
        kind.Algorithms() switch
        {
            [] => KeyType.Symmetric,
            [SigningAlgorithm.Ed25519, ..] => KeyType.Ed25519,
            [SigningAlgorithm.Bls, ..] => KeyType.Bls12381,
            [SigningAlgorithm.EcdsaP256, ..] => KeyType.P256,
            _ => KeyType.Secp256k1,
        };

    /// <summary>Describes the keys of a listing. One that a newer grid has made, and this version can't read, is left out.</summary>
    public static List<KeyDescription> Describe(IEnumerable<Outcome<PolicyKeyState>> keys) =>
        [.. keys.Where(key => key.Refusal is null).Select(key => key.Value.Description)];

    /// <summary>Reads the kind and the policy as a grid reports them.</summary>
    public static Outcome<PolicyKeyState> Read(
        KeyReference reference,
        Hash256 hash,
        string kind,
        ReadOnlyMemory<byte> policy,
        IReadOnlyList<ClusterId> clusters,
        bool imported = false
    ) =>
        KeyKinds.TryParse(kind, out var known)
            ? KeyPolicy
                .Parse(policy.Span)
                .Then<PolicyKeyState>(parsed => new PolicyKeyState(reference, hash, known, parsed, clusters, imported))
            : new Refusal(
                RefusalCode.InputUnsupported,
                $"the key '{reference}' is of kind '{kind}', which needs a newer version of the SDK"
            );
}
