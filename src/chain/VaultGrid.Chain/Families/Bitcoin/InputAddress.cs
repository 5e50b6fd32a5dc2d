using NBitcoin;

namespace VaultGrid.Chain.Bitcoin;

/// <summary>Tells the address that an input spends from by the key or script that it shows. A taproot input shows none.</summary>
internal static class InputAddress
{
    // A witness of taproot ends in its signature, its control block or its annex (BIP-341).
    private const byte LeafVersion = 0xc0,
        Annex = 0x50;

    // Each deposit of a transaction stores them.
    private const int MostSenders = 100;

    /// <summary>The addresses that inputs show, with an empty one at the end where that is not all of them.</summary>
    public static string[] AllOf(IEnumerable<(Script Script, WitScript Witness)> inputs, BitcoinNetwork network)
    {
        var all = inputs.Select(input => Of(input.Script, input.Witness, network)).Distinct().ToList();
        string[] shown = [.. all.OfType<string>().Take(MostSenders)];
        return shown.Length < all.Count ? [.. shown, ""] : shown;
    }

    public static string? Of(Script script, WitScript witness, BitcoinNetwork network) =>
        LockOf(script, witness) is { } spent
            ? Crypto.Bitcoin.BitcoinAddress.Of(LockingScript.Of(spent.ToBytes()), network)?.ToString()
            : null;

    private static Script? LockOf(Script script, WitScript witness) =>
        (script.ToOps().Select(op => op.PushData).ToArray(), witness.Pushes.ToArray()) switch
        {
            ([], [_, var key]) when IsKey(key) => new WitKeyId(Hash160Of(key)).ScriptPubKey,
            ([], [_, .., [var first, ..] last]) when (first & 0xfe) != LeafVersion && first != Annex => new Script(last)
                .WitHash
                .ScriptPubKey,
            ([_, { } key], []) when IsKey(key) => new NBitcoin.KeyId(Hash160Of(key)).ScriptPubKey,
            ([{ } nested], [_, ..]) => new Script(nested).Hash.ScriptPubKey,
            ([_, .., { } redeemed], []) => new Script(redeemed).Hash.ScriptPubKey,
            _ => null,
        };

    private static bool IsKey(byte[] bytes) => bytes is { Length: 33 } and [2 or 3, ..] or { Length: 65 } and [4, ..];

    private static uint160 Hash160Of(byte[] bytes) => NBitcoin.Crypto.Hashes.Hash160(bytes);
}
