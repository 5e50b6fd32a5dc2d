using VaultGrid.Client.Device;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.LocalGrid;
using VaultGrid.Node;
using VaultGrid.Tunnels;
using static VaultGrid.Remote.Tests.EcdsaHolders;

namespace VaultGrid.Remote.Tests;

/// <summary>An ECDSA key in shares, from a user's device through a platform.</summary>
[Long]
public sealed class EcdsaSigningTests : IAsyncDisposable
{
    private readonly RemoteSite _site = new();
    private readonly NodeCard[] _nodes;

    public EcdsaSigningTests() => _nodes = [_site.AddNode("alps").Card, _site.AddNode("andes").Card, _site.AddNode("atlas").Card];

    [Fact]
    public async Task Chain_mines_a_transaction_of_each_pair_and_of_a_repaired_share()
    {
        await using var chain = await LocalChain.StartAsync(_site.Folder);
        var spare = _site.AddNode("jura").Card;
        _site.AddPlatform("north", settings => settings with { Chains = new() { ["local"] = chain.Settings() } });
        _site.Nodes.ForEach(node => _site.Emulate(node));
        var device = await MakeKeyAsync();
        var key = await device.FindAsync("k").Must();
        var account = await device.DeriveAsync(key, EvmPaths.FirstNonHardened).Must();
        await chain.FundAsync(EthereumAddress.Of(account.PublicKey), 9_000_000_000_000_000_000);

        Refused(RefusalCode.PolicyAlgorithm, key.AccountAt(new DerivationPath(86, 0, 0, 0, 0), TaprootTweak.Key));

        await PayAsync(0, _nodes[0], _nodes[1]);
        await PayAsync(1, _nodes[2], _nodes[0]);
        await PayAsync(2, _nodes[1], _nodes[2]);
        NodeCard[] after = [_nodes[0], _nodes[1], spare];
        var repair = new UserCommand.RepairShare(
            "k",
            key.View with
            {
                Holders = [.. after.Select(node => node.Identity.Id)],
            },
            [new(_nodes[2].Identity.Id, 3)],
            [.. after.Select(node => node.Identity)],
            (await device.ListAsync(_nodes[0]).Must()).Devices,
            null
        );
        await RemoteSite.ChangeAsync(device, repair, after).Must();
        await PayAsync(3, _nodes[0], spare);

        async Task PayAsync(int nonce, params NodeCard[] pair)
        {
            var signed = await RemoteSite.SignAsync(device, "k", Transfer(nonce), pair).Must();
            Assert.True((await device.Platforms.RecordAsync(signed.Chain, signed.Transaction!).Must()).Block > 0);
        }
    }

    [Fact]
    public async Task Another_pair_signs_after_a_holder_has_spoilt_a_session()
    {
        var (isBroken, spoilt) = (false, new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously));
        var submitted = 0;
        _site.AddPlatform("north", middleware: next => (caller, call, cancellationToken) =>
            {
                // Three open sessions, and the fourth order is the first letter.
                if (isBroken && call is PlatformCall.Submit && Interlocked.Increment(ref submitted) == 4)
                    spoilt.SetResult();
                return next(caller, call, cancellationToken);
            });
        using var outage = new CancellationTokenSource();
        Task[] running = [.. _site.Nodes.Select(node => _site.Emulate(node, outage.Token))];
        var device = await MakeKeyAsync();
        await outage.CancelAsync();
        await Task.WhenAll(running).WaitAsync(Generous);
        BreakShare(_site.Nodes[0].Node, device);
        isBroken = true;

        _site.Nodes[..2].ForEach(node => _site.Emulate(node));
        var signing = RemoteSite.SignAsync(device, "k", Transfer(0), _nodes);
        await spoilt.Task.WaitAsync(Generous);
        _ = _site.Emulate(_site.Nodes[2]);

        Assert.NotNull((await signing.Must()).Transaction);
    }

    public ValueTask DisposeAsync() => _site.DisposeAsync();

    private static void BreakShare(IsolatedNode node, UserDevice owner)
    {
        using var vault = NodeVault.Open(node.Settings).Value;
        var account = vault.Accounts.Open(owner.Home.Card.Identity.Id, owner.Home.Card).Value;
        account.Keys[0].Replace(Flipped(account.Keys[0].Secret, ^1), []);
        account.IsChanged = true;
        vault.Commit();
    }

    private async Task<UserDevice> MakeKeyAsync()
    {
        var device = await _site.AddDeviceAsync("laptop", "customer");
        var make = new UserCommand.GenerateKey("k", SigningAlgorithm.EcdsaSecp256k1, 2, [.. _nodes.Select(node => node.Identity)]);
        await RemoteSite.ChangeAsync(device, make, _nodes).Must();
        return device;
    }
}
