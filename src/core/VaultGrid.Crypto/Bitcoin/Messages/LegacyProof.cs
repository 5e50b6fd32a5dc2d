namespace VaultGrid.Crypto.Bitcoin;

/// <summary>The 65 bytes of BIP-137: a header that says which of four keys signed and how its address is made, r, s.</summary>
internal static class LegacyProof
{
    public const int Length = 1 + EcdsaSignature.CompactLength;

    // Headers start here for uncompressed keys; four further for each: compressed (P2PKH), P2WPKH behind P2SH, P2WPKH.
    private const int Uncompressed = 27,
        Compressed = 31,
        Nested = 35,
        Segwit = 39,
        End = 43;

    /// <summary>The signature's bytes; null where it is none of the key.</summary>
    public static byte[]? Write(Hash256 digest, KeySignature signature, LockingScript script)
    {
        var header = script.Kind switch
        {
            LockingScriptKind.P2sh => Nested,
            LockingScriptKind.P2wpkh => Segwit,
            _ => Compressed,
        };
        for (var id = 0; id < 4; id++)
        {
            if (!EcdsaSignature.FromCompact(signature.Signature.Span, id).Is(out var ecdsa, out _))
                return null;
            ecdsa = ecdsa.ToLowS();
            if (ecdsa.Recover(digest.AsSpan()).Is(out var key, out _) && PublicBytes.Equal(key.Compressed, signature.PublicKey.Span))
                return [(byte)(header + ecdsa.RecoveryId!.Value), .. ecdsa.Compact];
        }

        return null;
    }

    public static bool Verify(Hash256 digest, ReadOnlySpan<byte> proof, LockingScript script)
    {
        var header = proof[0];
        if (header is < Uncompressed or >= End)
            return false;
        if (
            !EcdsaSignature.FromCompact(proof[1..], (header - Uncompressed) % 4).Is(out var ecdsa, out _)
            || !ecdsa.Recover(digest.AsSpan()).Is(out var key, out _)
        )
            return false;

        // Some wallets write the header of P2PKH for every kind of address.
        return header switch
        {
            < Compressed => script.Equals(LockingScript.P2pkh(Hash160.Of(key.ToUncompressed()))),
            < Nested => Array.Exists([BitcoinAccountType.P2pkh, BitcoinAccountType.P2shP2wpkh, BitcoinAccountType.P2wpkh], type =>
                type.ScriptOf(key).Equals(script)
            ),
            < Segwit => BitcoinAccountType.P2shP2wpkh.ScriptOf(key).Equals(script),
            _ => LockingScript.P2wpkh(key).Equals(script),
        };
    }
}
