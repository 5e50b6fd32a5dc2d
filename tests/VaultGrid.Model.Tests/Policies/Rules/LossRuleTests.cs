using System.Text;
using VaultGrid.Model.Rules;
using VaultGrid.Model.Tests.Effects;
using static VaultGrid.Model.Tests.Policies.Rules.Treasury;
using static VaultGrid.Model.Tests.Policies.Rules.Written;

namespace VaultGrid.Model.Tests.Policies.Rules;

public sealed class LossRuleTests
{
    private const string Zero = "0x0000000000000000000000000000000000000000";
    private const string Careful = "permit transfer except losses total 5000 USDC in 1d fee 1 ETH by payouts";
    private const string Careless = "permit transfer total 5000 USDC in 1d fee 1 ETH by payouts";

    [Theory]
    [InlineData(Zero, "except")]
    [InlineData(Usdc, "except")]
    [InlineData(Client, "permitted")]
    public void Only_the_clause_stops_a_loss_however_it_is_paid(string payee, string verdict)
    {
        var tokens = CallData.Of("transfer(address,uint256)", payee, 5);
        var readings = new[]
        {
            EthereumSamples.Read(payee, [], value: 5),
            EthereumSamples.Read(Usdc, tokens),
            EthereumSamples.Read(Self, EthereumSamples.Executes(payee, [], value: 5)),
            EthereumSamples.Read(Self, EthereumSamples.Executes(Usdc, tokens)),
        };

        Assert.All(readings, reading => Assert.Equal(verdict, Lines("permit any except losses").Stored().Say(reading)));
        Assert.All(readings, reading => Assert.Equal("permitted", Lines("permit any").Say(reading)));
        Assert.All(readings, reading => Assert.Equal(reading.Losses, reading.Warnings.Where(reading.Losses.Contains)));
    }

    [Fact]
    public void Adding_the_clause_keeps_the_count_and_dropping_it_is_called_a_loosening()
    {
        static string CountOf(string rule) => ((RuleVerdict.Admitted)Of(rule).Decide(Reading(Pay(1)), Machine())).Limits[0].Limit.Name;

        Assert.Equal(CountOf(Careless), CountOf(Careful));
        Assert.Empty(Loosenings.Between(Of(Careless), Of(Careful)));
        Assert.StartsWith(
            "'except losses' is dropped",
            Assert.Single(Loosenings.Between(Of(Careful), Of(Careless))).Value,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(Careful, true)]
    [InlineData("permit staking", true)]
    [InlineData("forbid any calling VoteWitnessContract", true)]
    [InlineData("permit any", false)]
    public void Only_new_words_take_version_7(string rule, bool isNew) =>
        Assert.Equal(isNew, Encoding.UTF8.GetString(Of(rule).ToUtf8()).Contains("\"v\":7", StringComparison.Ordinal));

    [Theory]
    [InlineData("forbid transfer except losses", "belongs to permits")]
    [InlineData("permit transfer except clients", "write 'except losses'")]
    [InlineData("permit call calling VoteWitnessContract where arg1 = 1", "has none")]
    [InlineData("permit call calling VoteContract", "a type of transaction is like")]
    public void A_misplaced_word_is_refused(string rule, string why) =>
        Assert.Contains(why, PolicyRule.Understand(rule).Refusal!.Detail, StringComparison.Ordinal);
}
