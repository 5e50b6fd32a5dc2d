using System.Diagnostics;
using VaultGrid.Node;
using VaultGrid.Tunnels;

namespace VaultGrid.Remote.Tests;

[Long]
public sealed class ExclusionTests
{
    private static readonly Side[] Both = [Side.Outer, Side.Inner];

    [Fact]
    public async Task In_thousands_of_starts_at_the_same_instant_two_parts_are_never_on_and_the_switch_never_moves_under_one()
    {
        var folder = Directory.CreateTempSubdirectory("vg-switch-");
        var (interlock, turns, on, violations) = (new Interlock(folder.FullName), new int[3], 0, 0);
        var random = Seeded.New(out var seed);
        using var instant = new Barrier(3);

        // Whoever got in stays until all three have tried, so an overlap can't be too short to be seen.
        await Task.WhenAll([.. Both.Select(side => Racing(() => Start(side))), Racing(Move)]);

        Assert.True(violations == 0, seed);
        Assert.All(Both, side => Assert.True(turns[(int)side] > 0, $"{seed}: the {side} part never ran"));
        folder.Delete(recursive: true);

        void Move()
        {
            interlock.TryMove((Side)random.Next(3));
            Assert.True(instant.SignalAndWait(Generous));
        }

        void Start(Side side)
        {
            using var turn = interlock.TryEnter(side);
            if (turn is not null && Interlocked.Increment(ref on) > 1)
                Interlocked.Increment(ref violations);
            Assert.True(instant.SignalAndWait(Generous));
            if (turn is null)
                return;
            if (interlock.Position != side)
                Interlocked.Increment(ref violations);
            turns[(int)side]++;
            Interlocked.Decrement(ref on);
        }

        Task Racing(Action once) =>
            Task.Factory.StartNew(
                () =>
                {
                    for (var round = 0; round < Soak.Cases(10_000); round++, once())
                        Assert.True(instant.SignalAndWait(Generous));
                },
                TaskCreationOptions.LongRunning
            );
    }

    [Fact]
    public void A_part_starts_in_its_turn_alone_and_a_torn_journal_is_nobodys()
    {
        using var node = new Workbench();
        var interlock = node.Settings.Directory.Interlock;
        interlock.TryMove(Side.Outer);
        Refused(RefusalCode.PhaseRefused, Parts.Run(Side.Inner, node.Settings, default));
        using (interlock.TryEnter(Side.Outer))
        {
            Assert.False(interlock.TryMove(Side.Inner));
            Refused(RefusalCode.EnclaveBusy, AuditListing.Follow(node.Settings, 1, _ => { }));
        }

        var journal = Path.Combine(node.Settings.Directory.Shared, "switch");
        File.WriteAllBytes(journal, File.ReadAllBytes(journal)[..^8]);
        Assert.All(Both, side => Refused(RefusalCode.PhaseRefused, Parts.Run(side, node.Settings, default)));
    }

    [Fact]
    public async Task Real_processes_killed_at_each_lamp_lose_nothing()
    {
        await using var site = new RemoteSite();
        var node = site.AddNode("alps");
        site.AddPlatform("north");
        var device = await site.AddDeviceAsync("laptop", "customer", new() { Silence = Generous, Patience = Generous });
        var (lines, switching) = (node.Node.Settings.Lines, Start());
        try
        {
            await RemoteSite.ChangeAsync(device, new UserCommand.CreateKey("k"), node.Card).Must();
            var payment = device.Approve(await device.ProposeAsync(new UserCommand.Sign("k", Payment(0)), [node.Card]).Must());
            var signed = new HashSet<string>();
            foreach (var lamp in Enum.GetValues<Lamp>())
            {
                var signing = device.SignAsync(payment).Must();
                await Wait.UntilAsync(
                    $"the lamp {lamp} is lit",
                    () => lines.Lit == lamp || signing.IsCompleted,
                    pause: TimeSpan.FromMilliseconds(5)
                );

                // The kernel kills the part with its switch.
                switching.Kill();
                await switching.WaitForExitAsync().WaitAsync(Generous);
                switching.Dispose();
                switching = Start();
                signed.Add(Hex.Encode((await signing).Transaction));
            }

            Assert.Single(signed);
        }
        finally
        {
            switching.Kill(entireProcessTree: true);
            switching.Dispose();
            await Wait.UntilAsync("the interlock is free", () => node.Node.Settings.Directory.Interlock.TryMove(Side.None));
        }

        Process Start() =>
            Process.Start("dotnet", [typeof(IsolatedNode).Assembly.Location, "switch", "--dir", node.Directory, "--every", "0"]);
    }

    [Fact]
    public async Task The_relays_feed_a_side_only_when_the_other_has_no_voltage()
    {
        using var node = new Workbench();
        foreach (var name in Both.SelectMany(side => ((string[])["power", "fed", "done"]).Select(line => $"{side.Name()}-{line}")))
            File.WriteAllText(Path.Combine(node.Folder, name), "0\n");
        var board = node.Settings with { Gpio = node.Folder };
        var lines = board.Lines;
        Refused(RefusalCode.PhaseRefused, Parts.Run(Side.Inner, board, default));

        // A welded relay: the outer side stays fed.
        lines.Fed(Side.Outer).Set(true);
        Assert.Contains(
            "its relay was opened",
            Assert.Throws<IOException>(() => new GpioDriver(lines, TimeSpan.Zero).Feed(Side.Inner, default)).Message,
            StringComparison.Ordinal
        );
        Assert.False(lines.Power(Side.Inner).IsHigh);
        lines.Fed(Side.Outer).Set(false);

        var turn = await FedAsync(Side.Inner);
        Assert.Null(Parts.Run(Side.Inner, board, default).Refusal);
        await DischargeAsync(Side.Inner);
        Assert.True(await turn);

        // Voltage where none should be, in the middle of a turn.
        turn = await FedAsync(Side.Outer);
        lines.Fed(Side.Inner).Set(true);
        Refused(RefusalCode.PhaseRefused, Parts.Run(Side.Inner, board, default));
        await DischargeAsync(Side.Outer);
        await DischargeAsync(Side.Inner);
        await Assert.ThrowsAsync<IOException>(() => turn);

        async Task<Task<bool>> FedAsync(Side side)
        {
            var feeding = Task.Factory.StartNew(() => new GpioDriver(lines, Generous).Feed(side, default), TaskCreationOptions.LongRunning);
            await Wait.UntilAsync($"{side} has power", () => lines.Power(side).IsHigh, pause: TimeSpan.FromMilliseconds(5));
            lines.Fed(side).Set(true);
            return feeding.WaitAsync(Generous);
        }

        async Task DischargeAsync(Side side)
        {
            await Wait.UntilAsync($"{side} has no power", () => !lines.Power(side).IsHigh, pause: TimeSpan.FromMilliseconds(5));
            Assert.False(turn.IsCompleted);
            lines.Done(side).Set(false);
            lines.Fed(side).Set(false);
        }
    }

    [Fact]
    public void A_platform_that_floods_the_mailbox_leaves_room_for_another()
    {
        var (gathering, sender) = (new Gathering(), Party(1).Public);
        Parcel Of(byte platform, int count) =>
            new(
                Hash256.Sha256([platform]),
                false,
                [.. Enumerable.Range(0, count).Select(index => new Envelope(new(0, (uint)index), sender, new byte[32], new byte[300]))]
            );

        Assert.False(gathering.Add(Of(1, 1000)));
        gathering.Add(Of(2, 5));

        Assert.Equal([5, (Parcel.Room / 408) - 5], gathering.Pack(0).Parcels.Select(parcel => parcel.Envelopes.Count).Order());
        Assert.NotEqual(gathering.Pack(0).Parcels[0].Platform, gathering.Pack(1).Parcels[0].Platform);
    }

    [Theory]
    [InlineData("outer", "0", "denied")]
    [InlineData("audit", "1", "locks don't hold")]
    public async Task The_outer_part_makes_no_file_and_nothing_runs_without_locks(string command, string withoutLocks, string complaint)
    {
        using var node = new Workbench(lamportHeight: 1);
        var journal = Path.Combine(node.Settings.Directory.Shared, "switch");
        File.Delete(journal);

        using var process = Process.Start(
            new ProcessStartInfo("dotnet", [typeof(IsolatedNode).Assembly.Location, command, "--dir", node.Settings.Directory.Root])
            {
                RedirectStandardError = true,
                Environment = { ["DOTNET_SYSTEM_IO_DISABLEFILELOCKING"] = withoutLocks },
            }
        )!;
        var said = await process.StandardError.ReadToEndAsync().WaitAsync(Generous);

        Assert.SkipWhen(said.Contains("no Landlock", StringComparison.Ordinal), "this kernel has no Landlock");
        Assert.Contains(complaint, said, StringComparison.Ordinal);
        Assert.False(File.Exists(journal));
    }
}
