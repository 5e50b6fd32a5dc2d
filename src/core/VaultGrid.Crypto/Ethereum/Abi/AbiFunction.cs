using System.Buffers.Binary;
using System.Text;

namespace VaultGrid.Crypto.Ethereum;

/// <summary>A contract's function, known by its signature: <c>transfer(address,uint256)</c>.</summary>
public sealed class AbiFunction
{
    /// <summary>Bytes before the arguments.</summary>
    public const int SelectorLength = 4;

    private const int MaxSignatureLength = 4096;
    private const int MostGuessedValues = 1024;

    private readonly AbiType _arguments;

    /// <summary>A function that the program knows.</summary>
    /// <param name="signature">Its name and the types of its arguments, tuples in parentheses; each may have a name.</param>
    /// <exception cref="FormatException">It is no signature.</exception>
    public AbiFunction(string signature)
    {
        ArgumentNullException.ThrowIfNull(signature);
        (_arguments, Signature) = AbiSignature.Read(signature);
        Selector = BinaryPrimitives.ReadUInt32BigEndian(Keccak256.Hash(Encoding.ASCII.GetBytes(Signature)));
    }

    /// <summary>Its name and the types of its arguments, without their names.</summary>
    public string Signature { get; }

    /// <summary>The first four bytes of its signature's Keccak-256, by which a call names it.</summary>
    public uint Selector { get; }

    /// <summary>Reads a signature that somebody else wrote.</summary>
    /// <returns>The function, or <see cref="RefusalCode.InputMalformed"/>.</returns>
    public static Outcome<AbiFunction> Parse(string signature)
    {
        ArgumentNullException.ThrowIfNull(signature);
        if (signature.Length > MaxSignatureLength)
            return new Refusal(RefusalCode.InputTooLarge, $"a function's signature has at most {MaxSignatureLength} characters");
        try
        {
            return new AbiFunction(signature);
        }
        catch (FormatException fault)
        {
            return new Refusal(RefusalCode.InputMalformed, fault.Message);
        }
    }

    /// <summary>The selector with which data begins, or null where it is too short for one.</summary>
    public static uint? SelectorOf(ReadOnlySpan<byte> data) =>
        data.Length < SelectorLength ? null : BinaryPrimitives.ReadUInt32BigEndian(data);

    /// <summary>
    /// False where a word among the arguments' heads is no value of its type, such as an address with something before it. Some contracts
    /// refuse the call, others pass over what doesn't belong there.
    /// </summary>
    /// <param name="place">Which word behind the selector, from 0.</param>
    /// <param name="word">The word, 32 bytes.</param>
    public bool Holds(int place, ReadOnlySpan<byte> word) =>
        _arguments.Heads.Skip(place).FirstOrDefault() is not { } type || type.Holds(word);

    /// <summary>The arguments of a call of this function, or null where the data is not exactly one in canonical form.</summary>
    public AbiValue.List? Arguments(ReadOnlyMemory<byte> data) =>
        SelectorOf(data.Span) == Selector
        && _arguments.Read(data[SelectorLength..], out var length) is AbiValue.List values
        && length == data.Length - SelectorLength
            ? values
            : null;

    /// <summary>
    /// The arguments as a contract without checks would read them: whatever their padding, their places and the bytes behind them.
    /// Another contract may read others, so they are for showing and never for deciding. Null where there is nothing to read.
    /// </summary>
    public AbiValue.List? LikelyArguments(ReadOnlyMemory<byte> data)
    {
        var budget = MostGuessedValues;
        if (SelectorOf(data.Span) != Selector || data.Length == SelectorLength)
            return null;
        return _arguments.Guess(data[SelectorLength..], ref budget) as AbiValue.List;
    }

    /// <summary>The bytes behind a call's canonical arguments, such as a tag; empty where it has no such arguments.</summary>
    public ReadOnlyMemory<byte> Suffix(ReadOnlyMemory<byte> data) =>
        SelectorOf(data.Span) == Selector && _arguments.Read(data[SelectorLength..], out var length) is not null
            ? data[(SelectorLength + length)..]
            : default;
}
