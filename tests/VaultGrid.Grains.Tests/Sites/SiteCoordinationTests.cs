using VaultGrid.Model.Wire;

namespace VaultGrid.Grains.Tests.Sites;

/// <summary>Several sites coordinate the same key: at once, or one after another has left.</summary>
[Collection(nameof(TestSites))]
[OnLoop]
public sealed class SiteCoordinationTests(TestSites sites) : IAsyncDisposable
{
    private static readonly int[] All = [1, 2, 3, 4];

    private readonly (TimeSpan Tend, TimeSpan Wait) _usual = (
        sites.OptionsOf(2).SharedKeys.TendEvery,
        sites.OptionsOf(1).SharedKeys.CeremonyWait
    );

    public async ValueTask DisposeAsync()
    {
        (sites.OptionsOf(2).SharedKeys.TendEvery, sites.OptionsOf(1).SharedKeys.CeremonyWait) = _usual;
        await sites.CleanUpAsync();
    }

    [Fact]
    public async Task Request_that_all_sites_execute_at_once_is_done_once()
    {
        var (creation, policy) = await sites.GenerateAsync("contended", KeyKind.Ed25519);
        var made = await Task.WhenAll(All.Select(site => sites[site].DoAsync(creation, policy.ToUtf8())));
        var key = Assert.Single(made.Select(status => status.Key!.Value).Distinct());

        await sites.AllHoldAsync(1, key);
        var refresh = await sites.RefreshAsync(1, key);
        await Task.WhenAll(All.Select(site => sites[site].DoAsync(refresh)));
        Assert.Equal(2, (await sites.StatusAsync(1, key)).Version);
        await sites.AllHoldAsync(1, key);

        var reshare = await sites.ReshareAsync(1, key, sites.Nodes[..3]);
        await Task.WhenAll(sites[2].DoAsync(reshare), sites[3].DoAsync(reshare));
        Assert.Equal(3, (await sites.StatusAsync(1, key)).Version);
        await sites[1].DoAsync(sites.SignRequest(key, policy, sites.Nodes[..3]));
    }

    [Fact]
    public async Task Of_two_policies_that_two_sites_bring_at_once_all_holders_take_the_same()
    {
        var (key, policy) = await sites.MakeHeldAsync("two-policies");
        var (first, second) = (sites.ChangePolicy(key, policy, days: 30), sites.ChangePolicy(key, policy, days: 31));
        _ = await sites.StatusAsync(3, key);

        // The first site has got as far as the first holder.
        Assert.Null((await sites[1].AskAsync(sites.Nodes[0], sites.Admins.Approved(first.Request, first.Next.ToUtf8()))).Refusal);
        Assert.NotNull((await sites[3].ExecuteAsync(second.Request, second.Next.ToUtf8())).Refusal);

        await sites[1].DoAsync(first.Request, first.Next.ToUtf8());
        await sites[3].DoAsync(sites.SignRequest(key, first.Next));
    }

    [Fact]
    public async Task Site_finishes_by_itself_a_resharing_that_another_left()
    {
        var (key, policy) = await sites.MakeHeldAsync("left");
        var reshare = await sites.ReshareAsync(1, key, sites.Nodes[1..]);
        _ = await sites.StatusAsync(2, key);
        sites.OptionsOf(2).SharedKeys.TendEvery = TimeSpan.FromMilliseconds(100);
        var hasLeft = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        foreach (var site in All[1..])
            sites.Incoming(site).Answer = async (call, honest) =>
            {
                if (call.Site == "a" && hasLeft.Task.IsCompleted)
                    return await SiteKeys.Refusing(RefusalCode.EnclaveDetached);
                var answer = await honest();
                if (site == 2 && call.Kind == EnclaveCallKind.StepCeremony && answer.Value is { } reply && HasDealt(reply))
                    hasLeft.TrySetResult();
                return call.Site == "a" && hasLeft.Task.IsCompleted ? await SiteKeys.Refusing(RefusalCode.EnclaveDetached) : answer;
            };
        sites.TakeDown(1);
        var left = sites[1].DoAsync(reshare);
        await hasLeft.Task.WaitAsync(VaultSite.Patience, TestClock.Current, TestContext.Current.CancellationToken);

        await sites.HoldsAsync(2, key, version: 2);
        await sites[3].DoAsync(sites.SignRequest(key, policy, sites.Nodes[1..]));

        await sites.HealAsync();
        await left;
        await sites.TendUntilAsync(2, key, "the old share is gone", async () =>
            (await sites.ShareAsync(1, key)).State == ShareState.Released
        );
    }

    [Fact]
    public async Task Site_that_approves_while_a_ceremony_waits_stands_in_for_one_that_is_down()
    {
        var (key, _) = await sites.MakeHeldAsync("approved-late");
        var refresh = await sites.RefreshAsync(1, key);
        sites.OptionsOf(1).SharedKeys.CeremonyWait = TimeSpan.FromMilliseconds(300);
        sites.TakeDown(3);
        Assert.Equal(RefusalCode.GridUnavailable, (await sites.ExecuteAsync(at: 1, refresh, null, 1, 2, 3)).Code());

        await sites[1].DoAsync(refresh);
    }

    private static bool HasDealt(EnclaveReply reply)
    {
        var reader = new WireReader(reply.Body.Span);
        return CeremonyAnswer.Read(ref reader).Messages.Any(message => message.Kind == CeremonyMessageKind.Share);
    }
}
