namespace VaultGrid.Crypto.Tests;

public sealed class WrittenAddressTests
{
    // Examples of EIP-55 and BIP-173, and the address of Bitcoin's first block.
    private const string Ethereum = "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed";
    private const string Segwit = "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4";
    private const string Legacy = "1A1zP1eP5QGefi2DMPTfTL5SLmv7DivfNa";

    [Theory]
    [InlineData("0x5aaeb6053f3e94c9b9a09f33669435e7ef1beaed", Ethereum)]
    [InlineData("0x5AAEB6053F3E94C9B9A09F33669435E7EF1BEAED", Ethereum)]
    [InlineData("0X5AAEB6053F3E94C9B9A09F33669435E7EF1BEAED", Ethereum)]
    [InlineData($"\u00A0{Ethereum}\u200B\r\n", Ethereum)]
    [InlineData($"\u202A{Ethereum}\u202C", Ethereum)]
    [InlineData("BC1QW508D6QEJXTDG4Y5R3ZARVARY0C5XW7KV8F3T4", Segwit)]
    [InlineData($"\uFEFF{Segwit}\t", Segwit)]
    [InlineData($" {Legacy}\u2060", Legacy)]
    public void Address_is_read_in_either_case_and_with_padding(string text, string spelled) =>
        Assert.Equal(spelled, WrittenAddress.Normalize(text).Value);

    [Theory]
    [InlineData("0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAeD", "checksum")]
    [InlineData("bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t5", "checksum")]
    [InlineData("1A1zP1eP5QGefi2DMPTfTL5SLmv7DivfNb", "checksum")]
    [InlineData("1A1zP1eP5QGefi2DMPTfTL5SLmv7DivfN0", "character 34 is '0'")]
    [InlineData("0x5aaeb6053f3e94c9b9a09f33669435e7ef1beae", "39 digits")]
    [InlineData("0x5aaeb6O53f3e94c9b9a09f33669435e7ef1beaed", "character 9 is 'O'")]
    [InlineData("0x5aaeb6053f3e94c9b9a0\u200B9f33669435e7ef1beaed", "character 23 is U+200B")]
    [InlineData("5aaeb6053f3e94c9b9a09f33669435e7ef1beaed", "lacks 0x")]
    [InlineData("0x5aAe…eAed", "shortened")]
    [InlineData($"ethereum:{Ethereum}@1?value=1e18", "payment URI")]
    [InlineData($"ethereum:{Ethereum}/transfer?address={Ethereum}&uint256=1", "behind 'address='")]
    [InlineData($"BITCOIN:{Segwit}?amount=0.5", "payment URI")]
    [InlineData($"eth:{Ethereum}", "check the chain")]
    [InlineData("vitalik.eth", "ENS name")]
    [InlineData("0xdesk.eth", "ENS name")]
    [InlineData("🚀.eth", "ENS name")]
    [InlineData("", "empty")]
    public void What_is_no_address_is_refused_with_the_cause(string text, string cause) =>
        Assert.Contains(cause, WrittenAddress.Normalize(text).Refusal?.Detail, StringComparison.Ordinal);

    [Fact]
    public void Address_of_the_other_kind_of_chain_is_named()
    {
        Assert.Contains("of Bitcoin", WrittenAddress.ReadEthereum(Segwit).Refusal?.Detail, StringComparison.Ordinal);
        Assert.Contains("of Ethereum", WrittenAddress.ReadBitcoin(Ethereum).Refusal?.Detail, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("0x4c0883a69102937d6231471b5dbb6204fe5129617082792ae468d01a3f362318")]
    [InlineData("5HueCGU8rMjxEXxiPuD5BDku4MkFqeZyd4dZ1jvhTVqvbTLvyTJ")]
    public void Private_key_given_as_an_address_is_not_quoted(string key) =>
        Assert.DoesNotContain(key[4..12], WrittenAddress.Normalize(key).Refusal!.Detail, StringComparison.Ordinal);
}
