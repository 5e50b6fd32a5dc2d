using System.Net;
using System.Net.Sockets;
using VaultGrid.Node;
using VaultGrid.Platform;
using VaultGrid.Tunnels;

namespace VaultGrid.Remote.Tests;

/// <summary>What platforms tell a node, and what becomes of it when they don't.</summary>
public sealed class WitnessTests
{
    [Fact]
    public async Task A_snapshot_is_noticed_each_time_and_the_device_learns_what_the_log_has_lost()
    {
        await using var site = new RemoteSite();
        var (node, batches) = (site.AddNode("alps", options: []), new List<NonceBatch>());
        var platform = site.AddPlatform("north", middleware: next => (peer, call, cancellationToken) =>
            {
                if (call is PlatformCall.Deliver { Delivery.Batch: { } batch })
                {
                    lock (batches)
                        batches.Add(batch);
                }

                return next(peer, call, cancellationToken);
            });
        var device = await site.AddDeviceAsync("laptop", "customer");
        await WhileRunningAsync(site, () => RemoteSite.ChangeAsync(device, new UserCommand.CreateKey("k"), node.Card).Must());
        var snapshot = new NodeCopy(node.Node.Settings);

        for (var lost = 0; lost < 3; lost++)
        {
            await WhileRunningAsync(site, async () =>
            {
                await RemoteSite.SignAsync(device, "k", Payment(lost), node.Card).Must();
                var log = await device.LogAsync(node.Card, 50).Must();
                Assert.Equal(["create-key", "sign"], log.Entries.Select(entry => entry.Action));
                Assert.Equal(lost, log.Missing.Count);
            });
            using (var vault = NodeVault.Open(node.Node.Settings).Value)
                Assert.Equal(lost > 0, vault.State.RestoredAt is not null);
            snapshot.RollBack();
        }

        Assert.Equal(batches.DistinctBy(batch => Hash256.Sha256(batch.Keys)).Count(), batches.DistinctBy(batch => batch.Number).Count());

        // A platform that starts again has the mark, and takes none that the node did not sign.
        var kept = new NodeMarks(Path.Combine(site.Folder, platform.Home.Card.Name, "marks"));
        var mark = kept.Witness(node.Card.Identity, NodeMark.Sign(Party(9), uint.MaxValue, 0));
        Assert.Equal(batches.Max(batch => batch.Number) + 1, mark!.LamportKey);
    }

    [Fact]
    public async Task A_clock_that_is_behind_is_named_to_users()
    {
        await using var site = new RemoteSite(new ManualTime(DateTimeOffset.UtcNow.AddDays(2)));
        var (node, platform) = (site.AddNode("alps"), site.AddPlatform("north"));
        var device = await site.AddDeviceAsync("laptop", "customer");
        _ = site.Emulate(node);

        var fault = "";
        await Wait.UntilAsync("the node's clock is blamed", async () =>
            (fault = (await device.Platforms.NodesAsync(platform.Home.Card).Must()).Items[0].Fault).Contains(
                "clock",
                StringComparison.Ordinal
            )
        );

        Assert.Contains("48 hours behind the platforms' clocks", fault, StringComparison.Ordinal);
    }

    [Fact]
    public void One_platform_with_a_wrong_clock_does_not_put_the_node_at_fault()
    {
        var gathering = new Gathering();
        foreach (var (name, skew) in ((byte, TimeSpan?)[])[(1, TimeSpan.FromDays(-3)), (2, TimeSpan.FromSeconds(2)), (3, null)])
        {
            gathering.Add(Hash256.Sha256([name]), null, skew);
            gathering.Add(new Parcel(Hash256.Sha256([name]), true, []));
        }

        Assert.Equal(TimeSpan.FromSeconds(2), gathering.Pack(1).ClockSkew);
    }

    [Fact]
    public void The_marks_of_all_platforms_fit_beside_a_full_load()
    {
        var platforms = Enumerable.Range(0, NodeDirectory.PlatformLimit).ToList();
        var work = new CycleWork(
            platforms.ConvertAll(_ => new Parcel(default, true, [])),
            platforms.ConvertAll(_ => new NodeMark(0, 0, new byte[64])),
            TimeSpan.Zero
        );

        Assert.InRange(work.ToBytes().Length + Parcel.Room, 0, Mailbox.SlotSize - Slot.Overhead);
    }

    [Fact]
    public async Task A_mute_platform_or_a_damaged_card_does_not_delay_a_platform_of_the_last_release()
    {
        await using var site = new RemoteSite();
        var node = site.AddNode("alps");
        site.AddPlatform("north", middleware: next =>
            (peer, call, cancellationToken) =>
                call is PlatformCall.Witness
                    ? Task.FromResult<Outcome<byte[]>>(
                        new Refusal(RefusalCode.InputMalformed, "a call of a kind that this version does not know")
                    )
                    : next(peer, call, cancellationToken)
        );
        var device = await site.AddDeviceAsync("laptop", "customer");

        // Whoever waits for the mute one waits for longer than the test does.
        var settings = node.Node.Settings with { Every = TimeSpan.Zero, Silence = 2 * Generous };
        using var stop = new CancellationTokenSource();
        using var mute = new TcpListener(IPAddress.Loopback, 0);
        var running = Task.Factory.StartNew(
            () => new Switch(settings.Directory.Interlock, new EmulatedDriver(settings)).Run(stop.Token),
            CancellationToken.None,
            TaskCreationOptions.LongRunning,
            TaskScheduler.Default
        );
        try
        {
            await RemoteSite.ChangeAsync(device, new UserCommand.CreateKey("k"), node.Card).Must();
            mute.Start();
            _ = node.Node.Add(new PlatformCard("mute", Party(7).Public, $"{mute.LocalEndpoint}")).Value;
            OwnFiles.Write(Path.Combine(settings.Directory.Outer, "platforms", "east.card"), "damaged");

            for (var nonce = 0; nonce < 3; nonce++)
                await RemoteSite.SignAsync(device, "k", Payment(nonce), node.Card).Must();
            await Wait.UntilAsync("the mute witness is called", mute.Pending);
        }
        finally
        {
            await stop.CancelAsync();
            await running.WaitAsync(Generous);
        }
    }

    private static async Task WhileRunningAsync(RemoteSite site, Func<Task> work)
    {
        using var outage = new CancellationTokenSource();
        var running = site.Emulate(site.Nodes[0], outage.Token);
        await work();
        await outage.CancelAsync();
        await running.WaitAsync(Generous);
    }
}
