using VaultGrid.Dealing;

namespace VaultGrid.Cli.Keys.Recovering;

/// <summary>All that puts a key together: its backups, and a quorum's pieces of them.</summary>
internal sealed class RecoveryInputs : OptionGroup
{
    private readonly BackupInputs _backups = new();
    private readonly PieceInputs _pieces = new();

    /// <summary>Ends the command for what is known to be missing before anybody types a passphrase.</summary>
    public BackupSet ReadBackups(Invocation run)
    {
        _pieces.Check(run);
        var set = _backups.Read(run);
        _ = OrEnd(KeyRecovery.CheckComplete(set));
        return set;
    }

    public WholeKey Recover(Invocation run, BackupSet set)
    {
        using var pieces = new OpenedPieces(set, Warn);
        _pieces.AddTo(pieces, run);
        return OrEnd(KeyRecovery.Recover(set, pieces, Warn));

        void Warn(string fault) => run.Screen.Progress($"warning: {fault}");
    }

    private static T OrEnd<T>(Outcome<T> outcome)
        where T : notnull =>
        outcome.Is(out var value, out var refusal)
            ? value
            : throw new CommandEndedException(
                ExitCode.Refused,
                refusal.Code.Name(),
                refusal.Detail,
                refusal.Code == RefusalCode.ApprovalQuorum
                    ? "add --admin-key or --piece of those who were the key's administrators on the day of the backup, or their recovery keys"
                    : "give more of the files that 'vaultgrid key backup' wrote, or other copies of them"
            );
}
