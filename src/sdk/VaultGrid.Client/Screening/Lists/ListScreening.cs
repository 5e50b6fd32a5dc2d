namespace VaultGrid.Client;

/// <summary>Keeps lists in files ready for a <see cref="Screener"/>. It fetches nothing. Any thread may call.</summary>
/// <param name="paths">The lists.</param>
/// <param name="options">When they are trusted.</param>
public sealed class ListScreening(IEnumerable<string> paths, ListScreeningOptions options)
{
    private readonly Lock _lock = new();
    private readonly ListFile[] _files = [.. paths.Select(path => new ListFile(path, options))];

    /// <summary>The lists as the files have them now. One that is missing, malformed, old or has shrunk refuses all.</summary>
    public Outcome<ListsInForce> Current()
    {
        var lists = new List<SanctionsList>();
        lock (_lock)
        {
            foreach (var file in _files)
            {
                if (!file.Current().Is(out var list, out var refusal))
                    return refusal;
                lists.Add(list);
            }
        }

        return lists.Exists(list => list.Content.Addresses.Count > 0)
            ? new ListsInForce(lists)
            : new Refusal(RefusalCode.InputMalformed, "nothing is cleared on lists without any address; add OFAC's SDN list")
            {
                Reason = ReasonKind.SanctionsListUnfit,
            };
    }
}
