using System.Text;
using VaultGrid.Simulation;

namespace VaultGrid.Grains.Tests.Desks;

/// <summary>Changes of a shared key's policy that meet a mishap, after which nobody helps.</summary>
[OnLoop, Long]
public sealed class InterruptedChangeTests : PayingDeskTests
{
    private const int AddedPayee = 101;

    private SharedKey Key => (SharedKey)Scene.Key;

    [Fact]
    public async Task Key_learns_the_changes_that_a_failover_lost_although_its_first_try_fails()
    {
        // Without a wallet, whose look-up would ask the holders too.
        await OpenAsync("ecdsa");
        await World.SleepAsync(60);
        var site = Scene.Estate.Home;
        var copy = site.Database.Copy();
        await PolicyChanges.ChangePriceAsync(Scene, site, times: 2);
        var (inForce, _) = await Key.DescribeAsync(site);

        // The refresh's write fails, so the key's grain starts anew. The prices' grain fails its own first write only after that.
        site.Database.GoBackTo(copy);
        Scene.Estate.Troubles[Part.Grid].IsSet = true;
        await InsistAsync("a refresh", () => Key.RefreshAsync(site));
        await World.SleepAsync(60);

        Assert.Equal(inForce.Number, (await Key.DescribeAsync(site)).Policy.Number);
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task Payee_whose_addition_the_database_has_lost_is_paid_at_the_first_order(bool nodesStartLater)
    {
        await OpenPayingDeskAsync("evm+book+slow-polls");
        await Scene.Mishaps.CopyAsync();
        var address = Chain.Ledger.StrangerAddress(AddedPayee);
        await Key.ChangeRoutinelyAsync(Desk.Estate.Home, policy => RoutineChanges.AddPayee(policy, address, null, null));
        var payer = await PayerAsync();
        var late = Desk.Estate.Enclaves.Where(_ => nodesStartLater).ToList();
        var order = OrderOf("added", "0.1") with { To = address };
        Desk.Estate.Troubles[Part.Grid].IsSet = true;

        late.ForEach(node => node.Kill());
        await Scene.Mishaps.RestoreDatabaseAsync(World.Dice.For("restore"));
        late.ForEach(node => node.Start());
        for (var seconds = 0; seconds < 120 && !late.TrueForAll(node => node.IsMember); seconds++, await World.SleepAsync(1))
            _ = await Wallet.SendAsync(Hot, order with { CallerSigns = true }, Cancellation);

        Assert.Null((await payer.PayAsync(order, Cancellation)).Refusal);
    }

    [Fact]
    public async Task Approved_change_takes_effect_once_the_holders_are_no_longer_held()
    {
        await OpenPayingDeskAsync("evm+slow-polls");
        var (site, holders) = (Desk.Estate.Home, Desk.Estate.Enclaves.ToList());
        var (inForce, nodes) = await Key.DescribeAsync(site);
        var change = await Key.Changes.FileAsync(inForce, PolicyChanges.NextPrice(Scene, inForce), nodes);
        Desk.Estate.Troubles[Part.Grid].IsSet = true;

        // A node that starts alone is held until the others answer.
        holders.ForEach(holder => holder.Kill());
        holders[0].Start();
        await Key.Changes.ApproveAsync(change);
        await World.SleepAsync(10);
        Assert.Equal("phase.refused", (await StatusAsync(change)).Refusal?.Code);

        holders[1..].ForEach(holder => holder.Start());
        await World.SleepAsync(130);
        Assert.Equal("done", (await StatusAsync(change)).State);
    }

    [Fact]
    public async Task One_holder_cannot_end_an_approved_change_while_the_others_are_away()
    {
        await OpenAsync("ecdsa");
        var holders = Scene.Estate.Enclaves.ToList();
        var (inForce, nodes) = await Key.DescribeAsync(Scene.Estate.Home);
        var change = await Key.Changes.FileAsync(inForce, PolicyChanges.NextPrice(Scene, inForce), nodes);
        Scene.Estate.Troubles[Part.Grid].IsSet = true;

        var lie = new Refusal(RefusalCode.PolicySuperseded, "a lie");
        holders[0].Intercept = (kind, answer) => kind == EnclaveCallKind.DescribeShare ? lie : answer;
        holders[1..].ForEach(holder => holder.Kill());
        await Key.Changes.ApproveAsync(change);
        await World.SleepAsync(30);
        var status = await StatusAsync(change);
        Assert.Equal(("open", "grid.unavailable"), (status.State, status.Refusal?.Code));

        holders[1..].ForEach(holder => holder.Start());
        await World.SleepAsync(130);
        Assert.Equal("done", (await StatusAsync(change)).State);
    }

    [Fact]
    public async Task Approved_change_is_tried_again_although_the_database_has_lost_its_reminder()
    {
        await OpenAsync("ecdsa");
        var (site, holders) = (Scene.Estate.Home, Scene.Estate.Enclaves.ToList());
        var (inForce, nodes) = await Key.DescribeAsync(site);
        var change = await Key.Changes.FileAsync(inForce, PolicyChanges.NextPrice(Scene, inForce), nodes);
        Scene.Estate.Troubles[Part.Grid].IsSet = true;
        using (var database = SimulatedDatabase.Open(site.Database.Folder, "grains.db"))
        using (var forget = database.CreateCommand())
        {
            forget.CommandText = "DELETE FROM reminder WHERE name = 'execute'";
            Assert.Equal(1, await forget.ExecuteNonQueryAsync(Cancellation));
        }

        await site.RestartAsync();
        holders.ForEach(holder => holder.Kill());
        await Key.Changes.ApproveAsync(change);
        await World.SleepAsync(30);
        holders.ForEach(holder => holder.Start());
        await World.SleepAsync(130);

        Assert.Equal("done", (await StatusAsync(change)).State);
    }

    [Fact]
    public async Task Approved_change_takes_effect_once_the_lost_key_is_restored()
    {
        await OpenPayingDeskAsync("evm+slow-polls");
        var (inForce, nodes) = await Key.DescribeAsync(Desk.Estate.Home);
        var change = await Key.Changes.FileAsync(inForce, PolicyChanges.NextPrice(Scene, inForce), nodes);
        Desk.Estate.Troubles[Part.Grid].IsSet = true;

        // The operator first replaces the machines, and can restore the key only when they serve.
        Scene.Mishaps.LoseNodes(World.Dice.For("site"), Desk.Estate.Enclaves.Count);
        Assert.NotNull(await Scene.AttendAsync().WhyNot());
        await World.SleepAsync(60);
        await Key.Changes.ApproveAsync(change);
        await World.SleepAsync(10);
        Assert.Equal("key.unknown", (await StatusAsync(change)).Refusal?.Code);

        await InsistAsync("the key is restored", Scene.AttendAsync);
        await World.SleepAsync(130);
        Assert.Equal("done", (await StatusAsync(change)).State);
    }

    [Fact]
    public async Task Change_that_waits_for_a_restore_can_be_rejected()
    {
        await OpenAsync("ecdsa");
        var site = Scene.Estate.Home;
        var (inForce, nodes) = await Key.DescribeAsync(site);
        Scene.Estate.Troubles[Part.Grid].IsSet = true;
        Scene.Mishaps.LoseNodes(World.Dice.For("site"), Scene.Estate.Enclaves.Count);
        await site.RestartAsync();
        Assert.NotNull(await Scene.AttendAsync().WhyNot());
        await World.SleepAsync(60);
        var change = await Key.Changes.FileAsync(inForce, PolicyChanges.NextPrice(Scene, inForce), nodes);
        await Key.Changes.ApproveAsync(change);
        await World.SleepAsync(130);

        var waiting = await StatusAsync(change);
        foreach (var rejection in Scene.Estate.Admins.Papers.Admins.Select(admin => admin.Reject(waiting.Hash)))
            await site
                .Grid.RejectAsync(change, new(rejection.Certificate, rejection.Signature, rejection.Reason), Cancellation)
                .OrSetback();
        await InsistAsync("the key is restored", Scene.AttendAsync);
        await World.SleepAsync(130);

        Assert.Equal("request.rejected", (await StatusAsync(change)).Refusal?.Code);
        Assert.Equal(inForce.Hash(), (await Key.DescribeAsync(site)).Policy.Hash());
    }

    [Fact]
    public async Task Change_that_the_last_holder_of_a_lost_key_may_have_taken_cannot_be_rejected()
    {
        await OpenAsync("ecdsa");
        var (site, holders) = (Scene.Estate.Home, Scene.Estate.Enclaves.ToList());
        var (inForce, nodes) = await Key.DescribeAsync(site);
        var change = await Key.Changes.FileAsync(inForce, PolicyChanges.NextPrice(Scene, inForce), nodes);
        Scene.Estate.Troubles[Part.Grid].IsSet = true;

        // The holders take the change, but the silo hears neither that nor which policy they have.
        var lost = new Refusal(RefusalCode.EnclaveDetached, "the answer is lost");
        var id = Encoding.UTF8.GetBytes(change.ToString());
        foreach (var holder in holders)
            holder.Intercept = (kind, answer) => kind == EnclaveCallKind.DescribeHolding || answer.Span.IndexOf(id) >= 0 ? lost : answer;
        await Key.Changes.ApproveAsync(change);
        await World.SleepAsync(10);
        holders[1..].ForEach(Scene.Mishaps.Lose);
        holders.ForEach(holder => holder.Intercept = null);
        holders[0].Intercept = (kind, answer) => kind == EnclaveCallKind.DescribeHolding ? lost : answer;
        await site.RestartAsync();
        _ = await Scene.AttendAsync().WhyNot();
        await World.SleepAsync(190);
        holders[0].Kill();

        var waiting = await StatusAsync(change);
        var rejection = Scene.Estate.Admins.Papers.Admins[0].Reject(waiting.Hash);
        var answer = await site.Grid.RejectAsync(change, new(rejection.Certificate, rejection.Signature, rejection.Reason), Cancellation);
        Assert.Contains("restore the key first", waiting.Refusal?.Detail, StringComparison.Ordinal);
        Assert.Equal(RefusalCode.StateConflict, answer.Refusal?.Code);
    }

    [Fact]
    public async Task Change_of_a_lost_key_under_an_old_database_does_not_stop_the_restore()
    {
        await OpenPayingDeskAsync("evm+slow-polls");
        var site = Scene.Estate.Home;
        var (forgotten, nodes) = await Key.DescribeAsync(site);
        var copy = site.Database.Copy();
        await PolicyChanges.ChangePriceAsync(Scene, site);
        var (backedUp, _) = await Key.DescribeAsync(site);
        Scene.Estate.Troubles[Part.Grid].IsSet = true;

        Scene.Mishaps.LoseNodes(World.Dice.For("site"), Scene.Estate.Enclaves.Count);
        await site.RestartAsync(() => site.Database.GoBackTo(copy));
        Assert.NotNull(await Scene.AttendAsync().WhyNot());
        await World.SleepAsync(60);
        var rival = await Key.Changes.FileAsync(forgotten, PolicyChanges.NextPrice(Scene, forgotten, markup: 7), nodes);
        await Key.Changes.ApproveAsync(rival);
        await World.SleepAsync(130);
        Assert.Contains("restore the key first", (await StatusAsync(rival)).Refusal?.Detail, StringComparison.Ordinal);

        await InsistAsync("the key is restored", Scene.AttendAsync);
        await World.SleepAsync(130);
        Assert.Equal(backedUp.ToUtf8(), (await Key.DescribeAsync(site)).Policy.ToUtf8());
    }

    [Fact]
    public async Task Restore_that_was_told_of_a_deletion_does_not_run_by_itself_once_that_node_is_away()
    {
        await OpenPayingDeskAsync("evm+ecdsa+spare-node+slow-polls");
        var (estate, nodes) = (Scene.Estate, Scene.Estate.Enclaves.ToList());
        var backup = await SharedBackup.TakeAsync(estate, Key.Key);
        var (restore, document) = await backup.WriteRestoreAsync(estate, known: null, [.. nodes.Skip(1).Select(node => node.Node)]);
        var submission = new RequestSubmission(RequestDocument.Of(restore).Utf8, document.ToBytes()) { ExecuteWhenApproved = true };
        await estate.Home.Grid.SubmitAsync(submission, Cancellation).OrSetback();
        estate.Troubles[Part.Grid].IsSet = true;

        FalseVeto.SayDeleted(nodes[0]);
        await estate.Admins.ApproveAsync(estate.Home, restore.Id);
        await World.SleepAsync(10);
        nodes[0].Kill();
        await estate.Home.RestartAsync();
        await World.SleepAsync(190);

        var status = await StatusAsync(restore.Id);
        Assert.Equal(("open", "key.unknown"), (status.State, status.Refusal?.Code));
        Assert.Equal("done", (await estate.Home.Grid.ExecuteAsync(restore.Id, Cancellation).OrSetback()).State);
    }

    private Task<RequestStatus> StatusAsync(RequestId id) => Scene.Estate.Home.Grid.GetRequestAsync(id, Cancellation).OrSetback();
}
