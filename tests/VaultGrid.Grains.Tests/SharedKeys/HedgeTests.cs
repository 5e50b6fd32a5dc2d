namespace VaultGrid.Grains.Tests.SharedKeys;

/// <summary>A second try begins beside a slow one.</summary>
public sealed class HedgeTests
{
    [Fact]
    public async Task Only_holders_that_a_later_try_overtook_are_late()
    {
        var way = new LostMessages();
        await using var site = await VaultSite.StartClustersAsync(
            1,
            4,
            way.Attach,
            ("VaultGrid:Grains:SharedKeys:HedgeAfter", "00:00:01"),
            ("VaultGrid:Grains:SharedKeys:Pool", "0"),
            ("VaultGrid:Grains:SharedKeys:StepTimeout", "00:00:25")
        );
        var (key, policy) = await site.MakeSharedAsync("hedged");
        Assert.Empty(await BlamedAsync(winner: 0));
        Assert.Equal(["late", "late"], await BlamedAsync(winner: 1));

        // All four are asked, two by each try; those of one try answer.
        async Task<IEnumerable<string>> BlamedAsync(int winner)
        {
            var (asked, all, never) = (
                -1,
                new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously),
                new TaskCompletionSource()
            );
            way.Holds = (_, kind) =>
            {
                if (kind != EnclaveCallKind.OpenSession)
                    return Task.CompletedTask;
                var place = Interlocked.Increment(ref asked);
                if (place == 3)
                    all.SetResult();
                return place / 2 == winner ? all.Task : never.Task;
            };
            var approved = site.Admins.Approved(site.SignShared(key, policy));
            var order = new SignMessage(
                approved.Request,
                [.. approved.Approvals.Select(one => new GivenApproval(one.Certificate, one.Signature))]
            );
            return (
                await site.Grains.GetGrain<ISharedKeyGrain>(key.ToString()).SignAsync(order, VaultSite.Cancellation)
            ).Value!.Blamed.Select(blame => blame.Why);
        }
    }
}
