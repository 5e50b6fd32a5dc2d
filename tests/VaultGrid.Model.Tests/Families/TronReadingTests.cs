using System.Text;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Tests.Families;

/// <summary>What a Tron transaction means. ChainJudgeTests holds drawn ones against tronweb.</summary>
public sealed class TronReadingTests
{
    private static readonly TronFamily Family = TronFamily.Instance;

    [Theory]
    [InlineData("tron-trx.json", "pays 1.5 TRX of PAYER to PAYEE", 2_100_000 + 543_000)]
    [InlineData("tron-usdt.json", "pays 250.5 USDT (TR7NHqjeKQxGTCi8q8ZY4pL8otSzgjLj6t) of PAYER to PAYEE", 31_000_000 + 621_000)]
    [InlineData("tron-permissions.json", "gives PAYEE the weight 1 of 1 needed in the owner permission of PAYER", 101_000_000 + 644_000)]
    public void It_is_told_in_trons_addresses_with_all_that_it_can_cost(string name, string text, ulong fee)
    {
        var reading = Family.Read(Built.Document(name)).Value;

        Assert.Equal(
            text,
            new StringBuilder(reading.Effects[0].Text).Replace(Built.TronPayer, "PAYER").Replace(Built.TronPayee, "PAYEE").ToString()
        );
        Assert.Equal(((UInt256)fee, Built.TronPayee), (reading.Fee, reading.Effects[0].Beneficiary));
        Assert.Equal(reading.Effects[0].Kind == EffectKind.Transfer, ListedPayee.Of(reading.Effects[0], rules: null) is not null);
        Assert.Empty(reading.Spends);
    }

    [Fact]
    public void A_payee_with_trons_prefix_in_its_word_is_a_call()
    {
        var bytes = Built.Document("tron-usdt.json");
        bytes[bytes.AsSpan().IndexOf(Convert.FromHexString("b87eb527")) - 1] = 0x41;

        var effect = Assert.Single(Family.Read(bytes).Value.Effects);

        Assert.Equal((EffectKind.Call, null), (effect.Kind, effect.Beneficiary));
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
}
