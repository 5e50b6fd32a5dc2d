using VaultGrid.Cli.Approvals;
using VaultGrid.Cli.Backups;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Hsm;
using VaultGrid.Cli.Requests;
using VaultGrid.Client;

namespace VaultGrid.Cli.Keys;

/// <summary>An administrator's part of restoring a key or a share.</summary>
internal sealed class KeyOpenCommand : KeyVerb
{
    private readonly Argument<string[]> _backup = KeyBackupFile.Argument(", or the request that restores the key");
    private readonly Option<NodeId> _node = Inputs.Node("The node that is to restore the key, such as 1/1");
    private readonly Option<bool> _yes = Inputs.Flag("--yes", "With a request: don't ask; for scripts that have checked the request");
    private readonly Option<Hash256?> _hash = Inputs.Hash("--hash", "With a request: open only for the request with this hash");
    private readonly PieceOpening _opening = new();

    public KeyOpenCommand(string example, KeyCustody? only = null)
        : base("open", "Open your piece of a backup for the enclaves that test or restore the key", example, only)
    {
        Offer(ForClusters, [_node]);
        Offer([KeyCustody.Shared], [_yes, _hash]);
        Offer(ForAll, _opening.All);
    }

    protected override Task<Report> RunAsync(Invocation run)
    {
        _opening.CheckOut(run);
        var paths = LaterPolicies.LeaveOut(run.Get(_backup));
        if (paths is [var path] && KeyBackupFile.IsRequest(path))
            return OpenForRestoreAsync(run, path);

        var custody = Only ?? (run.IsGiven(_node) ? KeyCustody.Copied : KeyBackupFile.CustodyOf(paths[0]));
        if (custody == KeyCustody.Domain)
            throw CommandEndedException.Usage("a Domain's document has no pieces to open", "'vaultgrid key restore' takes it as it is");
        CheckOptions(run, custody);
        return custody == KeyCustody.Shared
            ? _opening.OpenAsync(run, SharedBackup.Read(run, paths))
            : _opening.OpenAsync(run, KeyBackupFile.Read(KeyBackupFile.Single(paths), run.Get(_node)).Box);
    }

    // The pieces are this administrator's consent to the request's holders and policy, so they see it as an approver does.
    private Task<Report> OpenForRestoreAsync(Invocation run, string path)
    {
        CheckOptions(run, KeyCustody.Shared);
        var file = RequestFile.Read(path);
        var restore = RestoreFile.Of(file, path) ?? throw CommandEndedException.Usage($"{path} is no request to restore a shared key");
        if (run.Get(_hash) is { } hash && hash != file.Request.Hash)
            throw CommandEndedException.Refused(
                new Refusal(RefusalCode.RequestConflict, $"{path} has the hash {file.Request.Hash}, not {hash}")
            );

        RestorePins.Check(run, file);
        var shown = RequestText.Report(file, run.Now, new RequestView(new ReadingContext()));
        PinnedOpenings.Check(run, restore.Restore);
        foreach (var warning in PinnedOpenings.Warnings(run, restore.Restore))
            shown.Line(warning);
        Confirmation.AskBeforeOpening(run, shown, run.Get(_yes), "open your piece for these enclaves?");
        return _opening.OpenAsync(run, restore);
    }
}
