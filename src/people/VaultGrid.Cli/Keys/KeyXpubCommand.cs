namespace VaultGrid.Cli.Keys;

internal sealed class KeyXpubCommand()
    : LeafCommand(
        "xpub",
        "Export the extended public key at a path; of a Bitcoin account also as wallets import it",
        "vaultgrid key xpub treasury --cluster 1 --path \"m/84'/0'/0'\""
    )
{
    private readonly KeyInput _key = new();
    private readonly Option<DerivationPath?> _path = Inputs.Path("Where, such as m/44'/60'/0'").With(required: true);

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var path = run.Get(_path)!;
        var key = await AccountKey.FetchAsync(run, _key);
        var extended = await key.ExtendedAsync(path).OrEnd();
        var account = key.At(path, extended.PublicKey);
        var json = account.Json();
        json["xpub"] = extended.ToString();
        var report = new Report(json).Field("path", path).Field("xpub", extended).Field("public key", extended.PublicKey);
        if (account.Ethereum is { } ethereum)
            report.Field("Ethereum", ethereum);
        if (await key.WalletAsync(path, extended) is not { } wallet)
            return report;

        json["bitcoinAccount"] = wallet.Json();
        foreach (var (label, text) in wallet.Lines.Where(line => line.Label != "xpub"))
            report.Field(label, text);
        return report;
    }
}
