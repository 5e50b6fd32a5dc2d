using VaultGrid.Grains.Tests.SharedKeys;

namespace VaultGrid.Grains.Tests;

[OnLoop]
public sealed class SiloFreezeTests
{
    private static CancellationToken Cancellation => VaultSite.Cancellation;

    [Theory, InlineData(3), InlineData(4)]
    public async Task The_silo_stops_a_key_whose_holders_have_not_heard_of_its_freeze(int nodes)
    {
        var way = new LostMessages();
        await using var site = await VaultSite.StartClustersAsync(2, nodes, way.Attach);
        await site.MakeKeyAsync();
        var freeze = site.Admins.Admins[2].Freeze(site.Key);
        Assert.Equal(RefusalCode.ApprovalInvalid, (await FreezeAsync(freeze with { Reason = "other words" }))?.Code);
        Assert.Null(await SignAsync());

        way.Holds = (_, kind) => kind == EnclaveCallKind.Freeze ? new TaskCompletionSource().Task : Task.CompletedTask;
        Assert.Null(await FreezeAsync(freeze));
        Assert.Equal(RefusalCode.KeyFrozen, (await SignAsync())?.Code);

        way.Holds = null;
        Assert.Empty((await site.As("admin/9").FindFreezableKeysAsync(site.Key.ToString(), Cancellation)).Value.Items);
        var lifted = site.Policy.Lifting(freeze);
        await site.DoAsync(site.Admins.ChangePolicy(site.Key, site.Policy, lifted), lifted.ToUtf8());
        Assert.Null((await site.ExecuteAsync(site.Admins.Sign(site.Key, lifted))).Refusal);

        async Task<Refusal?> SignAsync() => (await site.ExecuteAsync(site.SignRequest())).Refusal;

        async Task<Refusal?> FreezeAsync(KeyFreeze signed) =>
            (await site.Grid.FreezeKeyAsync(VaultSite.Cluster, site.Key, FreezeSubmission.Of(signed), Cancellation)).Refusal;
    }
}
