using System.Text;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Tests.Families;

/// <summary>What a Tron transaction means. ChainJudgeTests holds drawn ones against tronweb.</summary>
public sealed class TronReadingTests
{
    private const string Loan = "lending 7000000000 PAYEE: lends the energy of 7000 TRX staked by PAYER to PAYEE",
        Zero = "0000000000000000000000000000000000000000",
        Usdt = "a614f803b6fd780986a42c78ec9c7f77e6ded13c";

    private static readonly TronFamily Family = TronFamily.Instance;

    [Theory]
    [InlineData("tron-trx.json", "pays 1.5 TRX of PAYER to PAYEE", 2_100_000 + 543_000)]
    [InlineData("tron-usdt.json", "pays 250.5 USDT (TR7NHqjeKQxGTCi8q8ZY4pL8otSzgjLj6t) of PAYER to PAYEE", 31_000_000 + 621_000)]
    [InlineData("tron-permissions.json", "gives PAYEE the weight 1 of 1 needed in the owner permission of PAYER", 101_000_000 + 644_000)]
    public void It_is_told_in_trons_addresses_with_all_that_it_can_cost(string name, string text, ulong fee)
    {
        var reading = Family.Read(Built.Document(name)).Value;

        Assert.Equal(text, Named(reading.Effects[0].Text));
        Assert.Equal(((UInt256)fee, Built.TronPayee), (reading.Fee, reading.Effects[0].Beneficiary));
        Assert.Equal(reading.Effects[0].Kind == EffectKind.Transfer, ListedPayee.Of(reading.Effects[0], rules: null) is not null);
        Assert.Empty(reading.Spends);
    }

    [Theory]
    [InlineData("trx", 3, "transfer 7000000000 PAYEE: pays 7000 TRX of PAYER to PAYEE")]
    [InlineData("usdt", 3, "transfer 7000000000 PAYEE: pays 7000 USDT (TR7NHqjeKQxGTCi8q8ZY4pL8otSzgjLj6t) of PAYER to PAYEE")]
    [InlineData("stake", 2, "staking 7000000000 PAYER: stakes 7000 TRX of PAYER for energy")]
    [InlineData("bandwidth", 2, "staking 7000000000 PAYER: stakes 7000 TRX of PAYER for bandwidth")]
    [InlineData("unstake", 2, "staking 7000000000 PAYER: unstakes 7000 TRX of PAYER and gives up their energy and votes")]
    [InlineData("restake", 1, "staking  PAYER: stakes again all TRX that PAYER is unstaking")]
    [InlineData("withdraw", 2, "staking 0 PAYER: returns the unstaked TRX of PAYER to its balance")]
    [InlineData("rewards", 2, "staking 0 PAYER: adds the rewards of PAYER to its balance")]
    [InlineData("vote", 2, "staking 7000000000 PAYEE: votes for PAYEE with 7000 TRX staked by PAYER, in place of all earlier votes")]
    [InlineData("lend", 2, Loan)]
    [InlineData("lock", 2, $"{Loan}, locked for 86400 blocks (up to 72 h)")]
    [InlineData("lock-long", 1, $"{Loan}, locked for 864000 blocks (up to 720 h)")]
    [InlineData("reclaim", 2, "lending 0 PAYEE: takes back the energy of 7000 TRX staked by PAYER from PAYEE")]
    [InlineData("activate", 1, "lending 0 PAYEE: activates the account PAYEE at the cost of PAYER")]
    public void What_several_makers_build_is_read_alike(string form, int makers, string expected)
    {
        var told =
            from built in TronMakers.All
            where built.Form == form
            let effect = Assert.Single(TronMakers.Read(form, built.Maker).Effects)
            select Named($"{effect.Kind.Name()} {effect.Amount} {effect.Beneficiary}: {effect.Text}");

        Assert.Equal(Enumerable.Repeat(expected, makers), told);
    }

    [Theory]
    [InlineData("usdt", "0041b87e", "0042b87e")] // another prefix
    [InlineData("usdt", "0041b87e", "0141b87e")] // more than the prefix
    [InlineData("lend", "dc100118", "dc100318")] // an unknown resource
    [InlineData("lend", "221541b8", "2215a0b8")] // no address
    [InlineData("lock", "cf2801", "cf3801")] // an unknown field
    [InlineData("lock", "cf2801", "cf1801")] // a second amount, which nodes would take
    [InlineData("vote", "cf10d836", "cf18d836")]
    public void What_could_mean_something_else_stays_a_call(string form, string was, string now) =>
        Assert.Equal(EffectKind.Call, Assert.Single(TronMakers.ReadChanged(form, "trust", was, now).Value.Effects).Kind);

    [Theory]
    [InlineData("083a12"), InlineData("086312")]
    public void A_type_with_the_name_of_another_is_refused(string type) =>
        Assert.Equal(RefusalCode.TransactionMalformed, TronMakers.ReadChanged("lend", "trust", "083912", type).Refusal?.Code);

    [Theory]
    [InlineData("trx", Zero), InlineData("trx", Usdt), InlineData("usdt", Zero), InlineData("usdt", Usdt)]
    public void A_payment_to_nobody_or_to_a_token_is_a_loss(string form, string payee)
    {
        var reading = TronMakers.ReadChanged(form, "trust", "b87eb5270d4bcc84c78651261442670688cdddcf", payee).Value;

        Assert.Equal(Assert.Single(reading.Warnings), Assert.Single(reading.Effects).Loss);
        Assert.Empty(TronMakers.Read(form, "trust").Warnings);
    }

    [Fact]
    public void A_long_expiry_warns_by_the_transactions_own_time_and_by_the_clock()
    {
        var usual = TronMakers.Read("trx");

        Assert.Contains("more than 24 hours ahead", Assert.Single(TronMakers.Read("two-days").Warnings), StringComparison.Ordinal);
        Assert.Empty(LongExpiry.Of(usual, usual.Expires!.Value.AddHours(-24)));
        Assert.Single(LongExpiry.Of(usual, usual.Expires.Value.AddHours(-25)));
    }

    [Fact]
    public void An_active_permission_names_its_operations() =>
        Assert.Contains(
            "operations AccountCreateContract, TransferContract, ",
            Family.Read(Built.Document("tron-permissions.json")).Value.Effects[^1].Text,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("lend"), InlineData("reclaim"), InlineData("vote"), InlineData("activate"), InlineData("active")]
    public void A_screener_sees_the_receiver_in_kinds_that_released_ones_read(string form)
    {
        var sheet = ScreeningSheet.Of(default, TronMakers.Read(form), request: null);

        Assert.Contains(Built.TronPayee, sheet.Parties);
        Assert.False(sheet.HasUnknownParty);
        Assert.Equal(EffectKind.Allowance, sheet.Lines[^1].Kind);
    }

    [Theory]
    [InlineData("lend", "\"balance\":7", "\"balance\":1", "balance")]
    [InlineData("lend", "ENERGY", "BANDWIDTH", "resource")]
    [InlineData("lock", "\"lock\":true", "\"lock\":false", "lock")]
    [InlineData("vote", "\"vote_count\":7", "\"vote_count\":1", "votes")]
    public void Staking_that_was_changed_by_hand_is_refused(string form, string was, string now, string member)
    {
        var json = TronMakers.FileOf(form).Replace(was, now, StringComparison.Ordinal);

        Assert.Contains($"its {member} doesn't fit", TronMakers.Open(json).Refusal!.Detail, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("\"amount\":1500000", "\"amount\":2500000", "its amount doesn't fit")]
    [InlineData("\"expiration\":1800003600000", "\"expiration\":1800007200000", "its expiration doesn't fit")]
    [InlineData("\"to_address\":\"41b8", "\"to_address\":\"41b9", "its to_address doesn't fit")]
    [InlineData("\"txID\":\"a", "\"txID\":\"b", "its txID doesn't fit")]
    [InlineData("\"visible\":false", "\"signature\":[\"00\"]", "has signatures")]
    [InlineData("\"type\":", "\"Permission_id\":2,\"type\":", "its Permission_id doesn't fit")]
    [InlineData("\"txID\":\"a", "\"txID\":\"\\ud800", "no JSON")]
    [InlineData("raw_data_hex", "other", "raw_data_hex is missing")]
    public void Json_that_was_changed_by_hand_is_refused(string was, string now, string cause)
    {
        var json = Encoding.UTF8.GetString(Built.File("tron-trx.json")).Replace(was, now, StringComparison.Ordinal);

        Assert.Contains(cause, WrittenTransaction.Read(Encoding.UTF8.GetBytes(json), Family).Refusal!.Detail, StringComparison.Ordinal);
    }

    private static string Named(string text) =>
        new StringBuilder(text).Replace(Built.TronPayer, "PAYER").Replace(Built.TronPayee, "PAYEE").ToString();
}
