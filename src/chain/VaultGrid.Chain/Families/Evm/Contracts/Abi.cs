using System.Buffers.Binary;

namespace VaultGrid.Chain.Evm;

/// <summary>Writes calls and reads results by Solidity's ABI, in the canonical form that enclaves read.</summary>
public static class Abi
{
    /// <summary>The data of a call.</summary>
    /// <exception cref="ArgumentException">The arguments don't fit the function.</exception>
    public static byte[] Call(AbiFunction function, params AbiArgument[] arguments)
    {
        var data = WithSelector(function, Encode(arguments));
        return function.Arguments(data) is null
            ? throw new ArgumentException($"These are no arguments of {function.Signature}.", nameof(arguments))
            : data;
    }

    /// <summary>Values without a selector, as <c>abi.encode</c> writes them and constructors take them.</summary>
    public static byte[] Encode(params AbiArgument[] values) => AbiArgument.Tuple(values).Encoded;

    /// <summary>
    /// Reads a result or an event's data with <paramref name="types"/> such as <c>address,bytes</c>; <c>chain.refused</c> where it is
    /// something else.
    /// </summary>
    public static Outcome<AbiValue.List> Decode(string types, ReadOnlyMemory<byte> data)
    {
        var reader = new AbiFunction($"returns({types})");
        return reader.Arguments(WithSelector(reader, data.Span)) is { } values
            ? values
            : new Refusal(
                RefusalCode.ChainRefused,
                data.IsEmpty
                    ? "the call returned nothing: check that the contract is at that address on this chain"
                    : $"the contract's answer isn't ({types})"
            );
    }

    /// <summary>The first topic of an event, such as <c>Transfer(address,address,uint256)</c>.</summary>
    public static Hash256 Topic(string signature) =>
        new(Keccak256.Hash(System.Text.Encoding.ASCII.GetBytes(new AbiFunction(signature).Signature)));

    /// <summary>An address as a topic or a mapping's key.</summary>
    public static Hash256 Word(EthereumAddress address) => Word(UInt256.FromBigEndian(address.AsSpan()));

    /// <summary>A number as a topic or a mapping's key.</summary>
    public static Hash256 Word(UInt256 number)
    {
        Span<byte> word = stackalloc byte[UInt256.Size];
        number.WriteBigEndian(word);
        return new Hash256(word);
    }

    private static byte[] WithSelector(AbiFunction function, ReadOnlySpan<byte> arguments)
    {
        var data = new byte[AbiFunction.SelectorLength + arguments.Length];
        BinaryPrimitives.WriteUInt32BigEndian(data, function.Selector);
        arguments.CopyTo(data.AsSpan(AbiFunction.SelectorLength));
        return data;
    }
}
