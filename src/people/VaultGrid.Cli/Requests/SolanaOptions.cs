using VaultGrid.Model.Solana;

namespace VaultGrid.Cli.Requests;

/// <summary>What the bytes of a Solana transaction don't tell.</summary>
internal sealed class SolanaOptions : OptionGroup
{
    private readonly Option<string[]> _cosigners = Inputs.Repeated(
        "--cosigner PATH",
        "Solana: another account of the key that signs too; may be given again"
    );
    private readonly Option<string?> _blockhash = Inputs.Optional(
        "--nonce-blockhash HASH",
        "Solana: the blockhash from which the durable nonce was made, so that transactions of that nonce count as the same payment"
    );

    /// <summary>A document with what was given.</summary>
    public byte[] AddTo(Invocation run, SigningAlgorithm? algorithm, byte[] document)
    {
        if (All.FirstOrDefault(run.IsGiven) is not { } given)
            return document;
        if (algorithm != SigningAlgorithm.SolanaTransaction)
            throw CommandEndedException.Usage($"{given.Name} is for a Solana transaction");
        var read = SolanaDocument.Parse(document).OrEnd();
        return (
            read with
            {
                NonceBlockhash = run.Get(_blockhash) is { } hash ? PastedText.Join(hash) : read.NonceBlockhash,
                Cosigners = run.IsGiven(_cosigners)
                    ? [.. run.Get(_cosigners).Select(path => DerivationPath.Parse(path).OrEnd(_cosigners.Name))]
                    : read.Cosigners,
            }
        ).ToBytes();
    }
}
