namespace VaultGrid.Cli.Requests;

internal sealed class SignEthereumCommand()
    : SignRequestCommand(
        "sign-ethereum",
        "Write a request to sign an Ethereum transaction",
        "vaultgrid request new sign-ethereum --cluster 1 --key treasury --path \"m/44'/60'/0'/0/0\" --transaction samples/ethereum-transfer.json --purpose 'invoice 17' --out request.json"
    )
{
    // Longer ones, which create contracts, travel beside the request: in hex they would fill it.
    private const int LongestInline = 16 * 1024;

    private readonly Option<string?> _transaction = Inputs.Optional(
        "--transaction FILE",
        "The transaction as JSON (samples/ethereum-transfer.json shows the form), or unsigned in 0x hex"
    );
    private readonly Option<string?> _raw = Inputs.Optional("--raw 0x…", "The unsigned transaction as 0x hex, instead of a file");
    private readonly Option<string?> _ceiling = FeeCeilingOption.Option();
    private readonly Option<string?> _payeePath = Inputs.Optional(
        "--payee-path PATH",
        "Where the transaction pays an address of the same key: that address's path, for a permit with a path behind 'to'"
    );

    protected override Task<SubjectInput> ReadAsync(Invocation run, ClusterId cluster, KeyId key, DerivationPath path)
    {
        var (transaction, from) = (run.Get(_transaction), run.Get(_raw)) switch
        {
            ({ } file, null) => TransactionFile.Read(file),
            (null, { } hex) => (TransactionFile.ReadRaw(hex), null),
            _ => throw CommandEndedException.Usage("give either --transaction or --raw"),
        };
        var unsigned = transaction.EncodeUnsigned();
        var payee = run.Get(_payeePath) is { } written ? DerivationPath.Parse(written).OrEnd("--payee-path") : null;
        var named = new SigningSubject.Document(SigningAlgorithm.EthereumTransaction, Hash256.Sha256(unsigned)) { PayeePath = payee };
        var input =
            unsigned.Length <= LongestInline && payee is null
                ? new SubjectInput(new SigningSubject.EthereumTransaction(unsigned))
                : new SubjectInput(named, unsigned);
        return Task.FromResult(
            input with
            {
                From = from,
                FeeCeiling = FeeCeilingOption.Read(run.Get(_ceiling), EvmFamily.Instance, "ETH"),
            }
        );
    }
}
