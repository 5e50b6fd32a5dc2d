using VaultGrid.Grains.Clusters.Synchronisation;
using VaultGrid.Silo.Engine.State;

namespace VaultGrid.Grains.Tests.Clusters;

/// <summary>A change of a policy reaches every node through the silo, or the grid says which nodes lack it.</summary>
[OnLoop]
public sealed class PolicySpreadTests
{
    private static readonly NodeId One = NodeId.Parse("1/1"),
        Two = NodeId.Parse("1/2");

    // Nothing happens behind a test's back.
    private static readonly (string, string) NoChecks = ("VaultGrid:Grains:CheckEvery", "00:30:00");

    private readonly WatchedCalls _calls = new();

    private static CancellationToken Cancellation => VaultSite.Cancellation;

    [Fact]
    public async Task Policy_behind_the_first_page_of_records_reaches_the_other_node()
    {
        await using var site = await StartAsync();

        // A change of the quorum is kept, so these two keys, which come first by name, fill more than a page.
        foreach (var name in (string[])["a", "b"])
        {
            var policy = site.Admins.KeyPolicy(name);
            var key = (await site.ExecuteAsync(site.Admins.CreateKey(policy), policy.ToUtf8())).EnsureDone().Key!.Value;
            for (var i = 0; i < 21; i++)
            {
                var next = policy.NextWithBook() with { Quorum = 1 + (i % 2) };
                await site.AskAsync(One, site.Admins.Approved(site.Admins.ChangePolicy(key, policy, next), next.ToUtf8()));
                await site.AskAsync(Two, site.Admins.Approved(site.Admins.ChangePolicy(key, policy, next), next.ToUtf8()));
                policy = next;
            }
        }

        var first = (await site.AskAsync(One, new RecordsFromCall(0))).Value;
        Assert.True(first.Records.Count < first.Total);

        var done = await ChangeAsync(site, site.Key, site.Policy, site.Policy.Next());

        Assert.Null(done.Behind);
        Assert.Equal((2UL, 2UL), (await NumberAsync(site, One, site.Key), await NumberAsync(site, Two, site.Key)));
    }

    [Fact]
    public async Task Node_that_is_away_is_named_until_it_catches_up_at_the_cost_of_two_changes()
    {
        await using var site = await StartAsync(VaultSite.WithoutWitnesses);
        await site.Enclave("1/2").KillAsync();
        var (policy, done) = (site.Policy, default(RequestStatus));
        for (var i = 0; i < 8; i++)
            done = await ChangeAsync(site, site.Key, policy, policy = policy.NextWithBook());

        Assert.Equal([Two], done!.Behind!);
        Assert.Equal([Two], (await site.Grid.GetRequestAsync(done.RequestId, Cancellation)).Value.Behind!);
        await AssertBehindAsync(site, "node 1/2 lacks policy 9 of 'treasury' (enclave.detached: ");

        await site.Enclave("1/2").StartAsync();
        Assert.Equal(2, (await site.Grid.SynchroniseAsync(VaultSite.Cluster, Cancellation)).Value.Nodes[1].Records);
        Assert.Equal(9UL, await NumberAsync(site, Two, site.Key));
        Assert.Null((await site.Grid.GetRequestAsync(done.RequestId, Cancellation)).Value.Behind);
        var taught = _calls.Passed.Last(call => call.Node == Two && call.Kind == EnclaveCallKind.Learn);
        Assert.InRange(taught.Bytes, 2 * policy.ToUtf8().Length, 3 * policy.ToUtf8().Length);
    }

    [Fact]
    public async Task Refused_page_of_records_is_a_failure_and_an_enclave_without_pages_is_asked_the_old_way()
    {
        await using var site = await StartAsync();
        _calls.Refuses = (_, kind) => kind == EnclaveCallKind.RecordsFrom ? RefusalCode.EnclaveBusy : null;

        Assert.Single((await ChangeAsync(site, site.Key, site.Policy, site.Policy.Next())).Behind!);
        await AssertBehindAsync(site, "did not tell its records: not now");

        _calls.Refuses = (_, kind) => kind == EnclaveCallKind.RecordsFrom ? RefusalCode.InputUnsupported : null;
        Assert.Null((await site.Grid.SynchroniseAsync(VaultSite.Cluster, Cancellation)).Refusal);
    }

    [Fact]
    public async Task Node_that_missed_administrators_keys_and_deletions_is_behind_until_it_is_removed()
    {
        await using var site = await StartAsync(VaultSite.WithoutWitnesses);
        await site.Enclave("1/2").KillAsync();
        Assert.Null((await site.Grid.SynchroniseAsync(VaultSite.Cluster, Cancellation)).Refusal);

        var (second, admins) = (site.Admins.KeyPolicy("second"), site.Admins.AdminPolicy.Next());
        (await site.ExecuteAsync(site.Admins.CreateKey(second), second.ToUtf8())).EnsureDone();
        (await site.ExecuteAsync(site.Admins.DeleteKey(site.Key, site.Policy))).EnsureDone();
        var changed = (await site.ExecuteAsync(site.Admins.ChangeAdmins(site.Admins.AdminPolicy, admins), admins.ToUtf8())).EnsureDone();
        Assert.Equal([Two], changed.Behind!);
        await AssertBehindAsync(site, "node 1/2 lacks administrators' policy 2, the deletion of 'treasury', the key 'second' (");

        var members = TestGrid.Membership([1, 2]);
        var smaller = TestGrid.Membership([1], members);
        var removal = site.Admins.ChangeMembership(smaller, members.Hash()) with { Policy = admins.Hash() };
        Assert.Null((await site.ExecuteAsync(removal, smaller.ToUtf8())).EnsureDone().Behind);
        Assert.Null((await site.Grid.SynchroniseAsync(VaultSite.Cluster, Cancellation)).Refusal);
    }

    [Fact]
    public async Task Two_policies_of_one_number_fail_the_synchronisation()
    {
        await using var site = await StartAsync();
        foreach (var (node, next) in new[] { (One, site.Policy.Next()), (Two, site.Policy.Next() with { Quorum = 1 }) })
            await site.AskAsync(node, site.Admins.Approved(site.Admins.ChangePolicy(site.Key, site.Policy, next), next.ToUtf8()));

        await AssertBehindAsync(site, "node 1/2 lacks policy 2 of 'treasury' as node 1/1 has it");
    }

    [Fact]
    public async Task Node_with_an_outdated_policy_is_not_asked_to_sign()
    {
        await using var site = await StartAsync(VaultSite.WithoutWitnesses);
        await site.Enclave("1/2").KillAsync();
        await ChangeAsync(site, site.Key, site.Policy, site.Policy.Next());
        await site.Enclave("1/1").KillAsync();
        await site.Enclave("1/2").StartAsync();
        await AssertBehindAsync(site, "node 1/2 lacks policy 2 of 'treasury' (no node that answers has it)");

        Assert.NotNull((await site.ExecuteAsync(site.SignRequest(1))).Refusal);
    }

    [Fact]
    public async Task Node_with_an_outdated_policy_is_not_asked_for_a_competing_change()
    {
        await using var site = await StartAsync(VaultSite.WithoutWitnesses);
        await site.Enclave("1/2").KillAsync();
        await ChangeAsync(site, site.Key, site.Policy, site.Policy.Next());
        await site.Enclave("1/1").KillAsync();
        await site.Enclave("1/2").StartAsync();
        await AssertBehindAsync(site, "node 1/2 lacks policy 2");

        var other = site.Policy.Next() with { Quorum = 1 };
        Assert.NotNull((await site.ExecuteAsync(site.Admins.ChangePolicy(site.Key, site.Policy, other), other.ToUtf8())).Refusal);
        Assert.Equal(1UL, await NumberAsync(site, Two, site.Key));
    }

    [Fact]
    public async Task Cluster_that_missed_a_policy_of_a_dealt_key_learns_it_from_the_other()
    {
        await using var site = await VaultSite.StartWithDealtKeyAsync(2, null, NoChecks);
        var key = site.Dealt;
        var first = KeyPolicy.Parse(key.PolicyDocument.Span).Value;
        await site.Enclave("2/1").KillAsync();
        var change = site.Admins.ChangePolicy(key.Key, first, first.Next()) with { Clusters = ClusterSet.Of(1, 2) };
        Assert.NotNull((await site.ExecuteAsync(change, first.Next().ToUtf8())).Refusal);
        Assert.Equal(RefusalCode.StateStale, (await site.Grid.SynchroniseAsync(new ClusterId(2), Cancellation)).Code());

        await site.Enclave("2/1").StartAsync();

        Assert.Null((await site.Grid.SynchroniseAsync(new ClusterId(2), Cancellation)).Refusal);
        Assert.Equal(2UL, await NumberAsync(site, NodeId.Parse("2/1"), key.Key));
    }

    [Fact]
    public async Task Holder_of_a_shared_key_that_missed_many_policies_is_brought_the_newest()
    {
        await using var site = await VaultSite.StartClustersAsync(1, 4, null, NoChecks);
        var (request, policy) = site.GenerateShared("shared", KeyKind.Taproot);
        var key = (await site.DoAsync(request, policy.ToUtf8())).Key!.Value;
        var (grain, away) = (site.Grains.GetGrain<ISharedKeyGrain>(key.ToString()), NodeId.Parse("1/4"));
        await site.Enclave("1/4").KillAsync();

        for (var i = 0; i < 6; i++)
        {
            var done = await ChangeAsync(site, key, policy, policy = policy.NextWithBook(SigningAlgorithm.BitcoinTransaction));
            Assert.Equal([away], done.Behind!);
        }

        var evidence = (await grain.GetEvidenceAsync(Cancellation)).Value!.Evidence;
        Assert.InRange(evidence.Length, 2 * policy.ToUtf8().Length, 3 * policy.ToUtf8().Length);
        await site.Enclave("1/4").StartAsync();
        await VaultSite.UntilAsync("the holder has the policy", async () =>
        {
            await grain.TendAsync(Cancellation);
            return await NumberAsync(site, away, key) == policy.Number;
        });
    }

    [Theory, InlineData(3), InlineData(4)]
    public async Task Holder_that_was_away_follows_step_by_step_where_too_few_have_vouched(int holders)
    {
        await using var site = await VaultSite.StartClustersAsync(1, holders, _calls.Attach, NoChecks, VaultSite.WithoutWitnesses);
        _calls.Garbles = (node, kind) => kind == EnclaveCallKind.Vouch && node == Two;
        _calls.Refuses = (node, kind) => kind == EnclaveCallKind.Vouch && node.Index > 2 ? RefusalCode.StateConflict : null;
        var (key, policy, away) = await MissChangesAsync(site, holders);

        await site.Enclave("1/2").KillAsync();
        await site.Enclave($"{away}").StartAsync();

        await VaultSite.UntilAsync("the holder has the policy", async () =>
        {
            await site.Grains.GetGrain<ISharedKeyGrain>(key.ToString()).TendAsync(Cancellation);
            return await NumberAsync(site, away, key) == policy.Number;
        });
    }

    [Theory, InlineData(3), InlineData(4)]
    public async Task Synchronisation_brings_a_holder_across_a_gap_with_the_voucher(int holders)
    {
        var noTending = ("VaultGrid:Grains:SharedKeys:TendEvery", "00:30:00");
        await using var site = await VaultSite.StartClustersAsync(
            1,
            holders,
            _calls.Attach,
            NoChecks,
            noTending,
            VaultSite.WithoutWitnesses
        );
        var (key, policy, away) = await MissChangesAsync(site, holders);
        await site.Enclave($"{away}").StartAsync();

        var synchronised = await site.Grid.SynchroniseAsync(VaultSite.Cluster, Cancellation);

        Assert.Null(synchronised.Refusal);
        Assert.All(synchronised.Value.Nodes, node => Assert.Null(node.Refusal));
        Assert.Equal(policy.Number, await NumberAsync(site, away, key));
    }

    [Fact, Slow]
    public async Task Shared_key_whose_handovers_were_dropped_reaches_returning_and_new_holders()
    {
        await using var site = await VaultSite.StartClustersAsync(1, 5, null, NoChecks, VaultSite.WithoutWitnesses);
        NodeId[] nodes = [.. Enumerable.Range(1, 5).Select(index => NodeId.Parse($"1/{index}"))];
        var (request, policy) = site.GenerateShared("shared", KeyKind.Taproot, nodes[..4]);
        var key = (await site.DoAsync(request, policy.ToUtf8())).Key!.Value;
        var grain = site.Grains.GetGrain<ISharedKeyGrain>(key.ToString());
        await site.Enclave("1/4").KillAsync();

        // More than 2 MiB of handovers, and the last quorum is not the first.
        for (var i = 0; i < 45; i++)
            await ChangeAsync(
                site,
                key,
                policy,
                policy = policy.NextWithBook(SigningAlgorithm.BitcoinTransaction) with { Quorum = 1 + (i % 2) }
            );
        await ChangeAsync(site, key, policy, policy = policy.Next() with { Algorithms = [SigningAlgorithm.Taproot], Rules = null });
        var evidence = (await grain.GetEvidenceAsync(Cancellation)).Value!.Evidence;
        Assert.InRange(evidence.Length, 1, PolicyHistory.HandoverBytes + (3 * PolicyHistory.RecentBytes));

        // Too few are left to vouch now: the voucher was collected before.
        await Task.WhenAll(site.Enclave("1/1").KillAsync(), site.Enclave("1/2").KillAsync(), site.Enclave("1/4").StartAsync());
        await VaultSite.UntilAsync("the holder has the policy", async () =>
        {
            await grain.TendAsync(Cancellation);
            return await NumberAsync(site, nodes[3], key) == policy.Number;
        });

        await Task.WhenAll(site.Enclave("1/1").StartAsync(), site.Enclave("1/2").StartAsync());
        await site.DoAsync(site.ReshareShared(await site.VersionAsync(key), nodes[1..]));
        Assert.Equal(policy.Number, await NumberAsync(site, nodes[4], key));
        await Task.WhenAll(site.Enclave("1/2").KillAsync(), site.Enclave("1/3").KillAsync());
        await site.DoAsync(
            site.Admins.Sign(key, policy, new SigningSubject.Message(SigningAlgorithm.Taproot, new byte[32], TaprootTweak.None), "m")
        );
    }

    [Fact, Slow]
    public async Task Holder_that_missed_a_policy_and_a_refresh_gets_the_policy_and_its_share()
    {
        await using var site = await VaultSite.StartClustersAsync(1, 4, null, NoChecks);
        var (key, policy) = await site.MakeSharedAsync("shared");
        var away = NodeId.Parse("1/4");
        await site.Enclave("1/4").KillAsync();
        await ChangeAsync(site, key, policy, policy = policy.Next());
        await site.DoAsync(site.RefreshShared(await site.VersionAsync(key)));
        await site.Enclave("1/4").StartAsync();

        await VaultSite.UntilAsync("the share is repaired", async () =>
        {
            await site.Grains.GetGrain<ISharedKeyGrain>(key.ToString()).TendAsync(Cancellation);
            return (await site.AskAsync(away, new DescribeShareCall(key))).Is(out var said, out _)
                && ShareStatement.Parse(said.Statement.Span).Value is { State: ShareState.Held, Certified.Version.Number: 2 };
        });

        Assert.Equal(policy.Number, await NumberAsync(site, away, key));
    }

    [Fact]
    public async Task Holders_that_all_missed_a_policy_do_not_sign_under_the_old_one()
    {
        var noTending = ("VaultGrid:Grains:SharedKeys:TendEvery", "00:10:00");
        await using var site = await VaultSite.StartClustersAsync(1, 4, null, NoChecks, noTending, VaultSite.WithoutWitnesses);
        var (key, policy) = await site.MakeSharedAsync("shared");
        await Task.WhenAll(site.Enclaves.Skip(2).Select(enclave => enclave.KillAsync()));
        await ChangeAsync(site, key, policy, policy.Next());
        await Task.WhenAll(site.Enclaves.Take(2).Select(enclave => enclave.KillAsync()));
        await Task.WhenAll(site.Enclaves.Skip(2).Select(enclave => enclave.StartAsync()));

        var request = site.SignShared(key, policy);
        Outcome<RequestStatus> signed = default;
        await VaultSite.UntilAsync("they answer", async () =>
            (signed = await site.ExecuteAsync(request)).Refusal?.Code.IsRetriable() != true
        );

        Assert.Equal(RefusalCode.PolicySuperseded, signed.Refusal?.Code);
    }

    [Fact]
    public void Chain_that_is_larger_than_a_frame_is_brought_in_batches()
    {
        var record = new ApprovedRecord(default, [], new byte[EnclaveLimits.Document], DateTimeOffset.UnixEpoch, default, default);

        var batches = SyncPlan.InBatches([.. Enumerable.Repeat(record, 100)]).ToList();

        Assert.Equal(100, batches.Sum(batch => batch.Count));
        Assert.All(batches, batch => Assert.InRange(batch.Sum(PolicyHistory.SizeOf), 1, EnclaveLimits.Frame / 2));
    }

    [Fact]
    public void Kind_of_a_key_is_not_stored_where_older_silos_read()
    {
        var key = new HeldKeyReport(VaultSite.Treasury, default, default, default, 1);
        var serializer = new GridStateSerializer([typeof(HeldKeyReport).Assembly]);

        Assert.Equal(serializer.Serialize(key).ToString(), serializer.Serialize(key with { Kind = "bip32" }).ToString());
    }

    private async Task<VaultSite> StartAsync(params (string, string)[] settings)
    {
        var site = await VaultSite.StartClustersAsync(1, 2, _calls.Attach, [NoChecks, .. settings]);
        await site.MakeKeyAsync();
        return site;
    }

    // The last holder misses more changes than an enclave keeps.
    private static async Task<(Hash256 Key, KeyPolicy Policy, NodeId Away)> MissChangesAsync(VaultSite site, int holders)
    {
        var (request, policy) = site.GenerateShared("shared", KeyKind.Taproot);
        var key = (await site.DoAsync(request, policy.ToUtf8())).Key!.Value;
        await site.Enclave($"1/{holders}").KillAsync();
        for (var i = 0; i < 5; i++)
            await ChangeAsync(site, key, policy, policy = policy.NextWithBook(SigningAlgorithm.BitcoinTransaction));
        return (key, policy, NodeId.Parse($"1/{holders}"));
    }

    private static Task<RequestStatus> ChangeAsync(VaultSite site, Hash256 key, KeyPolicy from, KeyPolicy to) =>
        site.DoAsync(site.Admins.ChangePolicy(key, from, to), to.ToUtf8());

    private static async Task<ulong> NumberAsync(VaultSite site, NodeId node, Hash256 key) =>
        (await site.AskAsync(node, new StatusCall())).Is(out var status, out _)
            ? status.Keys.Single(held => held.Key == key).PolicyNumber
            : 0;

    private static async Task AssertBehindAsync(VaultSite site, string saying)
    {
        var refusal = (await site.Grid.SynchroniseAsync(VaultSite.Cluster, Cancellation)).Refusal;
        Assert.Equal(RefusalCode.StateStale, refusal?.Code);
        Assert.Contains(saying, refusal!.Detail, StringComparison.Ordinal);
    }
}
