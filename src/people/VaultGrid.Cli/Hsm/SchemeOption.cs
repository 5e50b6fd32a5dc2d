namespace VaultGrid.Cli.Hsm;

/// <summary>The scheme of a shared key as people name it.</summary>
internal static class SchemeOption
{
    private const string Names = "ecdsa, ecdsa-p256, schnorr, taproot, ed25519, bls or symmetric";

    private static readonly IReadOnlyDictionary<string, KeyKind> Known = new Dictionary<string, KeyKind>(StringComparer.Ordinal)
    {
        ["schnorr"] = KeyKind.FrostSecp256k1,
        ["taproot"] = KeyKind.Taproot,
        ["ecdsa"] = KeyKind.Ecdsa,
        ["ecdsa-p256"] = KeyKind.EcdsaP256,
        ["ed25519"] = KeyKind.Ed25519,
        ["bls"] = KeyKind.Bls,
        ["symmetric"] = KeyKind.Dise,
    };

    public static Option<string?> Option(bool required) =>
        Inputs
            .Optional("--scheme SCHEME", required ? Names : $"{Names}: the key must be of it [default: the key's own]")
            .With(required: required)
            .Among([.. Known.Keys]);

    public static KeyKind? Read(string? name) => name is null ? null : Known[name];

    public static string NameOf(string kind) =>
        KeyKinds.TryParse(kind, out var known) ? Known.FirstOrDefault(pair => pair.Value == known).Key ?? kind : kind;
}
