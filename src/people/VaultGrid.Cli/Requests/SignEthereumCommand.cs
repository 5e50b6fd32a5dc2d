using System.CommandLine;

namespace VaultGrid.Cli.Requests;

internal sealed class SignEthereumCommand : SignRequestCommand
{
    // Longer ones, which create contracts, travel beside the request: in hex they would fill it.
    private const int LongestInline = 16 * 1024;

    private readonly Option<string?> _transaction;
    private readonly Option<string?> _raw;
    private readonly Option<string?> _ceiling;

    public SignEthereumCommand()
        : this(
            new Option<string?>("--transaction")
            {
                Description = "The transaction as JSON (samples/ethereum-transfer.json shows the form), or unsigned in 0x hex",
                HelpName = "FILE",
            },
            new Option<string?>("--raw") { Description = "The unsigned transaction as 0x hex, instead of a file", HelpName = "0x…" },
            FeeCeilingOption.Option()
        ) { }

    private SignEthereumCommand(Option<string?> transaction, Option<string?> raw, Option<string?> ceiling)
        : base(
            "sign-ethereum",
            "Write a request to sign an Ethereum transaction",
            "vaultgrid request new sign-ethereum --cluster 1 --key treasury --path \"m/44'/60'/0'/0/0\" --transaction samples/ethereum-transfer.json --purpose 'invoice 17' --out request.json",
            transaction,
            raw,
            ceiling
        ) => (_transaction, _raw, _ceiling) = (transaction, raw, ceiling);

    protected override Task<SubjectInput> ReadAsync(Invocation run, ClusterId cluster, KeyId key, DerivationPath path)
    {
        var (transaction, from) = (run.Get(_transaction), run.Get(_raw)) switch
        {
            ({ } file, null) => TransactionFile.Read(file),
            (null, { } hex) => (TransactionFile.ReadRaw(hex), null),
            _ => throw CommandEndedException.Usage("give either --transaction or --raw"),
        };
        var unsigned = transaction.EncodeUnsigned();
        var input =
            unsigned.Length <= LongestInline
                ? new SubjectInput(new SigningSubject.EthereumTransaction(unsigned))
                : SubjectInput.Of(SigningAlgorithm.EthereumTransaction, unsigned);
        return Task.FromResult(
            input with
            {
                From = from,
                FeeCeiling = FeeCeilingOption.Read(run.Get(_ceiling), SigningAlgorithm.EthereumTransaction),
            }
        );
    }
}
