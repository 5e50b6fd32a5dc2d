using VaultGrid.Cli.Keys;
using VaultGrid.Model.Effects;

namespace VaultGrid.Cli.Requests;

internal sealed class SignBitcoinMessageCommand : SignRequestCommand
{
    private const string Legacy = "bip137",
        Simple = "bip322";

    // m / purpose' / coin' / account' / branch / index, or m / branch / index of an imported account
    private const int AddressDepth = 5,
        BelowAccount = 2;

    private readonly TextInput _message = new();
    private readonly Option<string?> _format = Inputs.Optional(
        "--format FORMAT",
        $"{Simple} for addresses that start with bc1 [their default], {Legacy} for 1…, 3… and bc1q…"
    );
    private readonly Option<string?> _account = AccountKeyInput.RequestOption();

    public SignBitcoinMessageCommand()
        : base(
            "sign-bitcoin-message",
            "Write a request to sign a text as the owner of a Bitcoin address",
            "vaultgrid request new sign-bitcoin-message --cluster 1 --key treasury --path \"m/84'/0'/0'/0/0\" --message 'this address is ours' --purpose 'proof for the auditor' --out request.json"
        ) => ListLast(_account);

    protected override async Task<SubjectInput> ReadAsync(Invocation run, ClusterId cluster, KeyId key, DerivationPath path)
    {
        if (path.Depth is not (AddressDepth or BelowAccount))
            throw CommandEndedException.Usage($"--path leads to an address, such as m/84'/0'/0'/0/0; {path} doesn't");
        var message = _message.Read(run);
        var at = new DerivationPath(path.Steps[..^BelowAccount]);
        var account = await AccountKeyInput.OfAsync(run, run.Get(_account), cluster, key, at);
        var isSegwit =
            at.Depth == 0
            || BitcoinAccount.Of(at, account).OrEnd().Type
                is Crypto.Bitcoin.BitcoinAccountType.P2wpkh
                    or Crypto.Bitcoin.BitcoinAccountType.P2tr;
        var algorithm = (run.Get(_format) ?? (isSegwit ? Simple : Legacy)) switch
        {
            Simple => SigningAlgorithm.BitcoinMessage,
            Legacy => SigningAlgorithm.BitcoinMessageLegacy,
            var other => throw CommandEndedException.Usage($"--format is {Simple} or {Legacy}, not '{other}'"),
        };
        return SubjectInput.Of(algorithm, message, account);
    }
}
