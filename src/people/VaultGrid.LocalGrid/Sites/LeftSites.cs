namespace VaultGrid.LocalGrid;

/// <summary>Sites that were left in a directory, each in a directory of its own.</summary>
public static class LeftSites
{
    /// <summary>What the sites in a directory look like; null where there are none, or they were never finished.</summary>
    /// <exception cref="LocalGridException">One of them can't go on.</exception>
    public static LocalSitesOptions? Find(string directory)
    {
        ArgumentNullException.ThrowIfNull(directory);
        var count = CountIn(directory);
        if (count == 0)
            return null;

        // A site that was made anew would have other administrators and devices than the keys and pins name.
        var sites = Enumerable.Range(1, count).Select(number => Path.Combine(directory, SitePlace.NameOf(number)));
        List<LocalGridOptions> left =
        [
            .. sites.Select(site => LeftGrid.Find(site) ?? throw new LocalGridException($"the site in {site} is missing or incomplete")),
        ];
        return new LocalSitesOptions
        {
            Sites = count,
            Directory = directory,
            Each = left[0],
        };
    }

    internal static int CountIn(string directory) =>
        Directory.Exists(directory) && !LeftGrid.IsUnfinished(directory)
            ? Enumerable
                .Range(1, LocalSites.Most)
                .LastOrDefault(number => Directory.Exists(Path.Combine(directory, SitePlace.NameOf(number), "ceremony")))
            : 0;
}
