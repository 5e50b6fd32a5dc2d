namespace VaultGrid.Chain.Evm;

/// <summary>A block's header, whose hash was computed here from its fields.</summary>
/// <param name="Number">Its height.</param>
/// <param name="Hash">Its hash.</param>
/// <param name="ParentHash">The hash of the block before.</param>
/// <param name="StateRoot">The root of the trie of all accounts.</param>
/// <param name="Time">When it was made.</param>
/// <param name="BaseFee">Its base fee; null without EIP-1559.</param>
public sealed record BlockHeader(ulong Number, Hash256 Hash, Hash256 ParentHash, Hash256 StateRoot, DateTimeOffset Time, GasPrice? BaseFee)
{
    private static readonly (string Name, bool IsNumber)[] Fields =
    [
        ("parentHash", false),
        ("sha3Uncles", false),
        ("miner", false),
        ("stateRoot", false),
        ("transactionsRoot", false),
        ("receiptsRoot", false),
        ("logsBloom", false),
        ("difficulty", true),
        ("number", true),
        ("gasLimit", true),
        ("gasUsed", true),
        ("timestamp", true),
        ("extraData", false),
        ("mixHash", false),
        ("nonce", false),
        // Appended by EIP-1559, 4895, 4844, 4788, 7685, 7928 and 7843.
        ("baseFeePerGas", true),
        ("withdrawalsRoot", false),
        ("blobGasUsed", true),
        ("excessBlobGas", true),
        ("parentBeaconBlockRoot", false),
        ("requestsHash", false),
        ("blockAccessListHash", false),
        ("slotNumber", true),
    ];

    internal static BlockHeader Of(JsonElement block)
    {
        var hash = block.Hash("hash");
        if (!BftExtraData.HashedForms(block.Bytes("extraData")).Any(extraData => HashOf(block, extraData) == hash))
        {
            const string Words = "its block header doesn't have the hash that it names: it is false, or its format isn't Ethereum's";
            throw new NodeException(RefusalCode.ChainProof, Words);
        }

        var baseFee = block.Member("baseFeePerGas") is { } fee ? new GasPrice(fee.Number()) : default(GasPrice?);
        return new(
            block.Count("number"),
            hash,
            block.Hash("parentHash"),
            block.Hash("stateRoot"),
            DateTimeOffset.FromUnixTimeSeconds((long)block.Count("timestamp")),
            baseFee
        );
    }

    private static Hash256 HashOf(JsonElement block, byte[] extraData)
    {
        // Fields end at the first one that is missing. If gaps were skipped, a node could pass one field off as another under the true
        // hash.
        var fields = Fields
            .TakeWhile(field => block.Member(field.Name) is not null)
            .Select(field =>
                field.Name == "extraData" ? RlpItem.Of(extraData)
                : field.IsNumber ? RlpItem.Of(block.Number(field.Name))
                : RlpItem.Of(block.Bytes(field.Name))
            );
        return new Hash256(Keccak256.Hash(RlpItem.ListOf(fields).Encode()));
    }
}
