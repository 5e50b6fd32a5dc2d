using VaultGrid.Model.Rules;

namespace VaultGrid.Testing;

/// <summary>Successors of policies, among them the largest that desks write: with a book of 1,000 addresses.</summary>
public static class AddressBook
{
    private const int Size = 1000;

    /// <summary>The same policy under the next number.</summary>
    public static KeyPolicy Next(this KeyPolicy policy) => policy with { Number = policy.Number + 1, Predecessor = policy.Hash() };

    /// <summary>The next policy, with a book that differs from that of every other number.</summary>
    public static KeyPolicy NextWithBook(this KeyPolicy policy, SigningAlgorithm algorithm = SigningAlgorithm.EthereumTransaction)
    {
        var addresses = Enumerable
            .Range((int)policy.Number, Size)
            .Select(i => NamedAddress.TryParse($"book 0x{i:D40}", out var address) ? address : throw new FormatException());
        var coin = PolicyToken.TryParse("eip155:1/coin ETH 18", out var token) ? token : throw new FormatException();
        var rules = PolicyRules.Create([PolicyRule.Understand("permit transfer to book").Value], [coin], addresses, []).Value;
        return policy.Next() with { Algorithms = [algorithm], Rules = rules };
    }
}
