using VaultGrid.Model.Json;

namespace VaultGrid.Model.Tests;

public sealed class PlainTextTidyTests
{
    [Theory]
    [InlineData("invoice\u00A017\u202F€\r\n", "invoice 17 €")]
    [InlineData("rent\tMay", "rent May")]
    [InlineData("thanks \u2764\uFE0F", "thanks \u2764")]
    [InlineData("\U0001F469\u200D\U0001F4BB pay", "\U0001F469\U0001F4BB pay")]
    [InlineData("\U0001F3F4\U000E0067\U000E0062\U000E0073\U000E0063\U000E0074\U000E007F", "\U0001F3F4")]
    [InlineData("\uFEFFpay\u00ADroll\u200E", "payroll")]
    [InlineData(" kept  as typed ", " kept  as typed ")]
    public void Pasted_text_becomes_text_that_is_all_seen(string pasted, string tidy)
    {
        Assert.Equal(tidy, PlainText.Tidy(pasted));
        Assert.True(PlainText.IsSeen(tidy));
    }

    [Theory]
    [InlineData("pay \u202Eecila", "character 5 is U+202E")]
    [InlineData("a\u2067b\u2069c", "character 2 is U+2067")]
    [InlineData("ok\U000E0041", "character 3 is U+E0041")]
    [InlineData("one\ntwo", "character 4 is a line end")]
    [InlineData("a\u001B[2Jb", "character 2 is U+001B")]
    public void Character_that_reorders_or_hides_text_stays_and_is_named(string pasted, string named) =>
        Assert.Equal(named, PlainText.FirstUnseen(PlainText.Tidy(pasted)));
}
