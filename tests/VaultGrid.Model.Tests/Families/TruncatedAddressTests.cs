using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Model.Tests.Families;

public sealed class TruncatedAddressTests
{
    [Theory]
    [InlineData(Built.SolanaPayee), InlineData(Built.SolanaPayer), InlineData(Built.TronPayee)]
    [InlineData("41b87eb5270d4bcc84c78651261442670688cdddcf")]
    [InlineData("0x52908400098527886E0F7030069857D2E4169EE7")]
    [InlineData("1BvBMSEYstWetqTFn5Au4m4GFg7xJaNVN2")]
    [InlineData("bc1p5d7rjq7g6rdk2yhzks9smlaqtedr4dekq08ge8ztwac72sfr9rusxg3297")]
    public void No_part_of_an_address_enters_a_list_unnoticed(string whole)
    {
        var parts = Enumerable
            .Range(1, whole.Length - 1)
            .SelectMany(cut => new[] { whole[..cut], whole[cut..], $"{whole[..cut]}...{whole[^4..]}" });
        var address = NamedAddress.Understand($"blocked {whole}").Value;

        Assert.Empty(RuleReview.Doubts(Listing(address.Address)));
        Assert.DoesNotContain(parts, part =>
            NamedAddress.Understand($"blocked {part}").Is(out var named, out _)
            && named != address
            && !RuleReview.Doubts(Listing(named.Address)).Any(doubt => doubt.Contains("truncated", StringComparison.Ordinal))
        );
    }

    [Fact]
    public void One_beside_its_whole_is_a_mistake_in_rules_that_still_load()
    {
        var mistakes = RuleReview.Mistakes(Listing(Built.SolanaPayee, Built.SolanaPayee[..^1]), DateTimeOffset.UnixEpoch);

        Assert.Contains("cut short", Assert.Single(mistakes), StringComparison.Ordinal);
    }

    [Fact]
    public void Approvers_are_warned_of_a_payee_that_a_list_has_cut_short() =>
        Assert.Single(
            Lookalikes.Of(SolanaFamily.Instance.Read(Built.Document("solana-0.b64")).Value, [new("blocked", Built.SolanaPayee[..^1])])
        );

    private static PolicyRules Listing(params string[] addresses) =>
        PolicyRules
            .Create([PolicyRule.Parse("permit any").Value], [], [.. addresses.Select(one => new NamedAddress("blocked", one))], [])
            .Value;
}
