using System.Globalization;
using System.Text;

namespace VaultGrid.Crypto.Ethereum;

/// <summary>
/// Reads the signature of a function: <c>pay((address to,uint256 amount)[] payments, uint256 deadline)</c>. Arguments may have names, which
/// don't belong to the selector.
/// </summary>
internal ref struct AbiSignature
{
    private const int MaxDepth = 8;
    private const int MaxArrayLength = 1024;

    /// <summary>More bytes than this no transaction has.</summary>
    private const int MaxHeadLength = EthereumTransaction.MaxLength;

    private readonly StringBuilder _canonical = new();
    private ReadOnlySpan<char> _rest;

    private AbiSignature(string text) => _rest = text;

    /// <summary>The arguments' types, and the signature as its hash is made from.</summary>
    /// <exception cref="FormatException">The text is no signature.</exception>
    internal static (AbiType Arguments, string Canonical) Read(string text)
    {
        var signature = new AbiSignature(text);
        if (signature.Word().Length == 0 || signature._rest is not ['(', ..])
            throw new FormatException("a function's signature begins with its name and a parenthesis");
        var arguments = signature.Tuple(0);
        return signature._rest.IsEmpty
            ? (arguments, signature._canonical.ToString())
            : throw new FormatException("something stands behind a function's signature");
    }

    private AbiType.Tuple Tuple(int depth)
    {
        if (depth > MaxDepth)
            throw new FormatException($"types are nested more than {MaxDepth} deep");
        var (items, names) = (new List<AbiType>(), new List<string>());
        Take('(');
        while (_rest is not [')', ..])
        {
            if (items.Count > 0)
                Take(',');
            SkipSpaces();
            items.Add(Type(depth));
            SkipSpaces();
            var length = _canonical.Length;
            names.Add(Word() is { Length: > 0 } name ? name : $"{items.Count}");
            _canonical.Length = length;
            SkipSpaces();
        }

        Take(')');
        if (depth > 0 && items.Count == 0)
            throw new FormatException("a tuple has members: there are no values that take no bytes");
        return new AbiType.Tuple(items, names);
    }

    private AbiType Type(int depth)
    {
        AbiType type = _rest is ['(', ..]
            ? Tuple(depth + 1)
            : Word() switch
            {
                "bytes" => new AbiType.Content(isText: false),
                "string" => new AbiType.Content(isText: true),
                var name => AbiWord.Of(name) is { } word
                    ? new AbiType.Word(word)
                    : throw new FormatException($"'{WalletJson.Shown(name)}' is no type of an argument"),
            };
        while (_rest is ['[', ..])
        {
            Take('[');
            var digits = Word();
            Take(']');
            if (digits.Length == 0)
                type = new AbiType.Array(type);
            else if (
                int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var length)
                && length is > 0 and <= MaxArrayLength
                && type.HeadLength <= MaxHeadLength / length
            )
                type = new AbiType.Tuple([.. Enumerable.Repeat(type, length)], null);
            else
                throw new FormatException($"an array can't have {WalletJson.Shown(digits)} items");
        }

        return type;
    }

    private string Word()
    {
        var length = 0;
        while (length < _rest.Length && (char.IsAsciiLetterOrDigit(_rest[length]) || _rest[length] is '_' or '$'))
            length++;
        var word = _rest[..length].ToString();
        _canonical.Append(word);
        _rest = _rest[length..];
        return word;
    }

    private void Take(char expected)
    {
        if (_rest.IsEmpty || _rest[0] != expected)
            throw new FormatException($"'{expected}' is missing in a function's signature");
        _canonical.Append(expected);
        _rest = _rest[1..];
    }

    private void SkipSpaces() => _rest = _rest.TrimStart(' ');
}
