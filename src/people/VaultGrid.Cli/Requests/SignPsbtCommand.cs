using VaultGrid.Cli.Keys;

namespace VaultGrid.Cli.Requests;

internal sealed class SignPsbtCommand : SignRequestCommand
{
    private readonly Option<string> _psbt = Inputs.Required(
        "--psbt FILE",
        "The PSBT, version 0 or 2, binary, Base64 or hex, or a node's answer with the PSBT"
    );
    private readonly Option<string?> _ceiling = FeeCeilingOption.Option();
    private readonly Option<string?> _account = AccountKeyInput.RequestOption();

    public SignPsbtCommand()
        : base(
            "sign-psbt",
            "Write a request to sign all inputs of a Bitcoin transaction that an account can spend",
            "vaultgrid request new sign-psbt --cluster 1 --key treasury --path \"m/84'/0'/0'\" --psbt payout.psbt --purpose 'withdrawal 17' --out request.json"
        ) => ListLast(_account);

    protected override async Task<SubjectInput> ReadAsync(Invocation run, ClusterId cluster, KeyId key, DerivationPath path)
    {
        var psbt = PsbtFile.Read(run.Get(_psbt));
        var ceiling = FeeCeilingOption.Read(run.Get(_ceiling), BitcoinFamily.Instance, "BTC");
        var bytes = psbt.ToBytes();
        if (ceiling is not null && bytes.Length > ReplacementDocument.ApprovedLimit)
            throw CommandEndedException.Usage(
                $"a PSBT that may be replaced has at most {ReplacementDocument.ApprovedLimit} bytes: leave out --fee-ceiling, or split it"
            );
        var account = await AccountKeyInput.OfAsync(run, run.Get(_account), cluster, key, path);
        return SubjectInput.Of(SigningAlgorithm.BitcoinTransaction, bytes, account) with { FeeCeiling = ceiling };
    }
}
