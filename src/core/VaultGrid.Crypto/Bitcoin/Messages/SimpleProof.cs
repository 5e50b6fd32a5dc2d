using System.Collections.Immutable;

namespace VaultGrid.Crypto.Bitcoin;

/// <summary>
/// The simple form of BIP-322. One transaction, which can never be mined, pays to the address and holds the message's hash; the witness of
/// a second one, which spends it, is the signature.
/// </summary>
internal sealed class SimpleProof
{
    /// <summary>The longest text that is looked at: room for a script of 15 keys and their signatures.</summary>
    public const int MostText = 4096;

    private const byte OpReturn = 0x6A;

    private readonly LockingScript _script;
    private readonly SignatureHashes _hashes;
    private readonly SignatureHashes.SpentOutputs _spent;

    public SimpleProof(ReadOnlySpan<byte> message, LockingScript script)
    {
        _script = script;
        ToSpend = new BitcoinTransaction
        {
            Version = 0,
            Inputs =
            [
                new TransactionInput(new Outpoint(default, uint.MaxValue), 0)
                {
                    Script = (byte[])[0x00, Hash256.Length, .. TapHash.Tagged("BIP0322-signed-message"u8, message).AsSpan()],
                },
            ],
            Outputs = [new TransactionOutput(0, script.Bytes)],
        };
        ToSign = new BitcoinTransaction
        {
            Version = 0,
            Inputs = [new TransactionInput(new Outpoint(ToSpend.Id, 0), 0)],
            Outputs = [new TransactionOutput(0, (byte[])[OpReturn])],
        };
        (_hashes, _spent) = (new SignatureHashes(ToSign), new SignatureHashes.SpentOutputs(ToSpend.Outputs));
    }

    /// <summary>The transaction that holds the message: <c>to_spend</c>.</summary>
    public BitcoinTransaction ToSpend { get; }

    /// <summary>The one that is signed: <c>to_sign</c>.</summary>
    public BitcoinTransaction ToSign { get; }

    public static byte[] Write(ImmutableArray<ReadOnlyMemory<byte>> witness)
    {
        var writer = new BitcoinWriter();
        BitcoinTransaction.WriteWitness(writer, witness);
        return writer.ToArray();
    }

    public Hash256 HashForKey(ReadOnlySpan<byte> hashOfKey, SignatureHashType type) =>
        _hashes.Segwit(0, LockingScript.P2pkh(hashOfKey).Bytes.Span, 0, type);

    public Hash256 HashForTaproot(SignatureHashType type) => _hashes.Taproot(0, _spent, type);

    /// <summary>True where a witness satisfies the address: by its key, or by a script that takes signatures of some of its keys.</summary>
    public bool Verify(ReadOnlyMemory<byte> proof)
    {
        var reader = new BitcoinReader(proof);
        var witness = BitcoinTransaction.ReadWitness(ref reader);
        if (!reader.IsDone())
            return false;
        return _script.Kind switch
        {
            LockingScriptKind.P2tr => witness is [var signature] && IsSigned(signature.Span),
            LockingScriptKind.P2wsh => witness is [{ IsEmpty: true }, .. var signatures, var script]
                && LockingScript.P2wsh(script.Span).Equals(_script)
                && IsSigned(signatures, script),
            LockingScriptKind.P2wpkh or LockingScriptKind.P2sh => witness is [var signature, var key]
                && PublicKey.Parse(key.Span).Is(out var parsed, out _)
                && (LockingScript.P2wpkh(parsed).Equals(_script) || BitcoinAccountType.P2shP2wpkh.ScriptOf(parsed).Equals(_script))
                && IsSigned(signature.Span, parsed, HashForKey(Hash160.Of(key.Span), SignatureHashType.All)),
            _ => false,
        };
    }

    private bool IsSigned(ReadOnlySpan<byte> signature)
    {
        var type = signature.Length == SchnorrKeyPair.SignatureLength ? SignatureHashType.Default : SignatureHashType.All;
        return (
                type == SignatureHashType.Default || (signature.Length == SchnorrKeyPair.SignatureLength + 1 && signature[^1] == (byte)type)
            )
            && XOnlyPublicKey.Parse(_script.Payload).Is(out var key, out _)
            && key.Verify(HashForTaproot(type).AsSpan(), signature[..SchnorrKeyPair.SignatureLength]);
    }

    // The signatures stand in the order of their keys, so one pass finds them.
    private bool IsSigned(ImmutableArray<ReadOnlyMemory<byte>> signatures, ReadOnlyMemory<byte> code)
    {
        if (MultisigScript.Of(code) is not { } script || signatures.Length != script.Needed)
            return false;
        var (digest, found) = (_hashes.Segwit(0, code.Span, 0, SignatureHashType.All), 0);
        foreach (var key in script.Keys)
            if (
                found < signatures.Length
                && PublicKey.Parse(key.Span).Is(out var parsed, out _)
                && IsSigned(signatures[found].Span, parsed, digest)
            )
                found++;
        return found == signatures.Length;
    }

    // "All signatures must use the SIGHASH_ALL flag."
    private static bool IsSigned(ReadOnlySpan<byte> signature, PublicKey key, Hash256 digest) =>
        signature is [.., (byte)SignatureHashType.All]
        && EcdsaSignature.FromDer(signature[..^1]).Is(out var ecdsa, out _)
        && key.Verify(digest.AsSpan(), ecdsa);
}
