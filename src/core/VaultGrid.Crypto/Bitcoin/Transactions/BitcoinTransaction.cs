using System.Collections.Immutable;

namespace VaultGrid.Crypto.Bitcoin;

/// <summary>A Bitcoin transaction, signed or not.</summary>
public sealed class BitcoinTransaction
{
    /// <summary>The longest transaction in bytes: no block has room for more (BIP-141).</summary>
    public const int MaxLength = 4_000_000;

    /// <summary>The heaviest transaction that nodes pass on; <see cref="Weight"/>.</summary>
    public const int MostStandardWeight = 400_000;

    // Outpoint, no script, sequence; amount, no script.
    private const int LeastInput = 41,
        LeastOutput = 9;

    private TransactionId? _id;

    /// <summary>Its version; 2 where nothing else is meant.</summary>
    public uint Version { get; init; } = 2;

    /// <summary>What it spends.</summary>
    public required ImmutableArray<TransactionInput> Inputs { get; init; }

    /// <summary>What it pays.</summary>
    public required ImmutableArray<TransactionOutput> Outputs { get; init; }

    /// <summary>The block (below 500,000,000) or time from which it may be mined, unless all sequences are final.</summary>
    public uint LockTime { get; init; }

    /// <summary>Its id. Signatures in witnesses don't change it.</summary>
    public TransactionId Id => _id ??= TransactionId.Of(Serialised(withWitnesses: false));

    /// <summary>What it takes of a block's 4,000,000: three times its bytes without witnesses, and all of its bytes (BIP-141).</summary>
    public int Weight => (3 * Serialised(withWitnesses: false).Length) + ToBytes().Length;

    /// <summary>A quarter of its weight, rounded up: what fee rates are counted by.</summary>
    public int VirtualSize => (Weight + 3) / 4;

    private bool HasWitnesses => Inputs.Any(input => input.Witness.Length > 0);

    /// <summary>Reads a transaction as the network carries it. Strict: one transaction has one encoding.</summary>
    /// <returns>The transaction, or <see cref="RefusalCode.TransactionMalformed"/>.</returns>
    public static Outcome<BitcoinTransaction> Parse(ReadOnlySpan<byte> bytes) =>
        bytes.Length <= MaxLength
            ? From(bytes.ToArray())
            : new Refusal(RefusalCode.InputTooLarge, $"a Bitcoin transaction has at most {MaxLength} bytes, not {bytes.Length}");

    /// <summary>As the network carries it.</summary>
    public byte[] ToBytes() => Serialised(HasWitnesses);

    /// <summary>The same without signatures: what signers start from.</summary>
    internal BitcoinTransaction Unsigned() =>
        new()
        {
            Version = Version,
            Inputs = [.. Inputs.Select(input => new TransactionInput(input.Spends, input.Sequence))],
            Outputs = Outputs,
            LockTime = LockTime,
        };

    /// <summary>Reads a transaction in place: its scripts are parts of these bytes, which nobody changes any more.</summary>
    /// <param name="owned">The bytes.</param>
    /// <param name="bare">
    /// True where witnesses have no place (BIP-174): then there may be no inputs yet, which would look like the mark of witnesses.
    /// </param>
    internal static Outcome<BitcoinTransaction> From(ReadOnlyMemory<byte> owned, bool bare = false)
    {
        var reader = new BitcoinReader(owned);
        var version = reader.U32();
        var hasWitnesses = !bare && reader.IsNext([0, 1]);
        if (hasWitnesses)
            reader.Take(2);

        var inputs = ImmutableArray.CreateBuilder<TransactionInput>(reader.Count(LeastInput));
        for (var left = inputs.Capacity; left > 0; left--)
        {
            var spends = new Outpoint(new TransactionId(reader.Hash()), reader.U32());
            var script = reader.Bytes();
            inputs.Add(new TransactionInput(spends, reader.U32()) { Script = script });
        }

        var outputs = ImmutableArray.CreateBuilder<TransactionOutput>(reader.Count(LeastOutput));
        for (var left = outputs.Capacity; left > 0; left--)
            outputs.Add(new TransactionOutput(reader.U64(), reader.Bytes()));
        if (hasWitnesses)
            ReadWitnesses(ref reader, inputs);

        var transaction = new BitcoinTransaction
        {
            Version = version,
            Inputs = inputs.MoveToImmutable(),
            Outputs = outputs.MoveToImmutable(),
            LockTime = reader.U32(),
        };
        if (!reader.IsDone())
            return Malformed(reader.Fault!);
        if (!bare && (transaction.Inputs.IsEmpty || transaction.Outputs.IsEmpty))
            return Malformed("it has no inputs or no outputs");
        if (transaction.Outputs.Any(output => output.Amount > TransactionOutput.MostAmount))
            return Malformed("an output pays more than there can be");
        return hasWitnesses && !transaction.HasWitnesses ? Malformed("it has the mark of witnesses and none") : transaction;
    }

    private static void ReadWitnesses(ref BitcoinReader reader, ImmutableArray<TransactionInput>.Builder inputs)
    {
        for (var i = 0; i < inputs.Count; i++)
        {
            var items = ReadWitness(ref reader);
            if (items.Length > 0)
                inputs[i] = inputs[i] with { Witness = items };
        }
    }

    /// <summary>Reads one input's witness: how many items, then each behind its length.</summary>
    internal static ImmutableArray<ReadOnlyMemory<byte>> ReadWitness(ref BitcoinReader reader)
    {
        var items = ImmutableArray.CreateBuilder<ReadOnlyMemory<byte>>(reader.Count(1));
        for (var left = items.Capacity; left > 0; left--)
            items.Add(reader.Bytes());
        return items.MoveToImmutable();
    }

    /// <summary>Writes one input's witness.</summary>
    internal static void WriteWitness(BitcoinWriter writer, ImmutableArray<ReadOnlyMemory<byte>> witness)
    {
        writer.CompactSize((ulong)witness.Length);
        foreach (var item in witness)
            writer.Bytes(item.Span);
    }

    private byte[] Serialised(bool withWitnesses)
    {
        var writer = new BitcoinWriter().U32(Version);
        if (withWitnesses)
            writer.Raw([0, 1]);
        writer.CompactSize((ulong)Inputs.Length);
        foreach (var input in Inputs)
            writer.Outpoint(input.Spends).Bytes(input.Script.Span).U32(input.Sequence);
        writer.CompactSize((ulong)Outputs.Length);
        foreach (var output in Outputs)
            writer.Output(output);
        if (withWitnesses)
            foreach (var input in Inputs)
                WriteWitness(writer, input.Witness);
        return writer.U32(LockTime).ToArray();
    }

    private static Refusal Malformed(string what) => new(RefusalCode.TransactionMalformed, $"not a Bitcoin transaction: {what}");
}
