namespace VaultGrid.Chain.Evm;

/// <summary>What a transaction does, without nonce and fees.</summary>
/// <param name="To">Who is called or paid; null creates a contract.</param>
/// <param name="Data">The call's data, or the contract's creation code.</param>
public sealed record EvmCall(EthereumAddress? To, ReadOnlyMemory<byte> Data = default)
{
    /// <summary>Who calls.</summary>
    public EthereumAddress? From { get; init; }

    /// <summary>The wei that go with it.</summary>
    public UInt256 Value { get; init; }

    /// <summary>The contract's custom errors, so that a refusal can name them.</summary>
    public IReadOnlyList<AbiFunction> Errors { get; init; } = [];

    internal (Asset Token, UInt256 Amount)? Tokens { get; private init; }

    /// <summary>A payment of the coin or of a token, in smallest units.</summary>
    public static EvmCall Transfer(EthereumAddress from, EthereumAddress to, Asset asset, UInt256 amount) =>
        asset.Contract is { } token
            ? new(token, Erc20.Transfer(to, amount)) { From = from, Tokens = (asset, amount) }
            : new(to) { From = from, Value = amount };

    /// <summary>What a transaction does, to simulate it again.</summary>
    public static EvmCall Of(EthereumAddress from, EthereumTransaction transaction) =>
        new(transaction.To, transaction.Data) { From = from, Value = transaction.Value };

    /// <summary>The call as <c>eth_call</c> and its relatives take it.</summary>
    public JsonObject ToJson()
    {
        var json = new JsonObject { ["data"] = Hex.Encode(Data.Span), ["value"] = EvmJson.Quantity(Value) };
        if (From is { } from)
            json["from"] = from.ToString();
        if (To is { } to)
            json["to"] = to.ToString();
        return json;
    }
}
