using VaultGrid.Tunnels;

namespace VaultGrid.Remote.Tests;

/// <summary>No slip in changing devices leaves an account with a quorum that can't be reached.</summary>
public sealed class LockOutTests : IDisposable
{
    private static readonly SecretIdentity Phone = Party(2),
        Spare = Party(3);
    private static readonly UserCommand Pay = new UserCommand.Sign("k", Payment(0));

    private readonly Workbench _node = new();

    public LockOutTests() => _node.Change(new UserCommand.CreateKey("k"));

    private SecretIdentity Owner => _node.Owner;

    private DeviceSet Three =>
        new DeviceSet(1, []).With(new("laptop", Owner.Public)).With(new("phone", Phone.Public)).With(new("spare", Spare.Public));

    public void Dispose() => _node.Dispose();

    [Fact]
    public void A_higher_quorum_waits_until_enough_devices_have_shown_their_keys()
    {
        Assert.Equal(1, _node.Change(new UserCommand.ChangeDevices(Three with { Quorum = 3 })).Devices.Quorum);
        Assert.Null(_node.Ask(_node.Propose(Pay, Owner)).Refusal);
        var standing = Wired.Parse<AccountStanding>(_node.Ask(_node.Propose(new UserCommand.ShowStanding())).Value).Value;
        Assert.Equal(3, standing.WantedQuorum);
        Assert.Equal([2u, 3u], standing.Unseen);

        // The phone's first order raises the quorum before it is judged; the spare shows its key by an approval alone.
        Refused(RefusalCode.ApprovalQuorum, _node.Ask(_node.Propose(Pay, Phone), Phone));
        Assert.Null(_node.Ask(_node.Propose(Pay, Owner, Phone)).Refusal);
        Refused(RefusalCode.ApprovalQuorum, _node.Ask(_node.Propose(Pay, Owner, Spare)));
        _node.Time.Advance(TimeSpan.FromDays(8));
        Refused(RefusalCode.ApprovalQuorum, _node.Ask(_node.Propose(Pay, Owner, Phone)));
        var label = LogPage.LabelOf(Owner.Public.Id);
        Assert.Equal(
            [$"{label} to 2", $"{label} to 3"],
            _node.Log().Where(entry => entry.Action == "raise-quorum").Select(entry => entry.Subject)
        );
    }

    [Fact]
    public void A_key_that_was_shown_over_a_week_ago_raises_no_quorum()
    {
        var raise = new UserCommand.ChangeDevices(Three with { Quorum = 2 });
        _node.Change(new UserCommand.ChangeDevices(Three));
        _ = _node.Ask(_node.Propose(new UserCommand.ListKeys()), Phone).Value;
        Assert.Equal(2, _node.Change(raise).Devices.Quorum);
        _node.Change(new UserCommand.ChangeDevices(Three), Owner, Phone);

        _node.Time.Advance(TimeSpan.FromDays(7));

        Assert.Equal(1, _node.Change(raise).Devices.Quorum);
    }

    [Fact]
    public void The_last_device_hands_over_only_to_one_that_shows_its_key()
    {
        var handOver = new UserCommand.ChangeDevices(Three with { Members = [Three.Members[1]] });

        Assert.Contains(
            "'phone'",
            Refused(RefusalCode.ApprovalQuorum, _node.Ask(_node.Propose(handOver, Owner))),
            StringComparison.Ordinal
        );
        _node.Change(handOver, Owner, Phone);
        Assert.Null(_node.Ask(_node.Propose(Pay, Phone), Phone).Refusal);
    }

    [Fact]
    public void A_device_is_told_the_accounts_that_have_it_now()
    {
        Assert.Empty(AccountsOf(Spare));
        _node.Change(new UserCommand.ChangeDevices(Three));
        Assert.Equal([Owner.Public.Id], AccountsOf(Spare));
        Assert.Empty(AccountsOf(Spare, after: Owner.Public.Id));

        _node.Change(new UserCommand.ChangeDevices(Three with { Members = [.. Three.Members.Take(2)] }));

        Assert.Empty(AccountsOf(Spare));

        IEnumerable<Hash256> AccountsOf(SecretIdentity device, Hash256 after = default) =>
            Wired
                .Parse<Several<Target>>(_node.Ask(_node.Propose(new UserCommand.ListAccounts(after)), device).Value)
                .Value.Items.Select(target => target.Account);
    }

    [Fact]
    public async Task A_spare_finds_its_account_and_gets_a_lost_answer_again()
    {
        await using var site = new RemoteSite();
        var (node, losses) = (site.AddNode("alps", lamportHeight: 2).Card, 0);
        site.AddPlatform("north", middleware: next => async (peer, call, cancellationToken) =>
            {
                var answer = await next(peer, call, cancellationToken);
                var isLost = call is PlatformCall.Submit or PlatformCall.Collect && answer.Refusal is null && losses-- > 0;
                return isLost ? new Refusal(RefusalCode.GridUnavailable, "restarting") : answer;
            });
        _ = site.Emulate(site.Nodes[0]);
        var (laptop, spare) = (await site.AddDeviceAsync("laptop", "customer"), await site.AddDeviceAsync("spare", null));
        var view = (await RemoteSite.ChangeAsync(laptop, new UserCommand.CreateKey("k"), node).Must())[0];
        await RemoteSite.ChangeAsync(laptop, new UserCommand.ChangeDevices(view.Devices.With(spare.Home.Card)), node).Must();
        var rules = RulesOf("mine 1 2", "permit transfer of ETH total 5 ETH in 1d");
        await RemoteSite.ChangeAsync(laptop, new UserCommand.ChangeRules("k", rules), node).Must();

        var found = Assert.Single(await spare.AccountsAsync(node).Must());
        Assert.Null(spare.Home.ViewOf(node.Identity.Id));
        await spare.JoinAsync(node, found.Target.Account).Must();

        losses = 1;
        await RemoteSite.SignAsync(spare, "k", Payment(0, 3), node).Must();
        Assert.True(losses < 0);
        await RemoteSite.SignAsync(spare, "k", Payment(1, 1), node).Must();
        Refused(RefusalCode.PolicyRules, await RemoteSite.SignAsync(spare, "k", Payment(2, 1), node));
    }
}
