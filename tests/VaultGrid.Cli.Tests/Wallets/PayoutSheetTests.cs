using System.Text;
using VaultGrid.Cli.Wallets;

namespace VaultGrid.Cli.Tests;

/// <summary>Files of payouts as spreadsheets save them are read right, or refused with line and cause.</summary>
public sealed class PayoutSheetTests
{
    private const string Address = "0x52908400098527886E0F7030069857D2E4169EE7";

    [Theory]
    [InlineData("to,amount\nacme,1234.5\nbob,0.125")]
    [InlineData("To;Amount\r\nacme;1234,5\r\nbob;0,125\r\n")]
    [InlineData("to\tamount\racme\t1.234,50\rbob\t0,125\r")]
    [InlineData("sep=|\nto|amount\nacme|1'234.5\nbob|.125")]
    [InlineData("\"to\",\"amount\"\n\"acme\",\"1,234.50\"\n\"bob\",\"0.125\"")]
    [InlineData("to,amount\nacme,\"1\u202f234,5\"\nbob,\"0,125\"")]
    [InlineData("Payouts, \"March\" 2027;;\n;;\n\n;Amount ; Address\n;1234,5; acme\n;;\n;0,125;bob;\n;;\n")]
    [InlineData("to,amount,\n=\"acme\",'1234.5,\nbob,0.125,")]
    public void Amounts_are_the_same_however_the_file_is_saved(string text)
    {
        foreach (var encoding in new[] { new UTF8Encoding(false), Encoding.UTF8, Encoding.Unicode, Encoding.BigEndianUnicode })
        {
            var sheet = PayoutSheet.Of([.. encoding.Preamble, .. encoding.GetBytes(text)], "b", null, null).Value;
            Assert.Equal(
                [("b-1", "acme", "1234.5"), ("b-2", "bob", "0.125")],
                sheet.Payouts.Select(one => (one.Payout.Id, one.Payout.To, one.Payout.Amount))
            );
        }
    }

    [Theory]
    [InlineData("to;amount\na;1,234\nb;2,5", null, "1.234")]
    [InlineData("to;amount\na;1,234\nb;2,000.5", null, "1234")]
    [InlineData("to;amount\na;1,234", ',', "1.234")]
    [InlineData("to;amount\na;1,234", '.', "1234")]
    public void Three_digits_behind_a_mark_are_read_as_other_rows_or_the_user_say(string text, char? mark, string amount) =>
        Assert.Equal(amount, PayoutSheet.Of(Encoding.UTF8.GetBytes(text), "b", null, mark).Value.Payouts[0].Payout.Amount);

    [Fact]
    public void Windows_text_and_purposes_of_several_lines_are_read()
    {
        var file = Encoding.Latin1.GetBytes(
            "Payment ID;to;amount;asset;purpose;Name\nWD-1;a;1;;\"für \"\"März\"\";\r\nBüro\";Ann\nWD-2;b;2;ETH;;"
        );
        var sheet = PayoutSheet.Of(file, "b", "USDC", null, "name").Value;

        Assert.Equal(
            [(2, "WD-1", "USDC", "für \"März\"; Büro"), (4L, "WD-2", "ETH", null)],
            sheet.Payouts.Select(one => (one.Row.Line, one.Payout.Id, one.Payout.Asset, one.Payout.Purpose))
        );
        Assert.Equal("line 4: payout 'WD-2': no", sheet.Located(new Refusal(RefusalCode.WalletPayee, "payout 'WD-2': no")).Detail);
    }

    [Theory]
    [InlineData("to,amount,payment_id\na,1,250"), InlineData("to,amount,paymentId,memo\na,1,250,")]
    [InlineData("Withdrawal-ID,to,amount,purpose\n250,a,1,20271"), InlineData("id,to,amount,currency\n250,a,1,USD", "Currency")]
    public void Ids_are_found_in_any_spelling_and_only_empty_or_named_columns_are_passed_over(string text, params string[] ignored)
    {
        var payout = Assert.Single(PayoutSheet.Of(Encoding.UTF8.GetBytes(text), "b", "USDC", null, ignored).Value.Payouts).Payout;
        Assert.Equal(("250", "1", "USDC"), (payout.Id, payout.Amount, payout.Asset));
    }

    [Theory]
    [InlineData("to;amount\n\n\na;1,234", "line 4: '1,234' is 1234 with --decimal point, and 1.234 with --decimal comma")]
    [InlineData("to;amount\na;2.5\nb;1,234", "line 3: '1,234' is 1234 with")]
    [InlineData("to;amount\na;2.5\nb;1,5", "line 3: '1,5' is no amount with the decimal point that line 2 has")]
    [InlineData("to,amount\na,1.23457E+11", "line 2: the amount '1.23457E+11' is in scientific notation")]
    [InlineData("id,to,amount\n1.23E+17,a,1", "line 2: a spreadsheet has made the number")]
    [InlineData("to,amount\na,-1", "line 2: '-1' is no amount")]
    [InlineData("to,amount\na,$5", "line 2: '$5' is no amount")]
    [InlineData("to;amount\na;12,34,5", "line 2: '12,34,5' is no amount")]
    [InlineData("to,amount\na,", "line 2: the amount is missing")]
    [InlineData("to,amount\na,1,5", "line 2: '5' stands in a column without a name")]
    [InlineData("to,amount,purpose\na,1,5\nb,2", "line 2: '1,5' may be one amount or two cells")]
    [InlineData("to,amount,purpose\na,1,250\nb,2,500", "line 2: '1,250' may be one amount or two cells")]
    [InlineData("to,amount,purpose\na,7,rent\nb,12,50", "line 3: '12,50' may be one amount or two cells")]
    [InlineData("to,amount,asset,network\na,1,USDC,Polygon", "line 1: the column 'network' is unknown")]
    [InlineData("to,amount,currency,asset\na,5,USD,ETH", "line 1: the column 'currency' is unknown")]
    [InlineData("to,amount\na,1\n,1", "line 3: the payee is missing")]
    [InlineData("to,amount\na,1\nto,amount", "line 3: this is a second header")]
    [InlineData("to,amount\na,\"1\nb,2", "line 2: its quotes don't match")]
    [InlineData($"to,amount,purpose\na,1,\"rent\n{Address},2,fuel\"", "line 2: its purpose goes on over lines with addresses")]
    [InlineData("id,to,amount\nx,a,1\nX,b,2", "line 3: the id 'X' is also that of line 2")]
    [InlineData("id,to,amount\n,a,1", "line 2: the id is missing")]
    [InlineData("to,amount,asset\na,1,USDC\nb,2,", "line 3: the asset is missing")]
    [InlineData("to,amount,Währung\na,1,USDC", "line 1: the column 'Währung' is unknown")]
    [InlineData("address,payee,amount\na,b,1", "line 1: the columns 'address' and 'payee' mean the same")]
    [InlineData($"{Address},1\nto,amount\na,1", "line 1: an address stands above the header")]
    [InlineData("to,amount\n", "line 1: 0 rows follow")]
    [InlineData($"{Address},1", "no row names the columns")]
    [InlineData("PK\u0003\u0004", "this is a workbook")]
    public void What_is_unclear_is_refused_with_line_and_cause(string text, string begins) =>
        Assert.StartsWith(begins, PayoutSheet.Of(Encoding.UTF8.GetBytes(text), "b", null, null).Refusal?.Detail, StringComparison.Ordinal);
}
