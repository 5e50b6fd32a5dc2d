namespace VaultGrid.Node;

/// <summary>Finds an account's entries by their links, so that the cost is that of the entries and not of the log.</summary>
internal sealed class AccountLog(NodeLog log, NodeState state, NodeDirectory directory)
{
    // For all users together; whoever finds them used up asks again.
    private const int FilesOfCycle = 32;

    private const int SetAsideSearched = 4;

    private readonly Dictionary<string, LogFile> _files = [];
    private int _verified;

    /// <summary>From an entry back; 0 begins with the newest. An entry of another account counts as gone.</summary>
    public LogPage PageOf(Hash256 account, ulong from)
    {
        log.Flush();
        var (entries, label) = (new List<AuditEntry>(), LogPage.LabelOf(account));
        var next = from > 0 ? from : state.LastEntries.GetValueOrDefault(account);
        while (next > 0 && entries.Count < LogPage.Limit && _verified < FilesOfCycle)
        {
            if (Candidates(next).FirstOrDefault(entry => entry.Subject.StartsWith(label, StringComparison.Ordinal)) is not { } entry)
                return new LogPage(entries, next, IsCut: true);
            entries.Add(entry);
            next = entry.Step;
        }

        return new LogPage(entries, next, IsCut: false);
    }

    private IEnumerable<AuditEntry> Candidates(ulong number)
    {
        var own = log.Folders.Volumes().Find(volume => volume.Last >= number).Path ?? log.Folders.Live;
        foreach (var folder in SetAside.In(directory.Inner).Reverse().Take(SetAsideSearched).Prepend(own))
        {
            if (LogFolders.FilesIn(folder).FindLast(file => file.First <= number).Path is not { } path)
                continue;

            // The newest file may have grown since it was verified.
            if (!_files.TryGetValue(path, out var verified) || verified.Entries.All(entry => entry.Number < number))
            {
                _files[path] = verified = LogFile.Verify(path, log.PublicKey);
                _verified++;
            }

            if (verified.Entries.FirstOrDefault(entry => entry.Number == number) is { } found)
                yield return found;
        }
    }
}
