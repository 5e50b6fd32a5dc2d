using static VaultGrid.Testing.Chains.EvmWords;

namespace VaultGrid.Testing.Chains;

/// <summary>A block and the state after it. Its hash is that of its header, but the roots in the header belong to no tries.</summary>
internal sealed class EvmBlock
{
    public const ulong GasLimit = 30_000_000;

    public static readonly EthereumAddress Miner = AddressOf("0x0000000000000000000000000000000000c01ba5");

    private readonly Field[] _header;

    /// <summary>The <paramref name="serial"/> tells the empty blocks of two forks apart.</summary>
    public EvmBlock(
        EvmBlock? parent,
        int serial,
        DateTimeOffset time,
        BigInteger baseFee,
        IReadOnlyList<EvmReceipt> receipts,
        EvmState state
    )
    {
        (Number, BaseFee, Receipts, State) = (parent is null ? 0 : parent.Number + 1, baseFee, receipts, state);
        _header =
        [
            new("parentHash", parent?.Hash.ToArray() ?? Word(0)),
            new("sha3Uncles", Word(0)),
            new("miner", Miner.ToArray()),
            new("stateRoot", Word(0)),
            new("transactionsRoot", Keccak256.Hash([.. receipts.SelectMany(receipt => receipt.Transaction.Hash.ToArray())])),
            new("receiptsRoot", Word(0)),
            new("logsBloom", new byte[256]),
            new("difficulty", 0),
            new("number", Number),
            new("gasLimit", GasLimit),
            new("gasUsed", receipts.Sum(receipt => (long)receipt.GasUsed)),
            new("timestamp", time.ToUnixTimeSeconds()),
            new("extraData", []),
            new("mixHash", Word(serial)),
            new("nonce", new byte[8]),
            new("baseFeePerGas", baseFee),
        ];
        Hash = new(Keccak256.Hash(RlpItem.ListOf(_header.Select(field => field.Item)).Encode()));
    }

    public int Number { get; }

    public Hash256 Hash { get; }

    public BigInteger BaseFee { get; }

    public IReadOnlyList<EvmReceipt> Receipts { get; }

    public EvmState State { get; set; }

    /// <summary>Kept, because a judge reads them after every step.</summary>
    public IReadOnlyList<Transfer> Transfers =>
        field ??= [
            .. from receipt in Receipts
            from move in receipt.Moves
            select new Transfer(receipt.Transaction.Hash.ToString(), (ulong)Number, move.To.ToString(), move.Amount)
            {
                From = move.From.ToString(),
                Token = move.IsToken ? MemoryEvm.TokenAddress : null,
            },
        ];

    public JsonObject HeaderJson() =>
        new(_header.Select(field => KeyValuePair.Create<string, JsonNode?>(field.Name, field.Text))) { ["hash"] = Hash.ToString() };

    private sealed record Field(string Name, string Text, RlpItem Item)
    {
        public Field(string name, byte[] bytes)
            : this(name, Hex.Encode(bytes), RlpItem.Of(bytes)) { }

        public Field(string name, BigInteger number)
            : this(name, Quantity(number), RlpItem.Of(number.ToUInt256())) { }
    }
}
