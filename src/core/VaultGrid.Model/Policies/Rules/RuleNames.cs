using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Rules;

/// <summary>The spelling of what rules name: lists and groups, symbols, chains, addresses.</summary>
internal static class RuleNames
{
    /// <summary>The account that signs.</summary>
    public const string Self = "self";

    private const int LongestName = 24,
        DecimalsOfEvmCoins = 18,
        DecimalsOfBitcoin = 8;
    private const string Testnet = "bitcoin:testnet",
        Regtest = "bitcoin:regtest",
        RegtestPrefix = "bcrt1";
    private const string EveryChain = ":*",
        Evm = "eip155:",
        Bitcoin = "bitcoin:";

    /// <summary>
    /// True for the name of a list or group: a lower-case letter, then letters, digits and hyphens. Shorter than any address.
    /// </summary>
    public static bool IsName(string text) =>
        text.Length is > 0 and <= LongestName
        && char.IsAsciiLetterLower(text[0])
        && text != Self
        && text.All(c => char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c) || c == '-');

    /// <summary>True where a payee is given as a path of the key itself.</summary>
    public static bool IsPath(string text) => text.StartsWith("m/", StringComparison.Ordinal);

    /// <summary>True for an asset's symbol. It has a letter, so that nobody takes it for an amount.</summary>
    public static bool IsSymbol(string text) => Effects.Token.IsSymbol(text) && text.Any(char.IsAsciiLetter);

    /// <summary>True for one chain as <see cref="Effects.Effect.Chain"/> names it.</summary>
    public static bool IsChain(string text) =>
        text.StartsWith(Evm, StringComparison.Ordinal)
            ? Decimals.TryParse(text[Evm.Length..], out var number) && number is > 0 and <= EthereumChain.MaxNumber
            : text is "bitcoin:mainnet" or Testnet or Regtest;

    /// <summary>A chain as it is matched. Paths and signatures don't tell Bitcoin's test networks apart, so neither do rules.</summary>
    public static string ChainKeyOf(string chain) => chain == Regtest ? Testnet : chain;

    /// <summary>The id of one chain of Ethereum's kind; null for anything else.</summary>
    public static ulong? NumberOf(string chain) => IsEvm(chain) && Decimals.TryParse(chain[Evm.Length..], out var number) ? number : null;

    /// <summary>The coin's symbol of a well-known chain of Ethereum's kind; null for other chains.</summary>
    public static string? WellKnownCoin(string chain) => NumberOf(chain) is { } number ? EthereumChain.Known(number)?.Coin : null;

    /// <summary>The decimals of a chain's own coin.</summary>
    public static int DecimalsOfCoin(string chain) => IsEvm(chain) ? DecimalsOfEvmCoins : DecimalsOfBitcoin;

    /// <summary>True where a chain is of Ethereum's kind.</summary>
    public static bool IsEvm(string chain) => chain.StartsWith(Evm, StringComparison.Ordinal);

    /// <summary>True for <c>eip155:*</c>: what counts on every chain of a kind.</summary>
    public static bool IsEveryChain(string chain) => chain.EndsWith(EveryChain, StringComparison.Ordinal);

    /// <summary>True where two chains are of one kind.</summary>
    public static bool AreOfOneKind(string one, string other) =>
        IsEvm(one) == IsEvm(other)
        && one.StartsWith(Bitcoin, StringComparison.Ordinal) == other.StartsWith(Bitcoin, StringComparison.Ordinal);

    /// <summary>
    /// The one spelling of an address in policies, or null where it is none: of Ethereum with its checksum, of Bitcoin as wallets write it.
    /// </summary>
    public static string? Address(string text)
    {
        if (text.StartsWith("0x", StringComparison.Ordinal))
            return EthereumAddress.Parse(text).Is(out var account, out _) ? account.ToString() : null;
        return BitcoinAddress.Parse(text).Is(out var address, out _) ? address.ToString() : null;
    }

    /// <summary>What two spellings of one address have in common.</summary>
    public static string KeyOf(string address) =>
        address.StartsWith("0x", StringComparison.OrdinalIgnoreCase) ? address.ToLowerInvariant() : address;

    /// <summary>An address as it is matched: one of regtest is the testnet address with the same script.</summary>
    public static string MatchKeyOf(string address) =>
        address.StartsWith(RegtestPrefix, StringComparison.Ordinal) && BitcoinAddress.Parse(address).Is(out var regtest, out _)
            ? BitcoinAddress.Of(regtest.Script, BitcoinNetwork.Testnet)!.ToString()
            : KeyOf(address);

    /// <summary>True for an address of Ethereum, among the addresses and sites of a policy.</summary>
    public static bool IsEvmAddress(string address) => address.StartsWith("0x", StringComparison.Ordinal) && !RuleSite.Is(address);

    /// <summary>The one spelling of an address or a site that a person wrote; or why it is neither.</summary>
    public static Outcome<string> UnderstandAddress(string text)
    {
        if (RuleSite.Spell(text) is { } site)
            return site;
        return text.Contains("://", StringComparison.Ordinal) || text.StartsWith("*.", StringComparison.Ordinal)
            ? new Refusal(RefusalCode.InputMalformed, "a site is one whole domain, without scheme and path, such as app.example.com")
            : WrittenAddress.Normalize(text);
    }
}
