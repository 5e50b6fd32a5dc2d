using System.Text.Json.Nodes;
using VaultGrid.Crypto.Groups;
using VaultGrid.Dealing;

namespace VaultGrid.Cli.Keys.Recovering;

/// <summary>What <c>key recover</c> answers: all that is public of the key, and how to use its file.</summary>
internal static class RecoveredText
{
    /// <param name="set">The backups.</param>
    /// <param name="key">The key.</param>
    /// <param name="only">The path whose key alone is written; null for the whole key.</param>
    /// <param name="form">The form of the file.</param>
    /// <param name="file">Its name.</param>
    public static Report Report(BackupSet set, WholeKey key, DerivationPath? only, KeyFileForm form, string file)
    {
        var root = key.PublicKeyAt(DerivationPath.Master).Value;
        var publicKey = Hex.Encode(root.Group == PrimeGroup.P256 ? P256PublicKey.Of(root).Bytes : root.Bytes);
        var addresses = (
            from path in only is null ? FirstAddresses.Paths(set) : [only]
            let derived = key.PublicKeyAt(path)
            where derived.Refusal is null
            let address = FirstAddresses.At(set, path, derived.Value)
            select (Path: path.ToString(), address.Kind, address.Text)
        ).ToList();
        var json = new JsonObject
        {
            ["key"] = set.Key.ToString(),
            ["keyId"] = set.Birth?.KeyId.ToString(),
            ["kind"] = set.Kinds is [var kind] ? kind.Name() : null,
            ["publicKey"] = publicKey,
            ["xpub"] = key.Extended?.ToString(),
            ["file"] = file,
            ["form"] = NameOf(form),
            ["addresses"] = new JsonArray([
                .. addresses.Select(each =>
                    (JsonNode)
                        new JsonObject
                        {
                            ["path"] = each.Path,
                            ["type"] = each.Kind,
                            ["address"] = each.Text,
                        }
                ),
            ]),
        };
        var report = BackupInputs.Describe(new Report(json), set).Field("public key", publicKey);
        if (key.Extended is { } extended)
            report.Field("xpub", extended);
        if (addresses.Count > 0)
            report.Table(["path", "type", "address"], addresses.Select(each => new[] { each.Path, each.Kind, each.Text }));
        report.Line($"wrote {file}: {Content(root.Group, form, only)}");
        return form == KeyFileForm.Xprv ? WithWalletAdvice(report, set) : report;
    }

    private static string NameOf(KeyFileForm form) =>
        form switch
        {
            KeyFileForm.Xprv => "xprv",
            KeyFileForm.Pkcs8 => "pkcs8",
            _ => "hex",
        };

    private static string Content(PrimeGroup group, KeyFileForm form, DerivationPath? only) =>
        form == KeyFileForm.Xprv ? "the extended private key at m (BIP-32)"
        : form == KeyFileForm.Pkcs8 ? "the private key in PKCS#8, as OpenSSL reads it"
        : group == PrimeGroup.Ed25519
            ? $"the secret scalar at {only ?? DerivationPath.Master} in hex, little-endian. It is no seed, and the key never had one: "
                + "wallets can't import it, so move its funds with 'vaultgrid key recover sign'"
        : group == PrimeGroup.Ristretto255 ? "the secret scalar in hex, little-endian. No wallet or standard format holds a key of DiSE"
        : $"the private key at {only ?? DerivationPath.Master} in hex, big-endian";

    private static Report WithWalletAdvice(Report report, BackupSet set)
    {
        report.Line(
            set.Kinds[0].Custody() == KeyCustody.Copied
                ? "set the wallet's derivation path to one of those above"
                : "set the wallet's derivation path to one of those above, without ' marks: its usual path leads to other addresses"
        );
        report.Line("no wallet finds customers' deposit addresses by counting: give the path of each to --path (docs/operate/recovery.md)");
        return set.Policy is null
            ? report.Line("these backups have no policy, so the paths are the usual ones; an account that was moved into shares has m/0/0")
            : report;
    }
}
