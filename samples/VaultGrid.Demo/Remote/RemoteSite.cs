using System.Net;
using System.Net.Sockets;
using System.Runtime.Versioning;
using VaultGrid.Client.Device;
using VaultGrid.Node;
using VaultGrid.Platform;
using VaultGrid.Tunnels;

namespace VaultGrid.Demo;

/// <summary>
/// Platforms, isolated nodes and users' devices in a temporary directory, all known to each other. Add nodes first, then platforms, then
/// devices.
/// </summary>
[SupportedOSPlatform("linux")]
public sealed class RemoteSite(TimeProvider? time = null) : IAsyncDisposable
{
    private readonly List<IDisposable> _opened = [];
    private readonly List<Task> _switches = [];
    private readonly CancellationTokenSource _stopping = new();

    public string Folder { get; } = Directory.CreateTempSubdirectory("vg-remote-").FullName;

    public List<SiteNode> Nodes { get; } = [];

    public List<SitePlatform> Platforms { get; } = [];

    public static async Task<Outcome<AccountView[]>> ChangeAsync(UserDevice device, UserCommand command, params NodeCard[] nodes) =>
        (await device.ProposeAsync(command, nodes)).Is(out var proposal, out var refusal)
            ? await device.ChangeAsync(device.Approve(proposal))
            : refusal;

    public static async Task<Outcome<RemoteSignature>> SignAsync(
        UserDevice device,
        string key,
        Signable subject,
        params NodeCard[] nodes
    ) =>
        (await device.ProposeAsync(new UserCommand.Sign(key, subject), nodes)).Is(out var proposal, out var refusal)
            ? await device.SignAsync(device.Approve(proposal))
            : refusal;

    /// <summary>A node with small Lamport trees, unless told otherwise: they last for minutes, and take no time to grow.</summary>
    public SiteNode AddNode(string name, bool isMetered = false, int lamportHeight = 3, string[]? options = null)
    {
        var directory = Path.Combine(Folder, name);
        var node = new IsolatedNode(directory);
        Nodes.Add(
            new SiteNode(
                directory,
                node,
                node.Create(name, options ?? ["--version-guard", Path.Combine(Folder, "guards", name)], isMetered, lamportHeight).Value
            )
        );
        return Nodes[^1];
    }

    public SitePlatform AddPlatform(
        string name,
        Func<PlatformSettings, PlatformSettings>? configure = null,
        Func<PlatformServer.Answering, PlatformServer.Answering>? middleware = null
    )
    {
        var (directory, listener) = (Path.Combine(Folder, name), new TcpListener(IPAddress.Loopback, 0));
        listener.Start();
        var settings = new PlatformSettings
        {
            Name = name,
            Address = $"{listener.LocalEndpoint}",
            Listen = $"{listener.LocalEndpoint}",
        };
        var identity = Keep(IdentityFile.Create(directory, null));
        var home = Keep(PlatformHome.Create(directory, configure?.Invoke(settings) ?? settings, identity.Public, time).Value);
        foreach (var node in Nodes)
            _ = home.Nodes.Add(node.Card).Then(_ => node.Node.Add(home.Card)).Value;
        Platforms.Add(new SitePlatform(home, identity, new PlatformServer(home, identity, listener, middleware)));
        return Platforms[^1];
    }

    /// <summary>A device that has pinned all nodes and platforms, and is enrolled as a user's if one is named.</summary>
    public async Task<UserDevice> AddDeviceAsync(string name, string? user, DeviceOptions? options = null)
    {
        var directory = Path.Combine(Folder, name);
        var identity = Keep(IdentityFile.Create(directory, null));
        var home = DeviceHome.Create(directory, name, identity.Public).Value;
        foreach (var node in Nodes)
            _ = home.Nodes.Add(node.Card).Value;
        foreach (var platform in Platforms)
            _ = home.Platforms.Add(platform.Home.Card).Value;
        var device = Keep(
            new UserDevice(
                home,
                identity,
                options ?? new DeviceOptions { Silence = TimeSpan.FromMinutes(1), Time = time ?? TimeProvider.System }
            )
        );
        foreach (var platform in user is null ? [] : Platforms)
            _ = (await device.Platforms.EnrolAsync(platform.Invite(user!))).Value;
        return device;
    }

    /// <summary>Runs a node's cycles in this process, until the site ends or the node's own token is cancelled.</summary>
    public Task Emulate(SiteNode node, CancellationToken cancellationToken = default)
    {
        _switches.Add(
            node.Node.EmulateAsync(
                TimeSpan.Zero,
                Keep(CancellationTokenSource.CreateLinkedTokenSource(_stopping.Token, cancellationToken)).Token
            )
        );
        return _switches[^1];
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await Task.WhenAll([.. _switches, .. Platforms.Select(platform => platform.Server.DisposeAsync().AsTask())])
            .WaitAsync(TimeSpan.FromMinutes(2));
        foreach (var opened in Enumerable.Reverse(_opened))
            opened.Dispose();
        _stopping.Dispose();
        Directory.Delete(Folder, recursive: true);
    }

    private T Keep<T>(T opened)
        where T : IDisposable
    {
        _opened.Add(opened);
        return opened;
    }
}

public sealed record SiteNode(string Directory, IsolatedNode Node, NodeCard Card);

public sealed record SitePlatform(PlatformHome Home, SecretIdentity Identity, PlatformServer Server)
{
    public Invitation Invite(string user) => Home.Invite(Identity, user, TimeSpan.FromHours(1)).Value;
}
