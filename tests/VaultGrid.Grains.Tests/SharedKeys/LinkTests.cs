using System.Collections.Concurrent;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Rules;

namespace VaultGrid.Grains.Tests.SharedKeys;

/// <summary>The links and prepared sessions of an <c>ecdsa</c> key, by the sessions that the coordinator opens.</summary>
[OnLoop]
public sealed class LinkTests
{
    [Fact]
    public async Task Each_pair_is_linked_once_and_again_only_when_a_holder_has_lost_its_link()
    {
        var way = new LostMessages();
        await using var site = await StartAsync(way, pool: 0);
        var sign = await NewKeyAsync(site);
        var opened = new ConcurrentDictionary<Hash256, string>();
        way.SeesSession = plan => opened[plan.Session] = plan.Protocol;

        _ = await Task.WhenAll(Enumerable.Range(0, 9).Select(_ => sign()));
        Assert.Equal(3, opened.Values.Count(protocol => protocol == "dkls-link"));

        // With the third holder gone, the restarted one is needed.
        var (restarted, gone) = (site.Enclaves[0], site.Enclaves[2]);
        await restarted.KillAsync();
        await restarted.StartAsync();
        await VaultSite.UntilAsync("it is back", async () => (await site.AskAsync(restarted.Node, new SessionKeyCall())).Refusal is null);
        await gone.KillAsync();
        var signed = await sign();
        Assert.Contains(restarted.Node, signed.Signers);
        Assert.All(signed.Blamed.Where(blame => blame.Why != "late"), blame => Assert.Equal(gone.Node, blame.Node));
        Assert.Equal(4, opened.Values.Count(protocol => protocol == "dkls-link"));
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task Idle_key_prepares_sessions_and_signs_from_them(bool hasTotal)
    {
        var way = new LostMessages();
        await using var site = await StartAsync(way, pool: 2);
        var sign = await NewKeyAsync(site, hasTotal);
        var prepared = new ConcurrentDictionary<Hash256, SessionPlan>();
        way.SeesSession = plan => _ = plan is { Protocol: "dkls", Purpose: SessionPurpose.Presign } && prepared.TryAdd(plan.Session, plan);
        Assert.False((await sign()).IsPooled);

        // Sessions are prepared one at a time: the first is in the pool when the second begins.
        await VaultSite.UntilAsync("a session is prepared", () => Task.FromResult(prepared.Count == 2));
        var signed = await sign();
        Assert.True(signed.IsPooled);
        Assert.Empty(signed.Blamed);
    }

    [Fact]
    public async Task Key_in_use_links_all_its_holders_when_idle_and_again_after_a_refresh()
    {
        var way = new LostMessages();
        await using var site = await StartAsync(way, pool: 1);
        var links = new ConcurrentDictionary<Hash256, SessionPlan>();
        way.SeesSession = plan => _ = plan.Protocol == "dkls-link" && links.TryAdd(plan.Session, plan);

        // The signature and the prepared session need two of the three.
        _ = await (await NewKeyAsync(site))();
        await UntilLinkedAsync(version: 1);
        _ = await site.DoAsync(site.RefreshShared(await site.VersionAsync(links.Values.First().Key)));
        await UntilLinkedAsync(version: 2);

        Task UntilLinkedAsync(uint version) =>
            VaultSite.UntilAsync($"version {version} has all links", () =>
                Task.FromResult(links.Values.Count(plan => plan.ShareVersion == version) >= 3)
            );
    }

    [Fact]
    public async Task Refresh_in_the_middle_of_a_link_does_not_end_the_linking()
    {
        var way = new LostMessages();
        await using var site = await StartAsync(way, pool: 1, ("VaultGrid:Grains:SharedKeys:TendEvery", "00:00:00.500"));
        var links = new ConcurrentDictionary<Hash256, SessionPlan>();
        var refreshed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        way.SeesSession = plan => _ = plan.Protocol == "dkls-link" && links.TryAdd(plan.Session, plan);
        way.Holds = (_, kind) => kind == EnclaveCallKind.StepSession && links.Count == 3 ? refreshed.Task : Task.CompletedTask;

        _ = await (await NewKeyAsync(site))();
        await VaultSite.UntilAsync("the last link is begun", () => Task.FromResult(links.Count == 3));
        _ = await site.DoAsync(site.RefreshShared(await site.VersionAsync(links.Values.First().Key)));
        refreshed.SetResult();

        await VaultSite.UntilAsync("version 2 has all links", () =>
            Task.FromResult(links.Values.Count(plan => plan.ShareVersion == 2) >= 3)
        );
    }

    [Fact]
    public async Task Step_does_not_overtake_a_slow_one_for_the_same_signer()
    {
        var way = new LostMessages();
        await using var site = await StartAsync(way, pool: 0);
        var sign = await NewKeyAsync(site);
        _ = await Task.WhenAll(sign(), sign(), sign());

        // Holders take turns, so the first signs next. Its peer's answer makes a second step due while its first is held.
        var (steps, overtaken) = (0, new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously));
        way.Holds = async (node, kind) =>
        {
            if (node != site.Enclaves[0].Node || kind != EnclaveCallKind.StepSession)
                return;
            if (Interlocked.Increment(ref steps) > 1)
                overtaken.TrySetResult();
            else
                Assert.NotSame(
                    overtaken.Task,
                    await Task.WhenAny(
                        overtaken.Task,
                        Task.Delay(TimeSpan.FromMilliseconds(500), TestClock.Current, VaultSite.Cancellation)
                    )
                );
        };
        Assert.Contains(site.Enclaves[0].Node, (await sign()).Signers);
        Assert.Equal(3, steps);
    }

    private static Task<VaultSite> StartAsync(LostMessages way, int pool, params (string, string)[] settings) =>
        VaultSite.StartClustersAsync(
            1,
            4,
            way.Attach,
            [
                ("VaultGrid:Grains:SharedKeys:HedgeAfter", "00:00:10"),
                ("VaultGrid:Grains:SharedKeys:StepTimeout", "00:00:25"),
                ("VaultGrid:Grains:SharedKeys:Pool", pool.ToString(System.Globalization.CultureInfo.InvariantCulture)),
                .. settings,
            ]
        );

    private static async Task<Func<Task<MessageSignatureReport>>> NewKeyAsync(VaultSite site, bool hasTotal = false)
    {
        var (request, policy) = site.GenerateShared("ether", KeyKind.Ecdsa, [.. site.Enclaves.Take(3).Select(enclave => enclave.Node)]);
        SigningSubject subject = new SigningSubject.Digest(Hash256.Sha256("payment"u8));
        if (hasTotal)
        {
            PolicyRule[] rules = [PolicyRule.Understand("permit transfer total 3 ETH in 1d").Value];
            var limited = PolicyRules.Create([.. rules], [PolicyToken.Understand("eip155:1/coin ETH 18").Value], [], []).Value;
            policy = policy with { Algorithms = [SigningAlgorithm.EthereumTransaction], Rules = limited };
            request = request with { FirstPolicy = policy.Hash() };
            var transfer = new Eip155Transaction
            {
                ChainId = 1,
                Nonce = 0,
                To = default(EthereumAddress),
                Value = 1,
                GasLimit = 21_000,
                GasPrice = 1,
            };
            subject = new SigningSubject.EthereumTransaction(transfer.EncodeUnsigned());
        }

        var key = (await site.DoAsync(request, policy.ToUtf8())).Key!.Value;
        return async () =>
        {
            var approved = site.Admins.Approved(site.Admins.Sign(key, policy, subject, "m"));
            var order = new SignMessage(
                approved.Request,
                [.. approved.Approvals.Select(one => new GivenApproval(one.Certificate, one.Signature))]
            );
            return (await site.Grains.GetGrain<ISharedKeyGrain>(key.ToString()).SignAsync(order, VaultSite.Cancellation)).ToOutcome().Value;
        };
    }
}
