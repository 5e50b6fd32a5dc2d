using System.Globalization;
using System.Text;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Json;

namespace VaultGrid.Model;

/// <summary>Amounts, chains and others' texts as approvers read them.</summary>
public static class BriefText
{
    /// <summary>
    /// Any text as one plain line: what can't be seen becomes an escape such as <c>\u{202E}</c>, and the end of a long one is cut.
    /// </summary>
    public static string Line(string text, int limit)
    {
        ArgumentNullException.ThrowIfNull(text);
        var line = new StringBuilder();
        foreach (var rune in text.EnumerateRunes())
        {
            if (line.Length >= limit)
                return line.Append('…').ToString();
            line.Append(PlainText.IsSeen(rune.ToString()) ? rune.ToString() : $"\\u{{{rune.Value:X}}}");
        }

        return line.ToString();
    }

    /// <summary>An exact amount with its unit, such as <c>1.5 USDC</c>; in smallest units where the asset is not known.</summary>
    /// <param name="amount">In the asset's smallest unit; null for unlimited.</param>
    /// <param name="chain">As <see cref="Effect.Chain"/>.</param>
    /// <param name="asset">As <see cref="Effect.Asset"/>.</param>
    /// <param name="tokens">The names that were approved.</param>
    public static string Amount(UInt256? amount, string chain, string asset, TokenBook tokens)
    {
        ArgumentNullException.ThrowIfNull(chain);
        ArgumentNullException.ThrowIfNull(tokens);
        var (decimals, unit) = UnitOf(chain, asset, tokens);
        return $"{(amount is { } known ? WrittenAmount.Format(known, decimals) : "unlimited")} {unit}";
    }

    /// <summary>The sum; null where an amount is unlimited, or the sum is beyond any balance.</summary>
    public static UInt256? Sum(IEnumerable<UInt256?> amounts) =>
        amounts.Aggregate((UInt256?)UInt256.Zero, (sum, amount) =>
            sum is { } before && amount is { } more && before.TryAdd(more, out var after) ? after : default(UInt256?)
        );

    /// <summary>A chain by its name, such as <c>Base (8453)</c>.</summary>
    public static string Chain(string chain)
    {
        ArgumentNullException.ThrowIfNull(chain);
        return ChainFamilies.Find(chain)?.Label(chain) ?? chain;
    }

    /// <summary>Such as <c>1 payout</c> or <c>2 payouts</c>.</summary>
    public static string Count(int count, string what) =>
        string.Create(CultureInfo.InvariantCulture, $"{count} {what}{(count == 1 ? "" : "s")}");

    private static (int Decimals, string Unit) UnitOf(string chain, string asset, TokenBook tokens)
    {
        var family = ChainFamilies.Find(chain);
        if (asset == Effect.Coin)
            return family is null ? (0, "smallest units of the chain's coin") : (family.CoinDecimals, family.CoinOf(chain));
        return family?.SpellingOf(asset) is { } contract && tokens.Find(chain, contract) is { } token
            ? (token.Decimals, token.Symbol)
            : (0, $"smallest units of the token {asset}");
    }
}
