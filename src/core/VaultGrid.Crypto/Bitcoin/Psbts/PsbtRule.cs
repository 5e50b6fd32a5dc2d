using System.Buffers.Binary;

namespace VaultGrid.Crypto.Bitcoin;

/// <summary>What a field of a known type must look like, and in which version of PSBT it has a place.</summary>
/// <param name="Name">What it is, for people.</param>
/// <param name="Key">The form of what follows the type in its key.</param>
/// <param name="Value">The form of its value.</param>
/// <param name="Version">The only version that has it; null for all.</param>
internal sealed record PsbtRule(
    string Name,
    Predicate<ReadOnlyMemory<byte>> Key,
    Predicate<ReadOnlyMemory<byte>> Value,
    uint? Version = null
)
{
    // Below this number a lock time counts blocks, from it on seconds.
    private const uint FirstTime = 500_000_000;
    private const int MostTapLevels = 128;

    public static IReadOnlyDictionary<ulong, PsbtRule> OfGlobals { get; } =
        new Dictionary<ulong, PsbtRule>
        {
            [PsbtFields.Global.Transaction] = new("the unsigned transaction", Nothing, Any, 0),
            [PsbtFields.Global.ExtendedKey] = new("an extended public key", Bytes(ExtendedKeyText.PayloadLength), IsOrigin),
            [PsbtFields.Global.TransactionVersion] = new("the transaction's version", Nothing, Bytes(4), 2),
            [PsbtFields.Global.FallbackLockTime] = new("the fallback lock time", Nothing, Bytes(4), 2),
            [PsbtFields.Global.InputCount] = new("the number of inputs", Nothing, IsNumber, 2),
            [PsbtFields.Global.OutputCount] = new("the number of outputs", Nothing, IsNumber, 2),
            [PsbtFields.Global.Modifiable] = new("the flags of what may change", Nothing, Bytes(1), 2),
            [PsbtFields.Global.Version] = new("the version", Nothing, Bytes(4)),
        };

    public static IReadOnlyDictionary<ulong, PsbtRule> OfInputs { get; } =
        new Dictionary<ulong, PsbtRule>
        {
            [PsbtFields.Input.PreviousTransaction] = new("the previous transaction", Nothing, Any),
            [PsbtFields.Input.WitnessOutput] = new("the spent output", Nothing, IsOutput),
            [PsbtFields.Input.PartialSignature] = new("a signature", IsPublicKey, Some),
            [PsbtFields.Input.SignatureHashType] = new("the type of signature hash", Nothing, Bytes(4)),
            [PsbtFields.Input.RedeemScript] = new("the redeem script", Nothing, Any),
            [PsbtFields.Input.WitnessScript] = new("the witness script", Nothing, Any),
            [PsbtFields.Input.KeyOrigin] = new("a key's path", IsPublicKey, IsOrigin),
            [PsbtFields.Input.FinalScript] = new("the final script", Nothing, Any),
            [PsbtFields.Input.FinalWitness] = new("the final witness", Nothing, IsWitness),
            [PsbtFields.Input.FundsCommitment] = new("the commitment of a proof of funds", Nothing, Any),
            [PsbtFields.Input.Ripemd160] = new("a preimage of RIPEMD-160", Bytes(20), Any),
            [PsbtFields.Input.Sha256] = new("a preimage of SHA-256", Bytes(32), Any),
            [PsbtFields.Input.Hash160] = new("a preimage of HASH160", Bytes(20), Any),
            [PsbtFields.Input.Hash256] = new("a preimage of HASH256", Bytes(32), Any),
            [PsbtFields.Input.PreviousId] = new("the previous transaction's id", Nothing, Bytes(32), 2),
            [PsbtFields.Input.OutputIndex] = new("the spent output's index", Nothing, Bytes(4), 2),
            [PsbtFields.Input.Sequence] = new("the sequence number", Nothing, Bytes(4), 2),
            [PsbtFields.Input.LeastTime] = new(
                "the least lock time",
                Nothing,
                value => value.Length == 4 && BinaryPrimitives.ReadUInt32LittleEndian(value.Span) >= FirstTime,
                2
            ),
            [PsbtFields.Input.LeastHeight] = new(
                "the least lock height",
                Nothing,
                value => value.Length == 4 && BinaryPrimitives.ReadUInt32LittleEndian(value.Span) is > 0 and < FirstTime,
                2
            ),
            [PsbtFields.Input.TaprootSignature] = new("the taproot key's signature", Nothing, IsSchnorr),
            [PsbtFields.Input.TaprootScriptSignature] = new("a signature for a taproot script", Bytes(64), IsSchnorr),
            [PsbtFields.Input.TaprootLeaf] = new("a taproot script", IsControlBlock, Some),
            [PsbtFields.Input.TaprootKeyOrigin] = new("a taproot key's path", Bytes(32), IsTaprootOrigin),
            [PsbtFields.Input.TaprootInternalKey] = new("the taproot internal key", Nothing, Bytes(32)),
            [PsbtFields.Input.TaprootMerkleRoot] = new("the taproot Merkle root", Nothing, Bytes(32)),
        };

    public static IReadOnlyDictionary<ulong, PsbtRule> OfOutputs { get; } =
        new Dictionary<ulong, PsbtRule>
        {
            [PsbtFields.Output.RedeemScript] = new("the redeem script", Nothing, Any),
            [PsbtFields.Output.WitnessScript] = new("the witness script", Nothing, Any),
            [PsbtFields.Output.KeyOrigin] = new("a key's path", IsPublicKey, IsOrigin),
            [PsbtFields.Output.Amount] = new(
                "the amount",
                Nothing,
                value => value.Length == 8 && BinaryPrimitives.ReadUInt64LittleEndian(value.Span) <= TransactionOutput.MostAmount,
                2
            ),
            [PsbtFields.Output.Script] = new("the script", Nothing, Any, 2),
            [PsbtFields.Output.TaprootInternalKey] = new("the taproot internal key", Nothing, Bytes(32)),
            [PsbtFields.Output.TaprootTree] = new("the tree of taproot scripts", Nothing, Some),
            [PsbtFields.Output.TaprootKeyOrigin] = new("a taproot key's path", Bytes(32), IsTaprootOrigin),
        };

    private static bool Any(ReadOnlyMemory<byte> bytes) => true;

    private static bool Some(ReadOnlyMemory<byte> bytes) => !bytes.IsEmpty;

    private static bool Nothing(ReadOnlyMemory<byte> bytes) => bytes.IsEmpty;

    private static Predicate<ReadOnlyMemory<byte>> Bytes(int count) => bytes => bytes.Length == count;

    private static bool IsPublicKey(ReadOnlyMemory<byte> bytes) =>
        (bytes.Length, bytes.Span.IsEmpty ? 0 : bytes.Span[0])
            is
                (PublicKey.CompressedLength, 0x02 or 0x03)
                or
                (PublicKey.UncompressedLength, 0x04);

    // Fingerprint of the key at the top, and steps of 4 bytes.
    private static bool IsOrigin(ReadOnlyMemory<byte> bytes) => bytes.Length >= 4 && bytes.Length % 4 == 0;

    private static bool IsSchnorr(ReadOnlyMemory<byte> bytes) =>
        bytes.Length is SchnorrKeyPair.SignatureLength or SchnorrKeyPair.SignatureLength + 1;

    private static bool IsControlBlock(ReadOnlyMemory<byte> bytes) =>
        bytes.Length >= 33 && (bytes.Length - 33) % 32 == 0 && bytes.Length <= 33 + (32 * MostTapLevels);

    private static bool IsNumber(ReadOnlyMemory<byte> bytes)
    {
        var reader = new BitcoinReader(bytes);
        reader.CompactSize();
        return reader.IsDone();
    }

    private static bool IsOutput(ReadOnlyMemory<byte> bytes)
    {
        var reader = new BitcoinReader(bytes);
        var amount = reader.U64();
        reader.Bytes();
        return reader.IsDone() && amount <= TransactionOutput.MostAmount;
    }

    private static bool IsWitness(ReadOnlyMemory<byte> bytes)
    {
        var reader = new BitcoinReader(bytes);
        BitcoinTransaction.ReadWitness(ref reader);
        return reader.IsDone();
    }

    // The hashes of the scripts that the key signs for stand before its path.
    private static bool IsTaprootOrigin(ReadOnlyMemory<byte> bytes)
    {
        var reader = new BitcoinReader(bytes);
        reader.Take(reader.Count(Hash256.Length) * Hash256.Length);
        return reader.Fault is null && IsOrigin(reader.Take(reader.Left));
    }
}
