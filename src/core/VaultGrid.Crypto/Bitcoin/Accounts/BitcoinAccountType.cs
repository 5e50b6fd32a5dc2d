namespace VaultGrid.Crypto.Bitcoin;

/// <summary>How an account of a wallet locks its outputs. Each has a purpose number of its own: the first step of its paths.</summary>
public enum BitcoinAccountType
{
    /// <summary>BIP-44: <c>1…</c>.</summary>
    P2pkh,

    /// <summary>BIP-49, P2WPKH behind P2SH: <c>3…</c>.</summary>
    P2shP2wpkh,

    /// <summary>BIP-84: <c>bc1q…</c>.</summary>
    P2wpkh,

    /// <summary>BIP-86, by the key alone: <c>bc1p…</c>.</summary>
    P2tr,

    /// <summary>BIP-48, by some keys of several: <c>bc1q…</c>. What it locks is <see cref="MultisigWallet"/>'s to say.</summary>
    P2wsh,
}

/// <summary>What follows from a <see cref="BitcoinAccountType"/>.</summary>
public static class BitcoinAccountTypes
{
    /// <summary>Those of a single key, in the order of their purposes.</summary>
    public static IReadOnlyList<BitcoinAccountType> OfOneKey { get; } =
    [BitcoinAccountType.P2pkh, BitcoinAccountType.P2shP2wpkh, BitcoinAccountType.P2wpkh, BitcoinAccountType.P2tr];

    /// <summary>The name in answers, such as <c>p2wpkh</c>.</summary>
    public static string Name(this BitcoinAccountType type) =>
        type switch
        {
            BitcoinAccountType.P2pkh => "p2pkh",
            BitcoinAccountType.P2shP2wpkh => "p2sh-p2wpkh",
            BitcoinAccountType.P2wpkh => "p2wpkh",
            BitcoinAccountType.P2tr => "p2tr",
            BitcoinAccountType.P2wsh => "p2wsh",
            _ => throw Unlisted(type),
        };

    /// <summary>The first step of its paths, hardened or not: 44, 49, 84, 86 or 48.</summary>
    public static uint Purpose(this BitcoinAccountType type) =>
        type switch
        {
            BitcoinAccountType.P2pkh => 44,
            BitcoinAccountType.P2shP2wpkh => 49,
            BitcoinAccountType.P2wpkh => 84,
            BitcoinAccountType.P2tr => 86,
            BitcoinAccountType.P2wsh => 48,
            _ => throw Unlisted(type),
        };

    /// <summary>The script that locks what is paid to a key of such an account.</summary>
    /// <exception cref="ArgumentOutOfRangeException">It takes several keys.</exception>
    public static LockingScript ScriptOf(this BitcoinAccountType type, PublicKey key) =>
        type switch
        {
            BitcoinAccountType.P2pkh => LockingScript.P2pkh(key),
            BitcoinAccountType.P2shP2wpkh => LockingScript.P2sh(LockingScript.P2wpkh(key).Bytes.Span),
            BitcoinAccountType.P2wpkh => LockingScript.P2wpkh(key),
            BitcoinAccountType.P2tr => LockingScript.P2tr(key),
            _ => throw Unlisted(type),
        };

    /// <summary>The address that pays to a key of such an account.</summary>
    public static BitcoinAddress AddressOf(this BitcoinAccountType type, PublicKey key, BitcoinNetwork network) =>
        BitcoinAddress.Of(type.ScriptOf(key), network) ?? throw new InvalidOperationException("Each of these scripts has an address.");

    /// <summary>
    /// What a signature and all that comes with it add to a transaction's weight for each input; of several keys at least.
    /// </summary>
    public static int SigningWeight(this BitcoinAccountType type) =>
        type switch
        {
            // A signature of 72 bytes and a key of 33, each behind its length. Scripts count four times.
            BitcoinAccountType.P2pkh => 4 * 107,
            BitcoinAccountType.P2shP2wpkh => (4 * 23) + 108,
            BitcoinAccountType.P2wpkh or BitcoinAccountType.P2wsh => 108,
            BitcoinAccountType.P2tr => 66,
            _ => throw Unlisted(type),
        };

    /// <summary>What wallets expect an extended public key of such an account to start with.</summary>
    public static ExtendedKeyPrefix PrefixOn(this BitcoinAccountType type, BitcoinNetwork network) =>
        (type, network) switch
        {
            (BitcoinAccountType.P2shP2wpkh, BitcoinNetwork.Mainnet) => ExtendedKeyPrefix.Ypub,
            (BitcoinAccountType.P2wpkh, BitcoinNetwork.Mainnet) => ExtendedKeyPrefix.Zpub,
            (_, BitcoinNetwork.Mainnet) => ExtendedKeyPrefix.Xpub,
            (BitcoinAccountType.P2shP2wpkh, _) => ExtendedKeyPrefix.Upub,
            (BitcoinAccountType.P2wpkh, _) => ExtendedKeyPrefix.Vpub,
            _ => ExtendedKeyPrefix.Tpub,
        };

    private static ArgumentOutOfRangeException Unlisted(BitcoinAccountType type) => new(nameof(type), type, "Not a type of account.");
}
