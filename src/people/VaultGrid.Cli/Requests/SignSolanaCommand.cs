namespace VaultGrid.Cli.Requests;

/// <summary>Beside <c>key sign</c>, for a request that is written offline or has a fee ceiling.</summary>
internal sealed class SignSolanaCommand()
    : SignRequestCommand(
        "sign-solana",
        "Write a request to sign a Solana transaction",
        "vaultgrid request new sign-solana --cluster 1 --key sol --path m/44/501/0/0/0 --transaction payout.b64 --purpose 'withdrawal 17' --out request.json"
    )
{
    private const SigningAlgorithm Algorithm = SigningAlgorithm.SolanaTransaction;

    private readonly Option<string> _transaction = Inputs.Required(
        "--transaction FILE",
        "The message or the whole transaction, in Base64, Base58 or hex"
    );
    private readonly Option<DerivationPath?> _payeePath = PayeePathOption.Option();
    private readonly SolanaOptions _solana = new();
    private readonly Option<string?> _ceiling = FeeCeilingOption.Option();

    protected override Task<SubjectInput> ReadAsync(Invocation run, ClusterId cluster, KeyId key, DerivationPath path)
    {
        var document = _solana.AddTo(run, Algorithm, AnyTransactionFile.Load(run.Get(_transaction)).Read(Algorithm));
        var ceiling = FeeCeilingOption.Read(run.Get(_ceiling), SolanaFamily.Instance, SolanaFamily.Instance.Coin);
        if (ceiling is not null && Model.Solana.SolanaDocument.Parse(document).OrEnd().NonceBlockhash is null)
            throw CommandEndedException.Usage(
                "--fee-ceiling needs a durable nonce and --nonce-blockhash: any other replacement would be a second payment"
            );
        var subject = new SigningSubject.Document(Algorithm, Hash256.Sha256(document)) { PayeePath = run.Get(_payeePath) };
        return Task.FromResult(new SubjectInput(subject, document) { FeeCeiling = ceiling });
    }
}
