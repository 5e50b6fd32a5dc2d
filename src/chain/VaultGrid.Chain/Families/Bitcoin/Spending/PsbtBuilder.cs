using NBitcoin;

namespace VaultGrid.Chain.Bitcoin;

/// <summary>A coin with the transaction that created it, without witnesses.</summary>
internal sealed record ProvenCoin(Coin Coin, Transaction Previous);

/// <summary>An output to build, with its place where it is the account's own.</summary>
internal sealed record PlannedOutput(Script Script, ulong Amount, Place? Place = null)
{
    /// <summary>The least amount that nodes pass on in such an output.</summary>
    public ulong Dust => Script.IsUnspendable ? 0 : (ulong)new TxOut(Money.Zero, Script).GetDustThreshold().Satoshi;

    public TxOut ToTxOut() => new(Money.Satoshis(Amount), Script);
}

/// <summary>Builds PSBTs of version 0 with NBitcoin.</summary>
internal static class PsbtBuilder
{
    // Outpoint, empty script and sequence in the unsigned transaction, and the end of the input's map.
    private const int BareInputLength = 36 + 1 + 4 + 1;

    // Signals BIP-125, and sets no relative lock time.
    private const uint Replaceable = 0xFFFF_FFFD;

    /// <summary>Transactions and PSBTs are written alike on all networks, and no address is made here.</summary>
    public static Network AnyNetwork => Network.Main;

    public static Transaction NewTransaction()
    {
        var transaction = AnyNetwork.CreateTransaction();
        transaction.Version = 2;
        return transaction;
    }

    /// <summary>A PSBT with the inputs and outputs in this order, and all that signers need to know of them.</summary>
    public static PSBT Build(AccountScripts account, IReadOnlyList<ProvenCoin> coins, IReadOnlyList<PlannedOutput> outputs)
    {
        var transaction = NewTransaction();
        foreach (var (coin, previous) in coins)
            transaction.Inputs.Add(new TxIn(new OutPoint(previous, coin.Outpoint.Index)) { Sequence = Replaceable });

        var psbt = WithOutputs(account, transaction, outputs);
        foreach (var (input, (coin, previous)) in psbt.Inputs.Zip(coins))
        {
            // A taproot signature covers all amounts. Other signers need the previous transaction as proof.
            if (!account.IsTaproot)
                input.NonWitnessUtxo = previous;
            if (account.Account.Type != BitcoinAccountType.P2pkh)
                input.WitnessUtxo = previous.Outputs[coin.Outpoint.Index];
            account.Describe(input, new Place(coin.Branch, coin.Index));
        }

        return psbt;
    }

    /// <summary>A PSBT with the version, lock time and inputs of another, without their signatures, and with other outputs.</summary>
    public static PSBT Rebuild(AccountScripts account, PSBT last, IReadOnlyList<PlannedOutput> outputs)
    {
        var transaction = last.GetGlobalTransaction();
        transaction.Outputs.Clear();

        var psbt = WithOutputs(account, transaction, outputs);
        foreach (var (input, before) in psbt.Inputs.Zip(last.Inputs))
        {
            (input.NonWitnessUtxo, input.WitnessUtxo) = (before.NonWitnessUtxo, before.WitnessUtxo);
            if (account.PlaceOf(before) is { } place)
                account.Describe(input, place);
            else
                (input.RedeemScript, input.WitnessScript) = (before.RedeemScript, before.WitnessScript);
        }

        return psbt;
    }

    /// <summary>The bytes that a coin adds to a PSBT. Each input carries its own copy of the previous transaction.</summary>
    public static int LengthOf(AccountScripts account, ProvenCoin coin) =>
        BareInputLength + Build(account, [coin], []).Inputs[0].ToBytes().Length;

    /// <summary>The bytes of a PSBT with these outputs, before any coin is added.</summary>
    public static int LengthOf(AccountScripts account, IReadOnlyList<PlannedOutput> outputs)
    {
        // Without any input, a transaction would be read as one with witnesses.
        var transaction = NewTransaction();
        transaction.Inputs.Add(new TxIn());
        return WithOutputs(account, transaction, outputs).ToBytes().Length;
    }

    private static PSBT WithOutputs(AccountScripts account, Transaction transaction, IReadOnlyList<PlannedOutput> outputs)
    {
        transaction.Outputs.AddRange(outputs.Select(output => output.ToTxOut()));
        var psbt = PSBT.FromTransaction(transaction, AnyNetwork, PSBTVersion.PSBTv0);
        foreach (var (output, planned) in psbt.Outputs.Zip(outputs))
        {
            if (planned.Place is { } place)
                account.Describe(output, place);
        }

        return psbt;
    }
}
