using System.Globalization;
using System.Text.Json.Nodes;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Dealing;
using VaultGrid.Model.Effects;

namespace VaultGrid.Cli.Threshold;

/// <summary>What a manifest says, as JSON and for people.</summary>
internal static class DealText
{
    private static readonly DerivationPath FirstOfAccount = new(0, 0);

    public static JsonObject Json(ManifestCheck check, KeyPolicy policy) =>
        new()
        {
            ["keyId"] = check.Manifest.KeyId.ToString(),
            ["clusters"] = new JsonArray([
                .. check.Statement.Table.Clusters.Select(cluster => (JsonNode)cluster.ToString(CultureInfo.InvariantCulture)),
            ]),
            ["threshold"] = check.Statement.Table.Threshold,
            ["shares"] = check.Statement.Table.ShareCount,
            ["modulusBits"] = check.Statement.Modulus.Length * 8,
            ["publicKey"] = Hex.Encode(check.Statement.PublicKey.Compressed),
            ["address"] = Account(check, policy)?.Address,
            ["addressPath"] = Account(check, policy)?.Path.ToString(),
            ["xpub"] = check.Statement.ExtendedPublicKey.ToString(),
            ["recipients"] = new JsonArray([
                .. check.Recipients.Select(recipient =>
                    (JsonNode)new JsonObject { ["node"] = recipient.Node.ToString(), ["wrapKeyShown"] = recipient.Shown }
                ),
            ]),
        };

    public static IEnumerable<Report.Part> Lines(ManifestCheck check, KeyPolicy policy)
    {
        yield return new Report.Part.Field(
            "signed by",
            $"{check.Statement.Table.Threshold} of clusters {string.Join(", ", check.Statement.Table.Clusters)}"
        );
        yield return new Report.Part.Field(
            "shares",
            $"{check.Statement.Table.ShareCount}, P of {check.Statement.Modulus.Length * 8} bits{(check.IsShort ? ", too short: no enclave takes it" : "")}"
        );
        yield return new Report.Part.Field("public key", check.Statement.PublicKey.ToString());
        if (Account(check, policy) is { } account)
            yield return new Report.Part.Field("address", $"{account.Address} ({account.Path})");
    }

    // The key's own, which an imported key has had before, or its first one; none where the policy lets it spend from neither.
    private static (DerivationPath Path, string Address)? Account(ManifestCheck check, KeyPolicy policy)
    {
        foreach (var path in (DerivationPath[])[DerivationPath.Master, EvmPaths.FirstNonHardened, FirstOfAccount])
        {
            if (
                AddressUse.CheckEthereum(KeyKind.ThresholdEcdsa, policy, path).Refusal is not null
                || !check.Statement.ExtendedPublicKey.Derive(path.Steps).Is(out var key, out _)
            )
                continue;
            return (path, EthereumAddress.Of(key.PublicKey).ToString());
        }

        return null;
    }
}
