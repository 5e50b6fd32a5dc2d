using NBitcoin;

namespace VaultGrid.Chain.Bitcoin;

/// <summary>
/// The size of an account's transaction with given outputs once it is signed, measured on one with placeholder signatures.
/// </summary>
internal sealed class SignedSize
{
    // ECDSA with a low s in DER, with its type; BIP-340; a compressed key.
    private const int EcdsaLength = 72,
        SchnorrLength = 64,
        KeyLength = 33;
    private const int WitnessScale = 4;

    // From this many inputs on, their count takes two bytes more.
    private const int LongCount = 0xFD,
        LongCountWeight = 2 * WitnessScale;

    private readonly int _weightWithOneInput,
        _inputWeight;

    public SignedSize(AccountScripts account, IEnumerable<Script> outputs)
    {
        var transaction = PsbtBuilder.NewTransaction();
        transaction.Outputs.AddRange(outputs.Select(script => new TxOut(Money.Zero, script)));
        var input = SignedInput(account);
        transaction.Inputs.Add(input);
        _weightWithOneInput = WeightOf(transaction);
        transaction.Inputs.Add(input);
        _inputWeight = WeightOf(transaction) - _weightWithOneInput;
    }

    /// <summary>The virtual bytes that one more input adds.</summary>
    public int OfInput => Virtual(_inputWeight);

    /// <summary>The most inputs with which nodes pass the transaction on.</summary>
    public int MostInputs => 1 + ((BitcoinTransaction.MostStandardWeight - _weightWithOneInput - LongCountWeight) / _inputWeight);

    /// <summary>The virtual bytes with so many inputs, at most.</summary>
    public int Longest(int inputs) => Virtual(WeightOf(inputs));

    /// <summary>The same where all signatures come out short, which raises the rate that a replacement has to beat.</summary>
    public int Shortest(int inputs) => Longest(inputs) - (2 * inputs);

    private static int Virtual(int weight) => (weight + WitnessScale - 1) / WitnessScale;

    private static int WeightOf(Transaction transaction) =>
        ((WitnessScale - 1) * transaction.GetSerializedSize(TransactionOptions.None))
        + transaction.GetSerializedSize(TransactionOptions.Witness);

    private static TxIn SignedInput(AccountScripts account)
    {
        var (signature, key) = (new byte[EcdsaLength], new byte[KeyLength]);
        return account.Account.Type switch
        {
            BitcoinAccountType.P2pkh => new TxIn(new Script(Op.GetPushOp(signature), Op.GetPushOp(key))),
            BitcoinAccountType.P2shP2wpkh => new TxIn(new Script(Op.GetPushOp(account.RedeemScriptAt(default)!.ToBytes())))
            {
                WitScript = new WitScript([signature, key]),
            },
            BitcoinAccountType.P2wpkh => new TxIn { WitScript = new WitScript([signature, key]) },
            BitcoinAccountType.P2tr => new TxIn { WitScript = new WitScript([new byte[SchnorrLength]]) },

            // CHECKMULTISIG takes an empty item first.
            _ => new TxIn
            {
                WitScript = new WitScript([
                    [],
                    .. Enumerable.Repeat(signature, account.Account.Wallet!.Needed),
                    account.WitnessScriptAt(default)!.ToBytes(),
                ]),
            },
        };
    }

    private int WeightOf(int inputs) => _weightWithOneInput + ((inputs - 1) * _inputWeight) + (inputs < LongCount ? 0 : LongCountWeight);
}
