using NBitcoin;

namespace VaultGrid.Testing.Chains;

/// <summary>A stranger with one P2WPKH address.</summary>
internal sealed class BitcoinPayer(int number)
{
    // One input and two outputs have fewer virtual bytes.
    private const int PaymentSize = 160;

    private static readonly Money LeastChange = Money.Satoshis(1000);

    private readonly PubKey _key = new(Strangers.Payer(number).Compressed);
    private uint _payments;

    public Script Script => field ??= _key.WitHash.ScriptPubKey;

    /// <summary>Pays from the first of its own coins that suffices. The payee has output 0.</summary>
    public Transaction Pay(TxOut payee, long rate, IEnumerable<Coin> unspent)
    {
        var cost = payee.Value + Money.Satoshis(rate * PaymentSize);
        var coin = unspent.FirstOrDefault(coin => coin.ScriptPubKey == Script && coin.Amount >= cost + LeastChange)
            ?? throw new InvalidOperationException($"Payer {number} has no coin of {cost} BTC.");

        // By its sequence, no payment gets the id of one that was dropped.
        var transaction = Network.RegTest.CreateTransaction();
        transaction.Inputs.Add(new TxIn(coin.Outpoint) { Sequence = uint.MaxValue - _payments++ });
        transaction.Outputs.Add(payee);
        transaction.Outputs.Add(coin.Amount - cost, Script);

        var digest = transaction.GetSignatureHash(
            coin.GetScriptCode(),
            0,
            SigHash.All,
            coin.TxOut,
            HashVersion.WitnessV0,
            transaction.PrecomputeTransactionData([coin.TxOut])
        );
        var signature = Strangers.Sign(number, digest.ToBytes());
        transaction.Inputs[0].WitScript = new(Op.GetPushOp([.. signature.ToDer(), (byte)SigHash.All]), Op.GetPushOp(_key.ToBytes()));
        return transaction;
    }
}
