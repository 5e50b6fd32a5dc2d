namespace VaultGrid.Client;

/// <summary>The answers of sites that were all asked the same, as far as they have come.</summary>
/// <param name="faulty">How many sites may lie.</param>
internal sealed class SiteAnswers<T>(int faulty)
    where T : notnull
{
    private readonly SortedDictionary<int, T> _bySite = [];

    public int Faulty => faulty;

    /// <summary>The sites that have answered, the home site first.</summary>
    public IReadOnlyDictionary<int, T> BySite => _bySite;

    /// <summary>How many sites have neither answered nor refused.</summary>
    public int Awaited { get; set; }

    /// <summary>True until the home site has answered or refused.</summary>
    public bool AwaitsHome { get; set; }

    public void Add(int site, T answer) => _bySite.Add(site, answer);

    /// <summary>Groups what the answers say by its identity. A site has one voice in a group, however often it says the same.</summary>
    public List<List<(int Site, TItem Item)>> Votes<TItem, TIdentity>(Func<T, IEnumerable<TItem>> items, Func<TItem, TIdentity> identity) =>
        [
            .. _bySite
                .SelectMany(answer => items(answer.Value).DistinctBy(identity).Select(item => (Site: answer.Key, Item: item)))
                .GroupBy(vote => identity(vote.Item))
                .Select(same => same.ToList()),
        ];
}
