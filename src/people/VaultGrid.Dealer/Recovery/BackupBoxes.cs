namespace VaultGrid.Dealing;

/// <summary>Opens one backup after another, and remembers why some didn't open.</summary>
internal sealed class BackupBoxes(OpenedPieces pieces, Action<string> warn)
{
    private Refusal? _withoutQuorum;

    /// <summary>What each backup holds, as far as the caller asks; the caller disposes of each.</summary>
    /// <param name="backups">The backups.</param>
    /// <param name="read">Checks a box's content, which is wiped afterwards.</param>
    public IEnumerable<T> Open<T>(IEnumerable<KeptBackup> backups, Func<KeptBackup, SecretBytes, Outcome<T>> read)
        where T : class
    {
        foreach (var backup in backups)
        {
            if (pieces.Open(backup).Then(content => Read(backup, content)).Is(out var held, out var refusal))
                yield return held;
            else if (refusal.Code == RefusalCode.ApprovalQuorum)
                _withoutQuorum ??= refusal;
            else
                warn(refusal.Detail);
        }

        Outcome<T> Read(KeptBackup backup, SecretBytes content)
        {
            using (content)
                return read(backup, content).Is(out var held, out var refusal)
                    ? held
                    : new Refusal(RefusalCode.InputMalformed, $"{backup.File} opens, but isn't what it claims to be: {refusal.Detail}");
        }
    }

    /// <summary>Why there is no key: that administrators were missing, if any were; else this.</summary>
    public Refusal Failure(string otherwise) => _withoutQuorum ?? new Refusal(RefusalCode.InputMalformed, otherwise);
}
