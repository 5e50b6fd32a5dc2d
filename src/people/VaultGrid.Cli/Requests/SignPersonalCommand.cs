namespace VaultGrid.Cli.Requests;

internal sealed class SignPersonalCommand()
    : SignRequestCommand(
        "sign-personal",
        "Write a request to sign a personal message of Ethereum (EIP-191), such as a text to sign in with",
        "vaultgrid request new sign-personal --cluster 1 --key treasury --path \"m/44'/60'/0'/0/0\" --message 'this address is ours' --purpose 'proof for the auditor' --out request.json"
    )
{
    private readonly TextInput _message = new();

    protected override Task<SubjectInput> ReadAsync(Invocation run, ClusterId cluster, KeyId key, DerivationPath path) =>
        Task.FromResult(SubjectInput.Of(SigningAlgorithm.EthereumMessage, _message.Read(run)));
}
