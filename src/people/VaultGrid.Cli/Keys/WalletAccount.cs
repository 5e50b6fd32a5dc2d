using System.Text.Json.Nodes;
using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Cli.Keys;

/// <summary>An account as Bitcoin wallets import it to watch it.</summary>
/// <param name="Path">The account.</param>
/// <param name="Type">How it locks its outputs.</param>
/// <param name="Network">Its network.</param>
/// <param name="Key">Its extended public key.</param>
/// <param name="Master">The master key's fingerprint.</param>
/// <param name="HasChange">True where the key's policy lets it spend change too; else no wallet should send any there.</param>
internal sealed record WalletAccount(
    DerivationPath Path,
    BitcoinAccountType Type,
    BitcoinNetwork Network,
    ExtendedPublicKey Key,
    uint Master,
    bool HasChange
)
{
    /// <summary>With the prefix by which wallets know type and network: <c>zpub…</c>.</summary>
    public string Extended => Key.ToString(Type.PrefixOn(Network));

    public string Receiving => OutputDescriptor.Of(Type, Network, Master, Path, Key, 0);

    public string? Change => HasChange ? OutputDescriptor.Of(Type, Network, Master, Path, Key, 1) : null;

    public IEnumerable<(string Label, string Text)> Lines =>
        [(Extended[..4], Extended), ("receiving", Receiving), ("change", Change ?? $"none: the policy doesn't allow {Path}/1/*")];

    public JsonObject Json() =>
        new()
        {
            ["path"] = Path.ToString(),
            ["type"] = Type.Name(),
            ["network"] = Network.Name(),
            ["extendedPublicKey"] = Extended,
            ["receivingDescriptor"] = Receiving,
            ["changeDescriptor"] = Change,
        };
}
