using System.Text;
using static VaultGrid.Cli.Tests.Screeners.ListSamples;

namespace VaultGrid.Cli.Tests.Screeners;

public sealed class SanctionsListTests
{
    public static TheoryData<string> EachForm => [.. Forms];

    [Theory, MemberData(nameof(EachForm))]
    public void Every_family_is_found(string form)
    {
        var text = Text(form, Families);

        Assert.Equal(Families, Read(text).Value.Addresses);
        Assert.Equal(Families, Read(Encoding.Unicode.GetBytes($"\uFEFF{text}")).Value.Addresses);
        Assert.Equal(text[0] == '<' ? new DateOnly(2026, 3, 1) : null, Read(text).Value.Published);
    }

    [Theory, MemberData(nameof(EachForm))]
    public void Addresses_of_other_chains_are_counted_as_such(string form)
    {
        string[] others = [$"t1{new string('Z', 33)}", $"4{new string('M', 94)}", new('5', 64)];

        var list = Read(Text(form, [Evm, .. others])).Value;

        Assert.Equal([Evm, .. others], list.Addresses);
        Assert.Equal(others, list.OfOtherChains);
        Assert.Empty(list.Warnings);
    }

    [Theory, InlineData("xml"), InlineData("advanced"), InlineData("enhanced"), InlineData("csv")]
    public void A_long_word_under_another_label_is_no_address(string form)
    {
        var text = Text(form, Evm, new string('5', 64)).Replace("Digital Currency Address", "Registration", StringComparison.Ordinal);

        Assert.Equal([Evm], Read(text).Value.Addresses);
    }

    [Theory]
    [InlineData("70997970c51812dc3a010c7d01b50e0d17dc79c8", Evm)]
    [InlineData("Name;Wallet\r\nMallory;eip155:1:0X70997970C51812DC3A01\u200B0C7D01B50E0D17DC79C8", Evm)]
    [InlineData($"{{\"all\":\"first\\n{Evm}\"}}", Evm)]
    [InlineData($"<own><wallet at='{Evm}'/></own>", Evm)]
    [InlineData("41a614f803b6fd780986a42c78ec9c7f77e6ded13c", Tron)]
    [InlineData(Tron, "0xa614f803b6fd780986a42c78ec9c7f77e6ded13c")]
    [InlineData("1BgGZ9tcN4rm9KBzDn7KprQz87SZ26SAMH", Segwit)]
    [InlineData($"{Evm}\ntr7nhqjekqxgtci8q8zy4pl8otszgjlj6t", Tron)]
    [InlineData(Solana, Solana)]
    public void An_address_is_found_in_another_spelling(string text, string party)
    {
        Assert.True(Read(text).Value.Has(party));
        Assert.False(Read(text).Value.Has(Taproot));
    }

    [Theory]
    [InlineData($"<!DOCTYPE html><html><body>{Evm}</body></html>", "server's page")]
    [InlineData("503, reference 70997970c51812dc3a010c7d01b50e0d17dc79c8", "no address")]
    [InlineData("{\"error\":\"70997970c51812dc3a010c7d01b50e0d17dc79c8\"}", "no address")]
    [InlineData($"{Evm}\n0x70997970C51812dc3A010C7d01b50e0d17dc79C", "line 2 has 0x7099")]
    [InlineData($"{Evm}\n0x709", "line 2 has 0x709")]
    [InlineData($"{Evm}\n6.42829E+47", "line 2 has 6.4")]
    [InlineData($"{Evm}\nTR7NHqjeKQxGTCi8q8ZY4pL8otSzgjLj6u", "line 2 has TR7")]
    [InlineData($"7,\"alt. Digital Currency Address - ETH {Evm}.\"", "remarks of OFAC")]
    [InlineData($"PK\u0003\u0004\0\0 {Evm}", "no text")]
    [InlineData("<sdnList/>", "no entries")]
    [InlineData("<sdnList><a><Record_Count>2</Record_Count></a><sdnEntry/></sdnList>", "1 of the 2")]
    [InlineData($"<!DOCTYPE a [<!ENTITY b '{Evm}'>]><a>&b;</a>", "breaks off")]
    public void What_is_no_whole_list_is_refused(string text, string cause) =>
        Assert.Contains(cause, Read(text).Refusal?.Detail, StringComparison.Ordinal);

    [Theory, InlineData("xml"), InlineData("advanced"), InlineData("enhanced"), InlineData("json")]
    public void A_download_that_broke_off_is_refused(string form)
    {
        var text = Text(form, Evm, Tron);

        Assert.All(Enumerable.Range(0, text.Length), length => Assert.NotNull(Read(text[..length]).Refusal));
    }

    [Fact]
    public void Remarks_are_joined_wherever_they_were_cut_and_refused_without_their_rest()
    {
        for (var shift = 0; shift < 82; shift++)
        {
            var remarks = new string('-', shift) + Remarks(Many(15));
            var row = Row(remarks[..1000]);

            Assert.Equal(Many(15), Read(row, $"7,\"{remarks[1000..]}\"\r\n").Value.Addresses);
            Assert.NotNull(Read(row).Refusal);
            Assert.NotNull(Read(row, "").Refusal);
            Assert.NotNull(Read(row, $"7,\"{remarks[1000..^9]}").Refusal);
        }
    }

    [Fact]
    public void Comments_of_another_day_are_refused()
    {
        var remarks = new string('-', 50) + Remarks(Many(15));

        Assert.NotNull(Read(Row(remarks[..1000]), $"7,\"{remarks[1003..]}\"").Refusal);
        Assert.NotNull(Read(Text("csv", Evm), "7,\"more.\"").Refusal);
        Assert.NotNull(Read(Text("csv", Evm), "8,\"more.\"").Refusal);
    }

    [Fact]
    public void What_may_be_OFACs_own_mistake_is_told_and_stops_nothing()
    {
        Assert.StartsWith(Evm[..^1], Assert.Single(Read(Text("xml", Tron, Evm[..^1])).Value.Warnings), StringComparison.Ordinal);
        Assert.True(Read(Text("xml", Tron, Evm[..^1])).Value.Has(Evm));
        Assert.Equal([Tron, Evm[..^1]], Read(Text("xml", Tron, Evm[..^1])).Value.Addresses);
        Assert.Contains("end mark", Assert.Single(Read(Text("csv", Tron)[..^1]).Value.Warnings), StringComparison.Ordinal);
    }
}
