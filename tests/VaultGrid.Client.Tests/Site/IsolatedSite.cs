using VaultGrid.Client.Device;
using VaultGrid.Demo;
using VaultGrid.Tunnels;

namespace VaultGrid.Client.Tests;

/// <summary>Three isolated nodes behind a platform. One user has a single device; another has two, which must both approve.</summary>
public sealed class IsolatedSite : IAsyncLifetime
{
    private readonly RemoteSite _site = new();

    public NodeCard[] Nodes { get; private set; } = [];

    public UserDevice Tablet { get; private set; } = null!;

    public UserDevice Laptop { get; private set; } = null!;

    public UserDevice Phone { get; private set; } = null!;

    public async ValueTask InitializeAsync()
    {
        Nodes = [_site.AddNode("alps").Card, _site.AddNode("andes").Card, _site.AddNode("atlas").Card];
        _ = _site.AddPlatform("north");
        foreach (var node in _site.Nodes)
            _ = _site.Emulate(node);
        Tablet = await _site.AddDeviceAsync("tablet", "ada");
        Laptop = await _site.AddDeviceAsync("laptop", "bob");
        Phone = await _site.AddDeviceAsync("phone", null);
        var both = (await Laptop.ListAsync(Nodes[0]).Must()).Devices.With(Phone.Home.Card) with { Quorum = 2 };
        await ChangeAsync(new UserCommand.ChangeDevices(both), Nodes, [Laptop, Phone]);
    }

    /// <summary>Has devices approve a change, and the first of them carry it out.</summary>
    public static async Task ChangeAsync(UserCommand command, NodeCard[] nodes, UserDevice[] devices)
    {
        var proposal = await devices[0].ProposeAsync(command, nodes).Must();
        _ = await devices[0].ChangeAsync(devices.Aggregate(proposal, (approved, device) => device.Approve(approved))).Must();
    }

    public ValueTask DisposeAsync() => _site.DisposeAsync();
}
