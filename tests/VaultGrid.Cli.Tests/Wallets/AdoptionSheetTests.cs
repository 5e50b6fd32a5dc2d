using System.Text;
using VaultGrid.Cli.Wallets;
using VaultGrid.Client;

namespace VaultGrid.Cli.Tests.Wallets;

public sealed class AdoptionSheetTests
{
    [Theory]
    [InlineData("utf-8", "hash,id\n0xbb,-\n0xaa,WD-1")]
    [InlineData("utf-8", "sep=;\r\nPaid in March;;\r\nPayment ID;Amount;Txhash\r\nWD-1;1,5;'0xaa\r\n;;\r\n-;2;0xbb\r\n")]
    [InlineData("utf-16", "transaction_hash\tID\r\n\"0xaa\"\t WD-1 \r\n0xbb\t-\r\n")]
    public void A_sheet_is_read_as_people_save_it_and_its_ids_come_first(string encoding, string text)
    {
        var saved = Encoding.GetEncoding(encoding);
        var rows = AdoptionSheet.Read([.. saved.GetPreamble(), .. saved.GetBytes(text)]).Value;
        Assert.Equal(
            [new Adoption { Hash = "0xaa", Id = "WD-1" }, new Adoption { Hash = "0xbb", None = true }],
            rows.Select(row => row.Adoption)
        );
    }

    [Fact]
    public void A_sheet_without_hashes_has_deposit_addresses() =>
        Assert.Equal(
            new Adoption { Address = "0xaa", Reference = "alice" },
            AdoptionSheet.Read([.. "reference,address\nalice,0xaa"u8]).Value.Single().Adoption
        );

    [Theory]
    [InlineData("0xaa,WD-1", "no row names the columns")]
    [InlineData("hash,id", "no row follows")]
    [InlineData("hash,id\n0xaa,", "line 2: the hash or the id is missing")]
    [InlineData("hash,id\n0xaa,1.23457E+11", "line 2: a spreadsheet")]
    [InlineData("hash,id,index\n0xaa,a,first", "line 2: the index")]
    public void Nothing_is_guessed(string text, string words) =>
        Assert.StartsWith(words, AdoptionSheet.Read(Encoding.UTF8.GetBytes(text)).Refusal?.Detail, StringComparison.Ordinal);
}
