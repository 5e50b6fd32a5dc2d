using System.Security.Cryptography;
using VaultGrid.Client;
using static VaultGrid.Cli.Tests.Screeners.ListSamples;

namespace VaultGrid.Cli.Tests.Screeners;

public sealed class ListScreeningTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("vaultgrid-lists-").FullName;
    private readonly ManualTime _time = new(new DateTimeOffset(2026, 3, 2, 0, 0, 0, TimeSpan.Zero));

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void Each_verdict_is_by_the_file_as_it_is_now_and_names_its_hash()
    {
        var screening = Start();

        var first = Write(Tron);
        Assert.Equal($"cleared: list {first[..16]}", Verdict(screening, Evm));
        Write("<html>503</html>");
        AssertUnfit("server's page", screening);
        var second = Write(Text("lines", [Evm, .. Many(9)]));
        Assert.Equal($"refused: on the list: {Evm} (list {second[..16]})", Verdict(screening, Evm, Solana));
        Assert.EndsWith($"{Many(3)[^1]} (list {second[..16]})", Verdict(screening, Many(9)), StringComparison.Ordinal);
        File.Delete(Path.Combine(_folder, "SDN.CSV"));
        AssertUnfit("SDN.CSV", screening);
    }

    [Fact]
    public void A_sender_who_cannot_be_told_is_never_cleared()
    {
        Write(Evm);

        Assert.Equal("later", Verdict(Start()));
        Assert.Equal("later", Verdict(Start(), Tron, ""));
        Assert.StartsWith("refused", Verdict(Start(), Evm, ""), StringComparison.Ordinal);
    }

    [Fact]
    public void A_list_grows_old_also_where_an_old_one_is_downloaded_anew()
    {
        var screening = Start();
        Write(Text("xml", Evm));
        Assert.Null(screening.Current().Refusal);

        _time.Advance(TimeSpan.FromDays(8));
        AssertUnfit("old, written", screening);
        Write(Text("xml", Evm));
        Assert.Null(screening.Current().Refusal);
        _time.Advance(TimeSpan.FromDays(30));
        Write(Text("xml", Evm));
        AssertUnfit("old, published 2026-03-01", screening);
    }

    [Fact]
    public void A_list_that_shrinks_in_steps_and_between_restarts_waits_until_just_that_file_is_accepted()
    {
        Write(Text("lines", Many(100)));
        Assert.Null(Start().Current().Refusal);
        Write(Text("lines", Many(90)));
        Assert.Null(Start().Current().Refusal);
        var hash = Write(Text("lines", Many(89)));
        var screening = Start();
        AssertUnfit("89 addresses, and had 100", screening);

        Write(hash, "SDN.CSV.accepted");
        Assert.Null(screening.Current().Refusal);
        Write(Text("lines", Many(50)));
        AssertUnfit("50 addresses, and had 89", Start());
    }

    [Fact]
    public void A_shrinking_is_noticed_where_nothing_may_be_written()
    {
        var options = new ListScreeningOptions
        {
            StateDirectory = _folder,
            IsDryRun = true,
            Time = _time,
        };
        var screening = new ListScreening([Path.Combine(_folder, "SDN.CSV")], options);
        Write(Text("lines", Many(20)));
        Assert.Null(screening.Current().Refusal);

        Write(Evm);
        AssertUnfit("had 20", screening);
        Assert.Single(Directory.GetFiles(_folder));
    }

    [Fact]
    public void A_table_that_breaks_off_between_its_last_rows_is_noticed()
    {
        Write(Text("csv", Many(20)));
        Assert.Null(Start().Current().Refusal);

        Write(Text("csv", Many(19))[..^1]);
        AssertUnfit("mark at its end", Start());
    }

    [Fact]
    public void Comments_are_found_beside_the_table()
    {
        var remarks = Remarks([.. Many(14), Evm]);
        var screening = Start();
        Write(Row(remarks[..1000]));
        AssertUnfit("SDN_COMMENTS.CSV", screening);

        Write($"7,\"{remarks[1000..]}\"", "sdn_comments.csv");
        Assert.StartsWith("refused", Verdict(screening, Evm), StringComparison.Ordinal);
    }

    private static string Verdict(ListScreening screening, params string[] senders) =>
        screening.Current().Value.Judge(DepositFrom(senders)).ToString();

    private static void AssertUnfit(string cause, ListScreening screening) =>
        Assert.Contains(cause, screening.Current().Refusal?.Detail, StringComparison.Ordinal);

    private ListScreening Start() =>
        new([Path.Combine(_folder, "SDN.CSV")], new() { StateDirectory = Path.Combine(_folder, "state", "screener"), Time = _time });

    private string Write(string text, string name = "SDN.CSV")
    {
        var path = Path.Combine(_folder, name);
        File.WriteAllText(path, text);
        _time.Advance(TimeSpan.FromSeconds(1));
        File.SetLastWriteTimeUtc(path, _time.GetUtcNow().UtcDateTime);
        return Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(path)));
    }
}
