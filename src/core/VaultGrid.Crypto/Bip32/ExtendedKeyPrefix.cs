namespace VaultGrid.Crypto;

/// <summary>
/// What the text of an extended public key starts with. Wallets read from it the network and the type of the account (SLIP-132).
/// </summary>
public enum ExtendedKeyPrefix
{
    /// <summary>Main network; says nothing of the type, or P2PKH.</summary>
    Xpub,

    /// <summary>Main network, P2WPKH behind P2SH.</summary>
    Ypub,

    /// <summary>Main network, P2WPKH.</summary>
    Zpub,

    /// <summary>Test networks; says nothing of the type, or P2PKH.</summary>
    Tpub,

    /// <summary>Test networks, P2WPKH behind P2SH.</summary>
    Upub,

    /// <summary>Test networks, P2WPKH.</summary>
    Vpub,
}
