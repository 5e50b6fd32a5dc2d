namespace VaultGrid.Chain.Bitcoin;

/// <summary>Values as Bitcoin Core's RPC writes them.</summary>
internal static class BitcoinJson
{
    /// <summary>An amount in bitcoin, read as a decimal: a double would lose satoshi.</summary>
    public static ulong Satoshi(this JsonElement json) =>
        (ulong)(json.GetDecimal() * BitcoinAmount.SatoshiPerBitcoin) is <= TransactionOutput.MostAmount and var satoshi
            ? satoshi
            : throw new OverflowException();

    /// <summary>The id of a transaction or block, which is written backwards.</summary>
    public static TransactionId Id(this JsonElement json, string name)
    {
        var bytes = Convert.FromHexString(json.Text(name));
        Array.Reverse(bytes);
        return new(new Hash256(bytes));
    }
}
