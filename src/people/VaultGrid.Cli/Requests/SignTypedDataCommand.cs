namespace VaultGrid.Cli.Requests;

internal sealed class SignTypedDataCommand()
    : SignRequestCommand(
        "sign-typed-data",
        "Write a request to sign typed data of Ethereum (EIP-712): permits, orders, Safe transactions",
        "vaultgrid request new sign-typed-data --cluster 1 --key treasury --path \"m/44'/60'/0'/0/0\" --data permit.json --purpose 'deposit 12' --out request.json"
    )
{
    private readonly Option<string> _data = Inputs.Required(
        "--data FILE",
        "The typed data as JSON, as wallets and eth_signTypedData_v4 take"
    );

    protected override Task<SubjectInput> ReadAsync(Invocation run, ClusterId cluster, KeyId key, DerivationPath path)
    {
        var data = TypedDataFile.Read(run, run.Get(_data));
        return Task.FromResult(SubjectInput.Of(SigningAlgorithm.EthereumTypedData, data.Document.ToArray()) with { From = data.Account });
    }
}
