using System.Buffers.Binary;
using System.Runtime.InteropServices;

namespace VaultGrid.Chain.Evm;

/// <summary>
/// A receipt's transfers of tokens, and whether its logs are all there. A log that is missing or doubled would give the ones behind it
/// other places, and so other ids.
/// </summary>
internal sealed class ReceiptLogs
{
    private const int BloomBits = 2048;

    private readonly List<EthereumAddress> _contracts = [];
    private readonly List<Hash256> _topics = [];

    /// <summary>By the place in the receipt: a log's own index counts through the block, so it changes in a reorganisation.</summary>
    public List<(int Place, TokenTransfer Transfer)> Transfers { get; } = [];

    public int Count => _contracts.Count;

    /// <summary>The index that the first log has in its block.</summary>
    public ulong FirstIndex { get; private set; }

    /// <summary>False where the logs' indexes skip or repeat one, or a log is of a lost block.</summary>
    public bool AreInOrder { get; private set; } = true;

    public byte[] Bloom { get; set; } = [];

    /// <summary>False for a receipt without a list of logs.</summary>
    public bool AreRead { get; private set; }

    public void Read(ref Utf8JsonReader json)
    {
        for (json.Expect(JsonTokenType.StartArray); json.NextItem(); )
            ReadLog(ref json);
        AreRead = true;
    }

    /// <summary>False where the receipt's Bloom filter tells of a log that isn't there (yellow paper, 4.3.1).</summary>
    public bool FillBloom() => Fill(Bloom, [this]);

    /// <summary>The same for the filter of several receipts, which a header has.</summary>
    public static bool Fill(ReadOnlySpan<byte> bloom, IReadOnlyList<ReceiptLogs> receipts)
    {
        Span<byte> left = stackalloc byte[BloomBits / 8];
        if (bloom.Length != left.Length || !bloom.ContainsAnyExcept((byte)0))
            return true;
        bloom.CopyTo(left);
        foreach (var contract in receipts.SelectMany(logs => logs._contracts).Distinct())
            Clear(left, contract.AsSpan());
        foreach (var topic in receipts.SelectMany(logs => logs._topics).Distinct())
            Clear(left, topic.AsSpan());
        return !left.ContainsAnyExcept((byte)0);
    }

    private static void Clear(Span<byte> bloom, ReadOnlySpan<byte> entry)
    {
        Span<byte> hash = stackalloc byte[Keccak256.Size];
        Keccak256.Hash(entry, hash);
        for (var pair = 0; pair < 3; pair++)
        {
            var bit = BinaryPrimitives.ReadUInt16BigEndian(hash[(2 * pair)..]) % BloomBits;
            bloom[^((bit / 8) + 1)] &= (byte)~(1 << (bit % 8));
        }
    }

    private void ReadLog(ref Utf8JsonReader json)
    {
        ReadOnlySpan<byte> contract = [],
            data = [],
            index = [];
        var firstTopic = _topics.Count;
        for (json.Expect(JsonTokenType.StartObject); json.NextMember(out var name); json.Skip())
        {
            if (name.SequenceEqual("address"u8))
                contract = json.ValueSpan;
            else if (name.SequenceEqual("data"u8))
                data = json.ValueSpan;
            else if (name.SequenceEqual("logIndex"u8))
                index = json.ValueSpan;
            else if (name.SequenceEqual("topics"u8))
                ReadTopics(ref json);
            else if (name.SequenceEqual("removed"u8))
                AreInOrder &= json.TokenType != JsonTokenType.True;
        }

        if (Count == 0)
            FirstIndex = EvmJson.Count(index);
        else
            AreInOrder &= EvmJson.Count(index) == FirstIndex + (ulong)Count;
        _contracts.Add(EvmJson.Address(contract));

        var topics = CollectionsMarshal.AsSpan(_topics)[firstTopic..];
        if (
            data.Length == "0x".Length + (2 * UInt256.Size)
            && Erc20.TransferOf(_contracts[^1], topics, EvmJson.Number(data)) is { } transfer
        )
            Transfers.Add((Count - 1, transfer));
    }

    private void ReadTopics(ref Utf8JsonReader json)
    {
        for (json.Expect(JsonTokenType.StartArray); json.NextItem(); )
            _topics.Add(EvmJson.Hash(json.ValueSpan));
    }
}
