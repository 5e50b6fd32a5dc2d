using System.Security.Cryptography;
using System.Text;

namespace VaultGrid.Enclave.Tests;

public sealed class LedgerFileTests : IAsyncLifetime
{
    private const int HeadSize = 56;

    private readonly TestStore _store = new(new ManualTime(DateTimeOffset.UtcNow));
    private readonly TestGrid _grid = new(DateTimeOffset.UtcNow.AddDays(-1));
    private TestNode _node = null!;

    private string Hot => Path.Combine(_store.StoreFolder, "ledgers", "hot.ledger");

    public async ValueTask InitializeAsync()
    {
        _node = _store.Start(_grid);
        await _node.JoinClusterAsync(TestGrid.Membership([1]));
    }

    public ValueTask DisposeAsync()
    {
        _store.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task A_caller_that_is_behind_stores_nothing_and_is_shown_what_it_missed()
    {
        var first = await AppendAsync(default, "a");
        var second = await AppendAsync(first.Next, "b", "c");
        Restart();

        var late = await AppendAsync(first.Next, "x");

        Assert.Equal((LedgerFit.Behind, "b c", second.End, second.End), (late.Fit, TextOf(late), late.Next, late.End));
        Assert.Equal(LedgerFit.AtEnd, (await AppendAsync(late.Next, "d")).Fit);
        Assert.Equal("a b c d", TextOf(await AppendAsync(default)));
    }

    [Fact]
    public async Task Of_callers_at_one_position_one_stores_its_note()
    {
        var answers = await Task.WhenAll(Enumerable.Range(0, 16).Select(caller => Task.Run(() => AppendAsync(default, $"{caller}"))));

        Assert.Single(answers, answer => answer.Fit == LedgerFit.AtEnd);
        Assert.Single((await AppendAsync(default)).Notes);
    }

    [Fact]
    public async Task A_position_of_another_past_is_contradicted()
    {
        var ofAnother = default(LedgerPosition).After("z"u8);
        Assert.Equal(LedgerFit.Contradicted, (await AppendAsync(ofAnother, "x")).Fit);
        Assert.Equal(LedgerFit.AtEnd, (await AppendAsync(default)).Fit);
        Assert.Empty((await _node.AskAsync(new LedgersCall())).Ledgers);
        var end = (await AppendAsync(default, "a", "b")).End;

        LedgerPosition[] foreign = [ofAnother, ofAnother.After("b"u8), end.After("c"u8), new(0, 0, end.Hash), new(1, 1UL << 63, end.Hash)];
        foreach (var position in foreign)
        {
            var answer = await AppendAsync(position, "x");
            Assert.Equal((LedgerFit.Contradicted, default(LedgerPosition), end), (answer.Fit, answer.Next, answer.End));
        }
    }

    [Theory, InlineData(1, AppendLedgerCall.MaxNotes + 1), InlineData(AppendLedgerCall.MaxNoteBytes, 2)]
    public async Task What_does_not_fit_one_answer_comes_in_pages(int bytes, int count)
    {
        var notes = Enumerable.Repeat<ReadOnlyMemory<byte>>(new byte[bytes], count).ToList();
        var stored = await _node.AskAsync(new AppendLedgerCall("hot", default, AppendLedgerCall.FirstPage(notes)));
        await _node.AskAsync(new AppendLedgerCall("hot", stored.Next, [notes[^1]]));

        var first = await AppendAsync(default);
        var second = await AppendAsync(first.Next);

        Assert.Equal((count - 1, 1, first.End), (first.Notes.Count, second.Notes.Count, second.Next));
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task A_write_that_is_torn_at_any_byte_leaves_its_whole_notes(bool leavesZeros)
    {
        var answered = (await AppendAsync(default, "a")).End;
        var before = File.ReadAllBytes(Hot);
        await AppendAsync(answered, "b", "c");
        var after = File.ReadAllBytes(Hot);

        for (var kept = before.Length; kept < after.Length; kept++)
        {
            var head = kept % 2 == 0 ? before : after;
            File.WriteAllBytes(Hot, [.. head[..HeadSize], .. after[HeadSize..kept], .. new byte[leavesZeros ? after.Length - kept : 0]]);

            var expected = kept < (before.Length + after.Length) / 2 ? answered : answered.After("b"u8);
            Assert.Equal(expected, new LedgerFile(Hot).End());
            Assert.Equal(LedgerRecords.OffsetOf(expected), new FileInfo(Hot).Length);
        }
    }

    [Fact]
    public async Task A_start_reads_no_old_note_and_a_reader_that_meets_damage_is_refused_until_the_file_is_moved_away()
    {
        var end = (await AppendAsync((await AppendAsync(default, "a")).End, "b")).End;
        var bytes = File.ReadAllBytes(Hot);
        bytes[HeadSize + sizeof(uint)] ^= 1;
        File.WriteAllBytes(Hot, bytes);
        Restart();
        Assert.Equal(end, await ListedEndAsync());

        await _node.RefusesAsync(RefusalCode.StoreTampered, new AppendLedgerCall("hot", default, []), "move it away");
        Assert.Null(await ListedEndAsync());

        File.Move(Hot, Hot + ".damaged");
        Assert.Equal(LedgerFit.Contradicted, (await AppendAsync(end, "c")).Fit);
        await AppendAsync(default, "a", "b");
        Assert.Equal(end, await ListedEndAsync());
    }

    [Theory, InlineData(0), InlineData(HeadSize), InlineData(HeadSize + 20)]
    public async Task A_file_that_was_cut_does_not_pass_for_a_shorter_ledger(int length)
    {
        await AppendAsync((await AppendAsync(default, "a")).End, "b");
        File.WriteAllBytes(Hot, File.ReadAllBytes(Hot)[..length]);

        await _node.RefusesAsync(RefusalCode.StoreTampered, new AppendLedgerCall("hot", default, []));
        Assert.Equal(length, new FileInfo(Hot).Length);
    }

    [Theory, InlineData(""), InlineData("../hot"), InlineData("a b")]
    public async Task A_name_is_no_path(string name) =>
        await _node.RefusesAsync(RefusalCode.InputMalformed, new AppendLedgerCall(name, default, [new byte[1]]));

    [Fact]
    public async Task Ledgers_are_listed_in_pages_also_beside_damaged_ones()
    {
        var end = (await AppendAsync(default, "a")).End;
        for (var i = 0; i < LedgerList.MaxLedgers; i++)
            File.WriteAllBytes(Path.Combine(Path.GetDirectoryName(Hot)!, $"cold-{i}.ledger"), []);

        var first = await _node.AskAsync(new LedgersCall());
        var second = await _node.AskAsync(new LedgersCall(first.Ledgers[^1].Ledger));

        Assert.Equal((true, false, new LedgerEnd("hot", end)), (first.HasMore, second.HasMore, Assert.Single(second.Ledgers)));
    }

    [Fact]
    public async Task A_note_changes_neither_store_nor_audit_log_and_a_retired_node_still_shows_it()
    {
        var vault = _node.Inside.Services.Vault;
        var before = (vault.State.Version, vault.Trail.Kept.Number);
        await AppendAsync(default, "a");
        Assert.Equal(before, (vault.State.Version, vault.Trail.Kept.Number));

        await _node.AskAsync(_grid.Approved(_grid.Retire(1, vault.State.Identity!.KeyHash)));

        Assert.Equal("a", TextOf(await AppendAsync(default)));
    }

    [Fact]
    public async Task The_file_is_as_the_manual_describes_it()
    {
        await AppendAsync(default, "ab");

        var hash = Hash256.Of("ledger", [.. new byte[32], .. SHA256.HashData("ab"u8)]);
        var described = new WireWriter().Fixed("VGLEDGR1"u8).Fixed(new byte[48]).Bytes("ab"u8).U64(1).U64(2).Hash(hash);
        Assert.Equal(described.ToArray(), File.ReadAllBytes(Hot));
    }

    private static string TextOf(LedgerPage page) => string.Join(' ', page.Notes.Select(note => Encoding.UTF8.GetString(note.Span)));

    private async Task<LedgerPage> AppendAsync(LedgerPosition at, params string[] notes) =>
        await _node.AskAsync(new AppendLedgerCall("hot", at, [.. notes.Select(note => Encoding.UTF8.GetBytes(note))]));

    private async Task<LedgerPosition?> ListedEndAsync() => Assert.Single((await _node.AskAsync(new LedgersCall())).Ledgers).End;

    private void Restart()
    {
        _store.Kill();
        _node = _store.Start(_grid);
    }
}
