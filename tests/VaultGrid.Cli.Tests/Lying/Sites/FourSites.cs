using System.Collections.Concurrent;
using VaultGrid.Client;
using VaultGrid.Client.Secrets;
using VaultGrid.LocalGrid;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Lying.Sites;

/// <summary>What a client sees of four sites that hold the same keys: four lying relays in front of one real grid.</summary>
internal sealed class FourSites : IAsyncDisposable
{
    private static readonly ConcurrentDictionary<(LocalVaultGrid, string Name, int First), Lazy<Task<VerifiedKey>>> Keys = new();

    private readonly LocalVaultGrid _grid;
    private readonly LyingRelay[] _relays;
    private readonly Uri[] _addresses;
    private readonly TaskCompletionSource<RelayAnswer> _end = new();
    private readonly List<VaultGridClient> _clients = [];

    private FourSites(LocalVaultGrid grid, LyingRelay[] relays) =>
        (_grid, _relays, _addresses) = (grid, relays, [.. relays.Select(relay => relay.Address)]);

    /// <summary>As <c>VAULTGRID_GRID</c> has them.</summary>
    public string Addresses => string.Join(',', _addresses.Select(address => address.GetLeftPart(UriPartial.Authority)));

    /// <summary>A site by its place in the list; 0 is the home site.</summary>
    public LyingRelay this[int site] => _relays[site];

    public static async Task<FourSites> StartAsync(LocalVaultGrid grid)
    {
        LyingRelay[] relays = [new(grid), new(grid), new(grid), new(grid)];
        await Task.WhenAll(relays.Select(relay => relay.StartAsync()));
        return new FourSites(grid, relays);
    }

    /// <summary>A (3, 1) key on the nodes from the first one given. It is made once for all tests.</summary>
    public Task<VerifiedKey> KeyAsync(string name, KeyKind kind, int firstNode = 0)
    {
        var holders = HolderSet.Of(_grid.Nodes.Skip(firstNode).Take(3).Select(node => node.Id), 1).Value;
        return Keys.GetOrAdd((_grid, name, firstNode), _ =>
            new(() => _grid.SharedKeys.GenerateAsync(KeyId.Parse(name), kind, holders, default))
        ).Value;
    }

    /// <summary>Nothing listens at the site's address, for clients that are made from now on.</summary>
    public void Stop(int site) => _addresses[site] = new UriBuilder(_addresses[site]) { Port = Testing.FreePort.Take() }.Uri;

    /// <summary>The site takes these calls, and never answers them.</summary>
    public void Stall(int site, string route) => _relays[site].On(route, _ => _end.Task);

    /// <summary>How many calls that end so a site has passed on.</summary>
    public int Passed(int site, string end) => _relays[site].Seen.Count(seen => seen.Call.Path.EndsWith(end, StringComparison.Ordinal));

    /// <summary>A client that takes no site for slow, unless a test says how long that is.</summary>
    public VaultGridClient Connect(TimeSpan? siteTimeout = null)
    {
        var options = VaultGridClientOptions.Of(Addresses).Value with
        {
            SiteTimeout = siteTimeout ?? TimeSpan.FromHours(1),
            Timeout = TimeSpan.FromHours(1),
            RetryDelay = TimeSpan.FromMilliseconds(5),
        };
        return Connect(options);
    }

    /// <summary>A client with one site's address.</summary>
    public VaultGridClient ConnectTo(int site) => Connect(new VaultGridClientOptions { Address = _addresses[site] });

    public KeyDirectory Directory(VaultGridClient client, GridPins? pins = null) =>
        new KeyDirectory(client, _grid.Identity, new(_grid.Ceremony.Trusted()), TimeProvider.System, pins).WithSharedKeys();

    /// <summary>Ends a site's lies, and fails if one of them threw or met no call.</summary>
    public void BeHonest(int site) => Assert.Empty(_relays[site].EndLies());

    public async ValueTask DisposeAsync()
    {
        _end.SetResult(RelayAnswer.Refused(RefusalCode.GridUnavailable, 503));
        _clients.ForEach(client => client.Dispose());
        await Task.WhenAll(_relays.Select(relay => relay.DisposeAsync().AsTask()));
    }

    private VaultGridClient Connect(VaultGridClientOptions options)
    {
        _clients.Add(VaultGridClient.Create(options, _grid.Identity, new(_grid.Ceremony.Trusted()), TimeProvider.System).Value);
        return _clients[^1];
    }
}
