namespace VaultGrid.Crypto.Bitcoin;

/// <summary>An output of the previous transaction that an input carries with it.</summary>
/// <param name="Transaction">The id that the transaction really has.</param>
/// <param name="Output">The output at the place that the input names; null where there is none.</param>
internal sealed record PreviousOutput(TransactionId Transaction, TransactionOutput? Output);

/// <summary>What an input spends: amount, script, and how its signatures are made.</summary>
public sealed class SpentOutput
{
    private SpentOutput(TransactionOutput output, bool isProven) => (Output, IsProven) = (output, isProven);

    /// <summary>Amount and locking script.</summary>
    public TransactionOutput Output { get; }

    /// <summary>
    /// True where the previous transaction proves them; else a signature may be good for a transaction that spends more than is shown.
    /// </summary>
    public bool IsProven { get; }

    /// <summary>The script that a spender satisfies: the one behind the hash of P2SH, else the output's own.</summary>
    internal LockingScript Inner { get; private init; } = null!;

    /// <summary>What signatures before taproot cover in the script's place; null where the PSBT doesn't have it.</summary>
    internal ReadOnlyMemory<byte>? Code { get; private init; }

    internal static Outcome<SpentOutput> Of(PsbtInput input, PreviousOutput? previous)
    {
        var (outpoint, claimed) = (input.Spends.Spends, Claimed(input.Map));
        if (previous is not null)
        {
            if (previous.Transaction != outpoint.Transaction)
                return input.Refuse($"its previous transaction is {previous.Transaction}, and it spends {outpoint}");
            if (previous.Output is not { } proven)
                return input.Refuse($"its previous transaction has no output {outpoint.Index}");
            if (claimed is { } shown && !shown.Equals(proven))
                return input.Refuse("what it says of the spent output isn't what the previous transaction says");
            return Checked(input, proven, isProven: true);
        }

        return claimed is { } alone
            ? Checked(input, alone, isProven: false)
            : input.Refuse("it doesn't say what it spends: whoever made the PSBT has to add the previous transaction");
    }

    private static Outcome<SpentOutput> Checked(PsbtInput input, TransactionOutput output, bool isProven)
    {
        var (locking, redeem, witness) = (
            LockingScript.Of(output.Script),
            input.Map.Find(PsbtFields.Input.RedeemScript),
            input.Map.Find(PsbtFields.Input.WitnessScript)
        );
        if (redeem is { } given && !locking.Equals(LockingScript.P2sh(given.Span)))
            return input.Refuse("its redeem script isn't the one that the spent output names");

        var inner = redeem is { } script ? LockingScript.Of(script) : locking;
        if (witness is { } program && !inner.Equals(LockingScript.P2wsh(program.Span)))
            return input.Refuse("its witness script isn't the one that the spent output names");
        if (!isProven && !inner.IsWitnessProgram)
        {
            return input.Refuse(
                locking.Kind == LockingScriptKind.P2sh && redeem is null
                    ? "it lacks the redeem script"
                    : "its signature wouldn't cover the amount: whoever made the PSBT has to add the previous transaction"
            );
        }

        return new SpentOutput(output, isProven)
        {
            Inner = inner,
            Code = inner.Kind switch
            {
                LockingScriptKind.P2wpkh => LockingScript.P2pkh(inner.Payload).Bytes,
                LockingScriptKind.P2wsh => witness,
                LockingScriptKind.P2sh => null,
                _ => inner.Bytes,
            },
        };
    }

    private static TransactionOutput? Claimed(PsbtMap map)
    {
        if (map.Find(PsbtFields.Input.WitnessOutput) is not { } value)
            return null;
        var reader = new BitcoinReader(value);
        return new TransactionOutput(reader.U64(), reader.Bytes());
    }
}
