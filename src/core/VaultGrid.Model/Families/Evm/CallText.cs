using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Effects;

/// <summary>Shows the data of a call whose function isn't known.</summary>
internal static class CallText
{
    private const int MostWords = 32;

    // A word with more leading zeros than this is shown as a number. Addresses that were searched for begin with up to seven zero bytes.
    private const int MostZerosOfAddress = 19;

    /// <summary>The selector, the length and the hash.</summary>
    public static string Name(Call call)
    {
        var function = call.Function is { } selector ? $"function {selector}" : "no function";
        return $"{function}, with {call.Data.Length} bytes of Keccak-256 {Hex.Encode(Keccak256.Hash(call.Data.Span))}";
    }

    /// <summary>A sentence to append, with the data as text or word by word; empty where there is no more than a selector.</summary>
    public static string Content(ReadOnlySpan<byte> data)
    {
        if (data.Length is 0 or AbiFunction.SelectorLength)
            return "";
        if (data.Length < AbiFunction.SelectorLength + UInt256.Size || MessageText.IsText(data))
            return $". Its data: {MessageText.ShowData(data)}";

        var rest = data[AbiFunction.SelectorLength..];
        var words = new List<string>();
        while (!rest.IsEmpty && words.Count < MostWords)
        {
            var word = rest[..Math.Min(rest.Length, UInt256.Size)];
            words.Add(Word(word));
            rest = rest[word.Length..];
        }

        return $". Its arguments, word by word: {string.Join(", ", words)}{(rest.IsEmpty ? "" : $", and {rest.Length} more bytes")}";
    }

    private static string Word(ReadOnlySpan<byte> word)
    {
        if (word.Length < UInt256.Size)
            return Hex.Encode(word);
        return word.IndexOfAnyExcept((byte)0) switch
        {
            < 0 or > MostZerosOfAddress => UInt256.FromBigEndian(word).ToString(),
            >= UInt256.Size - EthereumAddress.Size => new EthereumAddress(word[^EthereumAddress.Size..]).ToString(),
            _ => Hex.Encode(word),
        };
    }
}
