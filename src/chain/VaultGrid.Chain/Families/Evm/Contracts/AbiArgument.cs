namespace VaultGrid.Chain.Evm;

/// <summary>A value for a contract, encoded by Solidity's ABI.</summary>
public sealed class AbiArgument
{
    private const int WordLength = 32;

    private readonly bool _isDynamic;

    private AbiArgument(byte[] encoded, bool isDynamic) => (Encoded, _isDynamic) = (encoded, isDynamic);

    internal byte[] Encoded { get; }

    /// <summary>A <c>bytes32</c>, or any word as it is encoded.</summary>
    public static implicit operator AbiArgument(Hash256 word) => new(word.ToArray(), isDynamic: false);

    /// <summary>An unsigned number.</summary>
    public static implicit operator AbiArgument(UInt256 number) => Abi.Word(number);

    /// <summary>An unsigned number.</summary>
    public static implicit operator AbiArgument(ulong number) => Abi.Word(number);

    /// <summary>A <c>bool</c>.</summary>
    public static implicit operator AbiArgument(bool truth) => truth ? 1UL : 0UL;

    /// <summary>An <c>address</c>.</summary>
    public static implicit operator AbiArgument(EthereumAddress address) => Abi.Word(address);

    /// <summary>A <c>bytes</c>.</summary>
    public static implicit operator AbiArgument(byte[] bytes) =>
        new([.. Word(bytes.Length), .. bytes, .. new byte[-bytes.Length & (WordLength - 1)]], isDynamic: true);

    /// <summary>A <c>string</c>.</summary>
    public static implicit operator AbiArgument(string text) => System.Text.Encoding.UTF8.GetBytes(text);

    /// <summary>An array of any length.</summary>
    public static AbiArgument Array(params AbiArgument[] items) => new([.. Word(items.Length), .. Tuple(items).Encoded], isDynamic: true);

    /// <summary>A struct, or an array of fixed length.</summary>
    public static AbiArgument Tuple(params AbiArgument[] items)
    {
        var headsLength = items.Sum(item => item._isDynamic ? WordLength : item.Encoded.Length);
        List<byte> heads = [],
            tails = [];
        foreach (var item in items)
        {
            heads.AddRange(item._isDynamic ? Word(headsLength + tails.Count) : item.Encoded);
            if (item._isDynamic)
                tails.AddRange(item.Encoded);
        }

        return new([.. heads, .. tails], isDynamic: tails.Count > 0);
    }

    private static byte[] Word(int count) => Abi.Word((ulong)count).ToArray();
}
