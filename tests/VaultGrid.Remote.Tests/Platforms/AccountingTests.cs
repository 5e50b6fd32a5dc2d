using VaultGrid.Client.Device;
using VaultGrid.Node;
using VaultGrid.Platform;
using VaultGrid.Tunnels;

namespace VaultGrid.Remote.Tests;

public sealed class AccountingTests
{
    [Fact]
    public async Task Use_is_priced_and_ends_with_the_credit_or_the_days_limit()
    {
        var time = new ManualTime(DateTimeOffset.UtcNow);
        await using var site = new RemoteSite(time);
        var node = site.AddNode("alps", isMetered: true);
        var north = site.AddPlatform("north", settings => settings with { RequestsAtOnce = 4, Prices = new PriceList
                {
                    Key = 1,
                    Signature = 0.05m,
                } });
        _ = site.Emulate(node);
        var device = await site.AddDeviceAsync("laptop", "customer");

        // The operator's command beside the running platform.
        using var office = PlatformHome.Open(Path.Combine(site.Folder, "north"), time).Value;
        office.Ledger.Change("customer", addCredit: 2);
        await RemoteSite.ChangeAsync(device, new UserCommand.CreateKey("k"), node.Card).Must();
        Refused(RefusalCode.KeyUnknown, await RemoteSite.ChangeAsync(device, new UserCommand.DestroyKey("other"), node.Card));
        await Task.WhenAll(Enumerable.Range(0, 20).Select(nonce => RemoteSite.SignAsync(device, "k", Payment(nonce), node.Card).Must()));

        var statement = await device.Platforms.StatementAsync(north.Home.Card, time.GetUtcNow()).Must();
        Assert.Equal((2m, 0m), (statement.Total, statement.Credit));
        Assert.Matches(@"\r\ncustomer,[-0-9]{10},24,1,20,\d{5},1,0,2,USD\r\n$", UsageStatement.ToCsv([statement]));
        Assert.Empty((await device.Platforms.StatementAsync(north.Home.Card, time.GetUtcNow().AddMonths(-1)).Must()).Days);
        Assert.Contains("credit", Refused(RefusalCode.CallerRefused, await device.ListAsync(node.Card)), StringComparison.Ordinal);

        office.Ledger.Change("customer", addCredit: 1, requestsPerDay: 25);
        await device.ListAsync(node.Card).Must();
        Assert.EndsWith(
            $"come back at {time.GetUtcNow().AddDays(1):yyyy-MM-dd}T00:00:00Z",
            Refused(RefusalCode.CallerRate, await device.ListAsync(node.Card)),
            StringComparison.Ordinal
        );
        time.Advance(TimeSpan.FromDays(1));
        Assert.Null(office.Ledger.AdmitRequest("customer"));
    }

    [Fact]
    public async Task An_invitation_lets_one_device_in_and_gives_it_no_key()
    {
        await using var site = new RemoteSite();
        var node = site.AddNode("alps");
        var north = site.AddPlatform("north");
        _ = site.Emulate(node);
        var (laptop, phone, operators) = (
            await site.AddDeviceAsync("laptop", "customer"),
            await site.AddDeviceAsync("phone", null),
            await site.AddDeviceAsync("desk", null)
        );
        var view = (await RemoteSite.ChangeAsync(laptop, new UserCommand.CreateKey("k"), node.Card).Must())[0];

        var invitation = north.Invite("customer");
        Refused(RefusalCode.CallInvalid, await operators.Platforms.EnrolAsync(invitation with { User = "other" }));
        Refused(
            RefusalCode.CallExpired,
            await operators.Platforms.EnrolAsync(north.Home.Invite(north.Identity, "customer", TimeSpan.Zero).Value)
        );
        await operators.Platforms.EnrolAsync(invitation).Must();
        Refused(RefusalCode.CallReplayed, await phone.Platforms.EnrolAsync(invitation));
        Refused(RefusalCode.ApprovalStranger, await operators.JoinAsync(node.Card, view.Target.Account));
        using var noNode = new PlatformClient(north.Home.Card, Party(1), Generous);
        Refused(RefusalCode.CallerUnauthenticated, await noNode.AskAsync(new PlatformCall.Fetch(), default));

        // The user's own devices need no operator to replace one another.
        Refused(RefusalCode.CallerUnauthenticated, await phone.ListAsync(node.Card));
        var both = view.Devices.With(phone.Home.Card);
        await RemoteSite.ChangeAsync(laptop, new UserCommand.ChangeDevices(both), node.Card).Must();
        await phone.JoinAsync(node.Card, view.Target.Account).Must();
        await RemoteSite.ChangeAsync(phone, new UserCommand.ChangeDevices(both with { Members = [both.Members[1]] }), node.Card).Must();
        await RemoteSite.SignAsync(phone, "k", Payment(0), node.Card).Must();
        Refused(RefusalCode.CallerUnauthenticated, await laptop.ListAsync(node.Card));
    }

    [Fact]
    public async Task A_device_whose_card_was_moved_away_keeps_its_key()
    {
        await using var site = new RemoteSite();
        var (card, directory) = ((await site.AddDeviceAsync("laptop", null)).Home.Card, Path.Combine(site.Folder, "laptop"));
        site.AddPlatform("north");
        File.Delete(DeviceHome.CardIn(directory));

        Assert.NotNull(DeviceHome.Obstacle(directory, "laptop"));
        Assert.NotNull(DeviceHome.Obstacle(Path.Combine(site.Folder, "north"), "laptop"));
        Assert.Throws<IOException>(() => IdentityFile.Create(directory, null));
        Assert.Equal(card, DeviceHome.Open(directory).Value.Card);
    }

    [Fact]
    public async Task One_user_takes_neither_all_cycles_nor_all_tickets_nor_all_accounts()
    {
        await using var site = new RemoteSite(new ManualTime(DateTimeOffset.UtcNow));
        var (node, device) = (site.AddNode("alps", lamportHeight: 1), Party(1).Public);
        var home = site.AddPlatform("north", settings => settings with { RequestsAtOnce = 4 }).Home;
        var (queue, nothing) = (new NodeQueue(node.Card, home), new Delivery(home.Card.Identity.Id, []));
        using (var vault = NodeVault.Open(node.Node.Settings).Value)
            queue.Deliver(node.Card.Outer, nothing with { Batch = vault.IssueNonces(nothing.Platform, 20) }, "");
        home.Users.Add("greedy");
        home.Users.Add("modest");

        for (var round = 0; round < 2; round++)
        {
            for (var large = 0; large < 4; large++)
                await SubmitAsync("greedy");
            var modest = await SubmitAsync("modest");
            Assert.Equal(2, Served().ToList().IndexOf(modest));
        }

        Refused(RefusalCode.ChannelWaiting, await queue.TakeNonceAsync("greedy", device, default));
        var strangers = Enumerable.Range(0, 34).Select(number => Hash256.Sha256([(byte)number]));
        Assert.Equal(
            32,
            strangers.Count(id =>
                home.Users.Admit("greedy", id, isAdmitted: true).Then(_ => home.Users.Admit("greedy", id, isAdmitted: false)).Refusal
                    is null
            )
        );

        async Task<NonceId> SubmitAsync(string user)
        {
            var nonce = await queue.TakeNonceAsync(user, device, default).Must();
            Assert.Null(queue.Submit(device, new Envelope(nonce, device, new byte[32], new byte[Envelope.ContentLimit])));
            return nonce;
        }

        // One fits into a cycle, and nobody collects its answer.
        IEnumerable<NonceId> Served()
        {
            for (
                var delivery = nothing;
                queue.Deliver(node.Card.Outer, delivery, "").Value.Envelopes is [var only];
                delivery = nothing with { Answers = [new(only.Nonce, [])] }
            )
                yield return only.Nonce;
        }
    }
}
