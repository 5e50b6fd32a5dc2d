namespace VaultGrid.LocalGrid;

/// <summary>
/// Several whole grids on this machine under one Root, which know each other. Each has its own silo, database, relay and administrators;
/// site n has cluster n. All have the same client.
/// </summary>
public sealed class LocalSites : IAsyncDisposable
{
    /// <summary>The greatest number of sites.</summary>
    public const int Most = 9;

    private const int MaxAdmins = 9;

    private readonly LocalSitesOptions _options;
    private readonly GridDirectory _directory;
    private readonly List<LocalVaultGrid> _sites = [];

    private LocalSites(LocalSitesOptions options, GridDirectory directory) => (_options, _directory) = (options, directory);

    /// <summary>Where the sites' directories are.</summary>
    public string Directory => _directory.Path;

    /// <summary>True where it goes on with what was left in its directory.</summary>
    public bool IsLeft => _directory.Left is not null;

    /// <summary>Every site, by number.</summary>
    public IReadOnlyList<LocalVaultGrid> All => _sites;

    /// <summary>The addresses of the sites' relays.</summary>
    public IReadOnlyList<Uri> Addresses => [.. _sites.Select(site => site.Address)];

    /// <summary>Pins that name the administrators of every site.</summary>
    public string PinsFile => _sites[0].Ceremony.PinsFile;

    /// <summary>The site with a number, from 1.</summary>
    public LocalVaultGrid this[int number] => _sites[number - 1];

    /// <summary>Holds or opens every site's CA ceremony, and starts nothing.</summary>
    /// <exception cref="LocalGridException">The options can't be met, or contradict what was left in the directory.</exception>
    public static async Task<LocalSites> PrepareAsync(LocalSitesOptions options, TimeProvider time)
    {
        ArgumentNullException.ThrowIfNull(options);
        if (options.Sites is < 2 or > Most)
            throw new LocalGridException($"there are 2 to {Most} sites on this machine, not {options.Sites}");
        var sites = new LocalSites(options, GridDirectory.Take(options.Directory, directory => FindLeft(directory, options.Sites)));
        try
        {
            for (var number = 1; number <= options.Sites; number++)
                sites._sites.Add(LocalVaultGrid.Prepare(sites.OptionsOf(number), time));
            if (!sites.IsLeft)
                sites.WritePins();
            return sites;
        }
        catch
        {
            await sites.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>Prepares the sites and brings them up. No key is made.</summary>
    /// <exception cref="LocalGridException">A part failed; everything was stopped again, and what was made is gone.</exception>
    public static async Task<LocalSites> BringUpAsync(LocalSitesOptions options, TimeProvider time, CancellationToken cancellationToken)
    {
        var sites = await PrepareAsync(options, time).ConfigureAwait(false);
        try
        {
            await sites.BringUpAsync(cancellationToken).ConfigureAwait(false);
            return sites;
        }
        catch
        {
            await sites.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>Tells each prepared site of the others, starts it, and forms its cluster.</summary>
    public async Task BringUpAsync(CancellationToken cancellationToken)
    {
        foreach (var site in _sites)
            SiteSettings.Write(site, _sites.Where(other => other != site), _options.AddressOf ?? (other => other.Address));
        await Task.WhenAll(_sites.Select(site => site.BringUpAsync(null, cancellationToken))).ConfigureAwait(false);
        if (_options.Directory is not null)
            _directory.Keep();
    }

    /// <summary>Does <see cref="LocalVaultGrid.KeepUpAsync"/> for every site, until one of them ends.</summary>
    public Task KeepUpAsync(CancellationToken cancellationToken) =>
        Together.UntilFirstEndsAsync(end => _sites.Select(site => site.KeepUpAsync(end)), cancellationToken);

    /// <summary>Stops every site, and removes what was made in a temporary place or never finished.</summary>
    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_sites.Select(site => site.DisposeAsync().AsTask())).ConfigureAwait(false);
        _directory.Dispose();
    }

    private static LocalGridOptions? FindLeft(string directory, int asked)
    {
        var left = LeftSites.Find(directory);
        if (left is null && LeftGrid.Find(directory) is not null)
            throw new LocalGridException($"the grid in {directory} was made without --sites: leave that out, or name another directory");
        return left is null || left.Sites == asked
            ? left?.Each
            : throw new LocalGridException(
                $"the grid in {directory} was made with --sites {left.Sites}, not with --sites {asked}: leave that out, or name another directory"
            );
    }

    private LocalGridOptions OptionsOf(int number)
    {
        var place = new SitePlace(number, _options.Sites, _sites.FirstOrDefault()?.Ceremony);
        var each = _options.Each;
        var options = each with
        {
            Directory = Path.Combine(Directory, place.Name),
            Site = place,
            Progress = each.Progress is { } progress ? new SiteProgress(place.Name, progress) : null,
        };
        if (number > 1)
            options = options with { Port = 0, MetricsPort = null, ConsolePort = each.ConsolePort is null ? null : 0 };
        options = _options.OfSite?.Invoke(number, options) ?? options;
        return options is { Clusters: 1, SmallClusters: 0, Silos: 1, Database: null, Postgres: false, Admins: <= MaxAdmins }
            ? options
            : throw new LocalGridException(
                $"a site on this machine has one cluster, one silo on SQLite, and up to {MaxAdmins} administrators"
            );
    }

    private void WritePins()
    {
        List<ClusterPins> clusters =
        [
            .. from site in _sites
            let admins = site.Ceremony.AdminsPolicy
            from cluster in site.Clusters
            select new ClusterPins(cluster, [], [], new DocumentPin(admins.Number, admins.Hash())),
        ];
        foreach (var ceremony in _sites.Select(site => site.Ceremony))
            DurableFile.Write(ceremony.PinsFile, GridPins.ToUtf8(PinSet.Of(ceremony.AdminsPolicy.Hash()) with { Clusters = clusters }));
    }

    private sealed class SiteProgress(string site, IProgress<string> all) : IProgress<string>
    {
        public void Report(string value) => all.Report($"{site}: {value}");
    }
}
