using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Rules;

/// <summary>What an argument of a function has to be: <c>arg1 = self</c>, <c>arg2 &lt;= 1000</c>, <c>arg3 in clients</c>.</summary>
/// <param name="Argument">Which word of 32 bytes, from 1: the argument's place as long as those before it have a fixed length.</param>
/// <param name="Operator"><c>=</c>, <c>&lt;=</c> or <c>in</c>.</param>
/// <param name="Value">A number, an address or <c>self</c>; behind <c>in</c> a list's name.</param>
public sealed record ArgumentTest(int Argument, string Operator, string Value)
{
    private const string Prefix = "arg";
    private const int LastArgument = 32;

    /// <summary>Reads the text form; an address in any spelling that is right.</summary>
    public static bool TryParse([NotNullWhen(true)] string? text, [NotNullWhen(true)] out ArgumentTest? test)
    {
        test = null;
        if (text?.Split(' ') is not [var argument, var sign, var value] || !argument.StartsWith(Prefix, StringComparison.Ordinal))
            return false;
        if (!Decimals.TryParse(argument[Prefix.Length..], out var place) || place is 0 or > LastArgument)
            return false;
        var spelled = sign switch
        {
            "in" => RuleNames.IsName(value) ? value : null,
            "<=" => UInt256.TryParse(value, out _) ? value : null,
            "=" => value == RuleNames.Self || UInt256.TryParse(value, out _) ? value
            : ChainFamilies.ReadAddress(value).Is(out var address, out _) && RuleNames.WordOf(address) is not null ? address
            : null,
            _ => null,
        };
        if (spelled is null)
            return false;
        test = new ArgumentTest((int)place, sign, spelled);
        return true;
    }

    /// <inheritdoc/>
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Prefix}{Argument} {Operator} {Value}");
}
