namespace VaultGrid.Crypto.Tests;

public sealed class WrittenAmountTests
{
    [Theory]
    [InlineData("0.50", "0.5", "500000")]
    [InlineData("10.0", "10", "10000000")]
    [InlineData(".5", "0.5", "500000")]
    [InlineData("007", "7", "7000000")]
    [InlineData("100", "100", "100000000")]
    [InlineData("0.000", "0", "0")]
    [InlineData("1.2345670000000", "1.234567", "1234567")]
    [InlineData("\u00A01500\u202F\r\n", "1500", "1500000000")]
    [InlineData("\uFEFF\u202A2.5\u202C\u200B", "2.5", "2500000")]
    public void Amount_is_read_whatever_zeros_and_blanks_surround_it(string text, string number, string units)
    {
        Assert.Equal(number, WrittenAmount.Normalize(text).Value);
        Assert.Equal(units, WrittenAmount.Read(text, 6, "USDC").Value.ToString());
    }

    [Theory]
    [InlineData("1,000", "comma")]
    [InlineData("1,5", "comma")]
    [InlineData("1.000,50", "comma")]
    [InlineData("1.000.000", "more than one point")]
    [InlineData("1\u202F000", "separator")]
    [InlineData("1'000", "separator")]
    [InlineData("1_000", "separator")]
    [InlineData("1.23457E+11", "exponent")]
    [InlineData("1e3", "exponent")]
    [InlineData("0x10", "hex")]
    [InlineData("-1", "sign")]
    [InlineData("5 USDC", "unit")]
    [InlineData("5ETH", "unit")]
    [InlineData("$5", "character 1 is '$'")]
    [InlineData("\uFF15", "character 1 is U+FF15")]
    [InlineData("\u202E001", "character 1 is U+202E")]
    [InlineData("5.", "no digit behind its point")]
    [InlineData(" \u200B", "empty")]
    [InlineData(null, "empty")]
    [InlineData("0.0000001", "USDC has at most 6 digits")]
    [InlineData("115792089237316195423570985008687907853269984665640564039457584007913129.639936", "more USDC than there can be")]
    public void Amount_that_could_be_misread_is_refused_with_the_cause(string? text, string cause) =>
        Assert.Contains(cause, WrittenAmount.Read(text, 6, "USDC").Refusal?.Detail, StringComparison.Ordinal);
}
