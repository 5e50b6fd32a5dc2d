using System.Text;
using VaultGrid.Cli.Keys;

namespace VaultGrid.Cli.Tests.Approvers;

public sealed class PayeeSheetTests
{
    private const string Acme = "0x8617E340B3D01FA5F11F306F4090FD50E238070D",
        Other = "0x976EA74026E726554dB657fA54763abd0C3a0aa9";

    [Theory]
    [InlineData("utf-8", $"name,address\nAcme Ltd,{Acme}\n,{Other}\n")]
    [InlineData(
        "utf-8",
        $"\uFEFFsep=;\r\nSuppliers 2027;;\r\nPayee;Wallet address;Note\r\nacme-ltd;=\"{Acme}\";\"a; b\"\r\n;;\r\n;'{Other};\r\n"
    )]
    [InlineData("utf-16", $"\uFEFFAddress\tName\r\n {Acme} \tACME\u00a0Ltd\r\n{Other}")]
    [InlineData("latin1", $"address|name|Straße\r{Acme}|Äcmé & Ltd.|Münzweg\r{Other}||")]
    public void Payees_are_read_as_spreadsheets_save_them(string encoding, string text)
    {
        var payees = PayeeSheet.Of(Encoding.GetEncoding(encoding).GetBytes(text), list: null).Value;

        Assert.Equal([(Acme, "acme-ltd"), (Other, null)], payees.Select(payee => (payee.Address, payee.Name)));
    }

    [Theory]
    [InlineData($"acme,{Acme}", "no row names the columns")]
    [InlineData($"acme,{Acme}\nname,address\nother,{Other}", "line 1: an address stands above the header")]
    [InlineData($"name,address\nacme,{Acme}\ntotal: 1,", "line 3: the address is missing")]
    [InlineData("name,address\nacme,8.61734E+39", "line 2: a spreadsheet has made a number")]
    [InlineData($"name,address\n\"acme,{Acme}\nother,{Other}", "line 2: its quotes don't match")]
    [InlineData($"address,wallet\n{Acme},{Other}", "two columns mean 'address'")]
    [InlineData($"name,address\n東京,{Acme}", "line 2: write the name in the letters a to z")]
    [InlineData("name,address\n", "no row follows the header")]
    [InlineData("PK\u0003\u0004", "this is a workbook")]
    public void No_row_is_left_out_in_silence(string text, string cause) =>
        Assert.Contains(cause, PayeeSheet.Of(Encoding.UTF8.GetBytes(text), list: null).Refusal?.Detail, StringComparison.Ordinal);
}
