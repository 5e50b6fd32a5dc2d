using System.Security.Cryptography;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Model.Effects;

namespace VaultGrid.Cli.Hsm;

/// <summary>A public key, from its holders' signatures.</summary>
internal sealed class HsmGetpkCommand()
    : LeafCommand(
        "getpk",
        "Show a public key, verified by the holders' signatures",
        "vaultgrid hsm getpk vault --scheme taproot --path m/0/7 --tweak key"
    )
{
    private readonly SharedKeyInput _key = new();
    private readonly Option<DerivationPath?> _path = Inputs.Path("Path of an account below the key [default: m, the key itself]");
    private readonly Option<string?> _tweak = TweakOption.Option();
    private readonly Option<string?> _out = Inputs.Optional(
        "--out FILE",
        "Where the public key of an ecdsa-p256 key goes (PEM), for 'ca issue --public-key' and openssl"
    );

    protected override async Task<Report> RunAsync(Invocation run)
    {
        if (run.Get(_out) is { } file)
            _ = OutputFiles.Check(file);
        var (key, _) = await _key.VerifyAsync(run);
        await Keys.SharedKeyLookup.VerifyPolicyAsync(run, key);
        var tweak = TweakOption.Read(run.Get(_tweak), key.Birth.Kind.Algorithm());
        var publicKey = key.PublicKeyOf(run.Get(_path) ?? DerivationPath.Master, tweak).OrEnd();
        var json = new JsonObject
        {
            ["keyId"] = key.Birth.KeyId.ToString(),
            ["key"] = key.Key.ToString(),
            ["kind"] = key.Birth.Kind.Name(),
            ["version"] = key.Certified.Version.Number,
            ["publicKey"] = Hex.Encode(publicKey),
        };
        var report = new Report(json).Field("public key", Hex.Encode(publicKey)).Field("of", $"{key.Birth.KeyId} ({key.Key})");
        if (key.Birth.Kind == KeyKind.EcdsaP256)
            return WithPem(report, P256PublicKey.Parse(publicKey).OrEnd(), run.Get(_out));
        if (run.IsGiven(_out))
            throw CommandEndedException.Usage($"--out writes the PEM of an ecdsa-p256 key; '{key.Birth.KeyId}' is {key.Birth.Kind.Name()}");
        if (tweak is not { IsOutput: true } output)
            return report;
        if (
            AddressUse.Check(key.Birth.Kind, key.Policy, run.Get(_path) ?? DerivationPath.Master, BitcoinAccountType.P2tr).Refusal is
            { } stuck
        )
            return report.Line($"no address: {stuck.Detail}, and what is paid there could not be spent");
        var inner = XOnlyPublicKey.Parse(key.PublicKeyOf(run.Get(_path) ?? DerivationPath.Master, null).OrEnd()).OrEnd();
        var address = SegwitAddress
            .P2tr(
                output.MerkleRoot is { } root ? TaprootOutput.Of(inner, root) : TaprootOutput.Of(inner),
                BitcoinAccount.NetworkOf(run.Get(_path) ?? DerivationPath.Master)
            )
            .ToString();
        json["address"] = address;
        return report.Field("address", address);
    }

    private static Report WithPem(Report report, P256PublicKey key, string? file)
    {
        var pem = PemEncoding.WriteString("PUBLIC KEY", key.ToSubjectPublicKeyInfo()) + "\n";
        report.Json["pem"] = pem;
        if (file is null)
            return report;
        new OutputFiles().Add(file, pem).Write();
        return report.Field("written to", file);
    }
}
