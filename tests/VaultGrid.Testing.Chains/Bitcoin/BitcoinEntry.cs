using NBitcoin;

namespace VaultGrid.Testing.Chains;

/// <summary>A transaction with the coins that it spends and makes.</summary>
internal sealed class BitcoinEntry(Transaction transaction, Coin[] inputs)
{
    public Transaction Transaction => transaction;

    public uint256 Id { get; } = transaction.GetHash();

    public IReadOnlyList<Coin> Inputs => inputs;

    public IReadOnlyList<Coin> Outputs { get; } = [.. transaction.Outputs.AsCoins().Where(coin => !coin.ScriptPubKey.IsUnspendable)];

    /// <summary>In virtual bytes.</summary>
    public int Size { get; } = transaction.GetVirtualSize();

    /// <summary>In satoshi.</summary>
    public long Fee => inputs.Sum(coin => coin.Amount.Satoshi) - transaction.TotalOut.Satoshi;

    public bool Spends(OutPoint coin) => inputs.Any(input => input.Outpoint == coin);

    public bool IsChildOf(BitcoinEntry parent) => inputs.Any(input => input.Outpoint.Hash == parent.Id);

    public bool IsSigned()
    {
        var validator = transaction.CreateValidator([.. inputs.Select(coin => coin.TxOut)]);
        return Enumerable.Range(0, inputs.Length).All(input => validator.ValidateInput(input).Error is null or ScriptError.OK);
    }
}
