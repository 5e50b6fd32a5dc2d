using NBitcoin;

namespace VaultGrid.Chain.Bitcoin;

/// <summary>Tells the address that an input spends from by the key or script that it shows. A taproot input shows none.</summary>
internal static class InputAddress
{
    // A witness of taproot ends in its signature, its control block or its annex (BIP-341).
    private const byte LeafVersion = 0xc0,
        Annex = 0x50;

    /// <summary>The addresses that inputs show, with an empty one for those that show none.</summary>
    public static string[] AllOf(IEnumerable<(Script Script, WitScript Witness)> inputs, BitcoinNetwork network) =>
        [.. inputs.Select(input => Of(input.Script, input.Witness, network) ?? "").Distinct()];

    public static string? Of(Script script, WitScript witness, BitcoinNetwork network) =>
        LockOf(script, witness) is { } spent ? OfSpent(spent, network) : null;

    public static string? OfSpent(Script spent, BitcoinNetwork network) =>
        Crypto.Bitcoin.BitcoinAddress.Of(LockingScript.Of(spent.ToBytes()), network)?.ToString();

    private static Script? LockOf(Script script, WitScript witness) =>
        (script.ToOps().Select(op => op.PushData).ToArray(), witness.Pushes.ToArray()) switch
        {
            ([], [_, var key]) when IsKey(key) => new WitKeyId(Hash160Of(key)).ScriptPubKey,
            ([], [_, .., [var first, ..] last]) when (first & 0xfe) != LeafVersion && first != Annex => new Script(last)
                .WitHash
                .ScriptPubKey,

            // Miners take further pushes before the signature, which must not make a key look like a script.
            ([_, .., { } key], []) when IsKey(key) => new NBitcoin.KeyId(Hash160Of(key)).ScriptPubKey,
            ([{ } nested], [_, ..]) => new Script(nested).Hash.ScriptPubKey,
            ([_, .., { } redeemed], []) => new Script(redeemed).Hash.ScriptPubKey,
            _ => null,
        };

    private static bool IsKey(byte[] bytes) => bytes is { Length: 33 } and [2 or 3, ..] or { Length: 65 } and [4, ..];

    private static uint160 Hash160Of(byte[] bytes) => NBitcoin.Crypto.Hashes.Hash160(bytes);
}
