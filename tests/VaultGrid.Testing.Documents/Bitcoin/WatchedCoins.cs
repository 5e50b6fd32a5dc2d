using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Testing;

/// <summary>Coins of an account, as somebody has them who knows its extended public key alone.</summary>
public static class WatchedCoins
{
    /// <summary>
    /// A PSBT (BIP-174) that spends a million satoshi at each of an account's receiving addresses, at most five, and pays all but a fee to
    /// somebody.
    /// </summary>
    public static byte[] Spending(ExtendedPublicKey account, params uint[] indexes) => Spending(account, null, indexes);

    /// <summary>
    /// The same with half a million satoshi that return to a place below the account. Inputs may name the account's path.
    /// </summary>
    public static byte[] Spending(ExtendedPublicKey account, (uint Branch, uint Index)? change, uint[] indexes, string named = "m")
    {
        var (inputs, maps) = (new List<TransactionInput>(), new List<byte[]>());
        foreach (var index in indexes)
        {
            var key = account.Derive(0, index).Value.PublicKey;
            var previous = new BitcoinTransaction
            {
                Inputs = [new TransactionInput(new Outpoint(new TransactionId(Hash256.Sha256([(byte)index])), 0))],
                Outputs = [new TransactionOutput(1_000_000, LockingScript.P2wpkh(key).Bytes)],
            };
            inputs.Add(new TransactionInput(new Outpoint(previous.Id, 0)));
            var steps = DerivationPath.Parse($"{named}/0/{index}").Value.Steps;
            byte[] origin = [.. BitConverter.GetBytes(0), .. steps.ToArray().SelectMany(BitConverter.GetBytes)];
            maps.Add([
                1,
                0,
                (byte)previous.ToBytes().Length,
                .. previous.ToBytes(),
                34,
                6,
                .. key.Compressed,
                (byte)origin.Length,
                .. origin,
                0,
            ]);
        }

        var somebody = new byte[22];
        somebody[1] = 20;
        const ulong Change = 500_000;
        var (left, returned) = (((ulong)indexes.Length * 1_000_000) - 1000, new List<TransactionOutput>());
        if (change is var (branch, place))
        {
            var key = account.Derive(branch, place).Value.PublicKey;
            returned.Add(new TransactionOutput(Change, LockingScript.P2wpkh(key).Bytes));
            maps.Add([34, 2, .. key.Compressed, 12, 0, 0, 0, 0, .. BitConverter.GetBytes(branch), .. BitConverter.GetBytes(place), 0]);
            left -= Change;
        }

        var unsigned = new BitcoinTransaction
        {
            Inputs = [.. inputs],
            Outputs = [.. returned, new TransactionOutput(left, somebody)],
        }.ToBytes();
        return [0x70, 0x73, 0x62, 0x74, 0xFF, 1, 0, (byte)unsigned.Length, .. unsigned, 0, .. maps.SelectMany(map => map), 0];
    }
}
