using VaultGrid.Node;
using VaultGrid.Tunnels;

namespace VaultGrid.Remote.Tests;

public sealed class LogTests : IDisposable
{
    private readonly Workbench _node = new([]);

    public LogTests()
    {
        _node.Settings = _node.Settings with { LogFileBytes = 1024, LogLimit = 32 * 1024 };
        _node.Change(new UserCommand.CreateKey("k"));
    }

    private string Inner => _node.Settings.Directory.Inner;

    public void Dispose() => _node.Dispose();

    [Fact]
    public void A_damaged_log_is_set_aside_and_the_key_signs()
    {
        var file = LogFolders.FilesIn(Path.Combine(Inner, "audit"))[^1].Path;
        var damaged = Flipped(File.ReadAllBytes(file), File.ReadAllBytes(file).AsSpan().IndexOf("create-key"u8));
        File.WriteAllBytes(file, damaged);
        Refused(RefusalCode.AuditTampered, AuditListing.Follow(_node.Settings, 1, _ => { }));

        // The power goes before the store knows of the new log.
        Assert.Throws<OperationCanceledException>(() => _node.RunInner(_ => throw new OperationCanceledException()));
        Sign(1);

        Assert.Equal(1u, _node.Result.Health!.SetAside);
        Assert.Equal(damaged, File.ReadAllBytes(Path.Combine(SetAside.In(Inner).Single(), Path.GetFileName(file))));
        Assert.Equal([(3UL, "log.set-aside"), (4UL, "sign")], _node.Log().Select(entry => (entry.Number, entry.Action)));
        Assert.Equal((2UL, true), (Page(0).Next, Page(0).IsCut));
    }

    [Fact]
    public void The_log_stays_within_its_limit_and_a_cycle_sees_one_volume()
    {
        for (var cycle = 0; cycle < 40; cycle++)
        {
            Sign(6);
            Assert.InRange(
                Directory.GetFiles(Inner, "*.log", SearchOption.AllDirectories).Sum(path => new FileInfo(path).Length),
                1,
                48 * 1024
            );
            Assert.InRange(LogFolders.FilesIn(Path.Combine(Inner, "audit")).Count, 0, 4);
        }

        var log = _node.Log();
        Assert.Empty(SetAside.In(Inner));
        Assert.True(log[0].Number > 100);
        Assert.Equal(log.Count, (int)(log[^1].Number - log[0].Number + 1));

        var (own, page) = (new List<AuditEntry>(), Page(0));
        for (own.AddRange(page.Entries); !page.IsCut; own.AddRange(page.Entries))
            page = Page(page.Next);
        Assert.Equal(log.Where(entry => entry.Action == "sign").Reverse(), own);
    }

    [Fact]
    public void A_volume_that_is_missing_in_the_middle_is_named_and_the_rest_is_listed()
    {
        for (var cycle = 0; cycle < 12; cycle++)
            Sign(6);
        var whole = _node.Log();
        Directory.Delete(Directory.GetDirectories(Inner, "audit-*").Order(StringComparer.Ordinal).ElementAt(1), recursive: true);

        var rest = new List<AuditEntry>();
        Refused(RefusalCode.AuditTruncated, AuditListing.Follow(_node.Settings, 1, rest.Add));
        Assert.Equal(whole[^1], rest[^1]);
    }

    [Fact]
    public void A_user_gets_no_entry_of_another_account()
    {
        using var stranger = Party(9);
        var target = new Target(_node.Card.Identity.Id, stranger.Public.Id, 0);
        var number = Page(0).Entries.Single().Number;
        var asked = Workbench.Approved(new Instruction([target], _node.Time.GetUtcNow().AddHours(1), new UserCommand.ShowLog(number)));

        Assert.Empty(Wired.Parse<LogPage>(_node.Ask(asked, stranger).Value).Value.Entries);
    }

    [Fact]
    public void A_page_with_an_entry_left_out_does_not_pass()
    {
        Sign(2);
        var (page, account) = (Page(0), _node.Owner.Public.Id);

        Assert.True(page.Continues(account, 0));
        Assert.False(page.Continues(default, 0));
        Assert.False(page.Continues(account, page.Entries[0].Number + 1));
        Assert.False((page with { Entries = [page.Entries[0], page.Entries[2]] }).Continues(account, 0));
        Assert.False((page with { Entries = [page.Entries[0]] }).Continues(account, 0));
    }

    private LogPage Page(ulong from) => Wired.Parse<LogPage>(_node.Ask(_node.Propose(new UserCommand.ShowLog(from))).Value).Value;

    private void Sign(int count)
    {
        var proposal = _node.Propose(new UserCommand.Sign("k", Payment(0)), _node.Owner);
        var sent = Enumerable.Range(0, count).Select(_ => _node.Seal(proposal)).ToList();
        foreach (var (one, answer) in sent.Zip(_node.Cycle([.. sent.Select(one => one.Envelope)]).Value.Answers))
            Assert.Null(Workbench.Open(one.Tunnel, answer).Refusal);
    }
}
