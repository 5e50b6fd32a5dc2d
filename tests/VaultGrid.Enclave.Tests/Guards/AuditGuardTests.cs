namespace VaultGrid.Enclave.Tests;

/// <summary>A log with a file for each batch, of which one is damaged or gone.</summary>
public sealed class AuditGuardTests : IAsyncLifetime
{
    private readonly TestStore _store = new(new ManualTime(DateTimeOffset.UtcNow)) { Audit = new AuditSpace(FileBytes: 1) };
    private readonly TestGrid _grid = new(DateTimeOffset.UtcNow.AddDays(-1));
    private TestNode _node = null!;
    private PerformCall _signing = null!;
    private string[] _files = [];

    public async ValueTask InitializeAsync()
    {
        _node = _store.Start(_grid);
        await _node.JoinClusterAsync(TestGrid.Membership([1]));
        var (key, policy) = await _node.CreateKeyAsync();
        _signing = _grid.Approved(_grid.Sign(key, policy));

        // The store knows nothing of these.
        for (var i = 0; i < 3; i++)
            await _node.AskAsync(_signing);
        _files = [.. AuditFiles.Of(_store).Order(StringComparer.Ordinal)];
    }

    public ValueTask DisposeAsync()
    {
        _store.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task A_file_that_is_listed_and_gone_when_it_is_opened_is_not_passed_over()
    {
        File.Delete(_files[0]);
        File.CreateSymbolicLink(_files[0], "gone");
        await _node.RefusesAsync(RefusalCode.AuditUnknown, new AuditEntriesCall(1));
        await _node.RefusesAsync(RefusalCode.AuditUnknown, new AuditMergedCall(1, 0, []));
    }

    [Theory]
    [InlineData("sign", "treasury")]
    [InlineData("wallet.Sent", "treasury")]
    [InlineData("wallet.sent", "treasury\nsign done")]
    public async Task A_line_of_the_wallet_cannot_pass_for_the_enclaves_own_word(string action, string subject) =>
        await _node.RefusesAsync(RefusalCode.InputMalformed, new WalletNotesCall([new JournalLine(action, subject)]));

    [Fact]
    public async Task A_last_file_that_is_gone_is_no_empty_page()
    {
        File.Delete(_files[^1]);
        await _node.RefusesAsync(RefusalCode.AuditUnknown, new AuditEntriesCall(_node.Inside.Services.Vault.Trail.Kept.Number));
    }

    [Fact]
    public async Task A_batch_that_was_cut_since_the_start_is_not_handed_out()
    {
        File.WriteAllBytes(_files[0], File.ReadAllBytes(_files[0])[..^1]);
        await _node.RefusesAsync(RefusalCode.AuditTampered, new AuditEntriesCall(1), "a batch of the audit log");
    }

    [Fact]
    public void A_file_with_a_changed_head_is_not_taken_for_one_that_was_just_begun()
    {
        _store.Kill();
        File.WriteAllBytes(_files[^1], [0, .. File.ReadAllBytes(_files[^1])[1..]]);
        Refused.With(RefusalCode.AuditTampered, _store.TryStart(), "the head of its file");
    }

    [Theory, InlineData(1, "are missing"), InlineData(int.MaxValue, "the file that holds it is gone")]
    public void Files_before_the_last_are_missed_at_the_start(int gone, string saying)
    {
        _store.Kill();
        foreach (var file in _files[..^1].TakeLast(gone))
            File.Delete(file);
        Refused.With(RefusalCode.AuditTruncated, _store.TryStart(), saying);
    }

    [Fact]
    public async Task No_head_is_signed_once_a_retirement_has_ended_the_log()
    {
        _node.Inside.Services.Vault.Trail.End();
        Refused.With(RefusalCode.PhaseRefused, await _node.TryAsync(new AuditHeadCall(new byte[32])), "no device key");
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task No_signature_leaves_whose_entry_can_not_be_written(bool isHandedOver)
    {
        var folder = Path.GetDirectoryName(_files[0])!;
        Directory.Delete(folder, recursive: true);
        File.WriteAllText(folder, "");
        var (call, answer) = (
            new WireWriter(),
            new TaskCompletionSource<Outcome<ReadOnlyMemory<byte>>>(TaskCreationOptions.RunContinuationsAsynchronously)
        );
        _signing.Write(call);
        if (isHandedOver)
            _store.Core!.Handle(_signing.Kind, call.Written, answer.SetResult);
        else
            answer.SetResult(_store.Core!.Handle(_signing.Kind, call.Written));
        Refused.With(RefusalCode.EnclaveFault, await answer.Task, "could not be written");
    }
}
