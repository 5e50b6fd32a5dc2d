using System.Collections.Concurrent;
using System.Security.Cryptography;
using VaultGrid.Client.Grains;
using VaultGrid.Grains.Signing;
using VaultGrid.Grains.Sites;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Wire;
using VaultGrid.Relay;

namespace VaultGrid.Grains.Tests.Sites;

/// <summary>What a site may ask of site 2, with its own relay certificate. The rights there grant every relay everything.</summary>
[Collection(nameof(TestSites))]
public sealed class SiteGuardTests(TestSites sites) : IAsyncDisposable
{
    private static readonly ClusterId Second = new(2);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private NodeId Node => sites.Nodes[1];

    public async ValueTask DisposeAsync()
    {
        var (limits, usual) = (sites.OptionsOf(2).Sites, new SiteOptions());
        (limits.Calls, limits.CallsPerSecond, limits.Ceremonies) = (usual.Calls, usual.CallsPerSecond, usual.Ceremonies);
        (limits.Sessions, limits.PreparedSessions) = (usual.Sessions, usual.PreparedSessions);
        await sites.CleanUpAsync();
    }

    [Fact, OnLoop]
    public async Task Site_learns_nothing_of_a_key_that_it_holds_no_share_of()
    {
        var holders = sites.Nodes[..3];
        var (key, policy) = await sites.MakeKeyAsync("not-for-d", KeyKind.Ed25519, 1, holders);
        var version = await sites[1].VersionAsync(key);
        var plan = await PlanAsync(key, coordinator: 4);
        var deletion = sites.Offices.Approved(sites.Across(sites[1].DeleteShared(key, policy), holders));
        var refresh = RefreshOf(version);

        Assert.Contains((await AskAsync(3, new StatusCall())).Value.Keys, held => held.Key == key);
        Assert.Null((await AskAsync(3, new DescribeKeyCall(key))).Refusal);
        Assert.Null((await AskAsync(3, new StateCall(new StateQuery(new byte[32]) { Key = key }))).Refusal);

        Assert.DoesNotContain((await AskAsync(4, new StatusCall())).Value.Keys, held => held.Key == key);
        Refusal?[] refusals =
        [
            (await AskAsync(4, new DescribeKeyCall(key))).Refusal,
            (await AskAsync(4, new DescribeShareCall(key))).Refusal,
            (await AskAsync(4, new StateCall(new StateQuery(new byte[32]) { Key = key }))).Refusal,
            (await AskAsync(4, new VouchCall(key, version.Hash(), policy.Hash()))).Refusal,
            (await AskAsync(4, new OpenSessionCall(plan, default, []))).Refusal,
            (await AskAsync(4, new AggregateCall(plan, default, []))).Refusal,
            (await AskAsync(4, new LearnVersionCall(new CertifiedVersion(version, []), null, default, []))).Refusal,
            (await AskAsync(4, new RejectCall(deletion.Request, []))).Refusal,
            (await AskAsync(4, refresh)).Refusal,
            (await AskAsync(4, new SettleCeremonyCall(refresh, []))).Refusal,
            (await AskAsync(4, deletion)).Refusal,
        ];
        Assert.All(refusals, refusal => Assert.Equal($"site 'b': {SiteHoldings.Unknown(key).Detail}", refusal?.Detail));
        Assert.Equal(RefusalCode.KeyUnknown, (await RelayOf(4).Doors.FindKeyAsync(Second, key, Cancellation)).Code());
        Assert.Equal(RefusalCode.KeyUnknown, (await RelayOf(4).Doors.GetHoldersAsync(Second, key, fresh: true, Cancellation)).Code());
        var order = new PartOrder(
            deletion.Request,
            [.. deletion.Approvals.Select(one => new RequestApproval(one.Certificate, one.Signature))]
        );
        Assert.Equal(RefusalCode.CallerRefused, (await RelayOf(4).Doors.PerformAsync(Second, order, Cancellation)).Code());
    }

    [Fact]
    public async Task Site_gets_no_backup_and_no_other_call_and_speaks_for_no_client()
    {
        var (key, _) = await sites.MakeKeyAsync("no-backup", KeyKind.Ed25519);
        await AssertOpenToAllRelaysAsync();
        var backup = new BackupShareCall(key, [.. sites.Admins.Admins.Select(admin => new ReadOnlyMemory<byte>(admin.Der))]);
        Assert.Null((await sites[2].AskAsync(Node, backup)).Refusal);

        Assert.Equal(RefusalCode.CallerRefused, await CodeAsync(RelayOf(1), backup));
        Assert.Equal(RefusalCode.CallerRefused, await CodeAsync(RelayOf(1), new RecordsFromCall(0)));
        Assert.Equal(RefusalCode.CallerRefused, await CodeAsync(RelayOf(1), new LedgersCall()));
        Assert.Equal(RefusalCode.CallerRefused, await CodeAsync(RelayOf(1), new AppendLedgerCall("hot", default, [])));
        Assert.Equal(RefusalCode.CallerRefused, await CodeAsync(RelayOf(1), new StateCall(new StateQuery(new byte[32]))));
        Assert.Equal(RefusalCode.CallerRefused, await CodeAsync(RelayOf(1), sites.Admins.Approved(sites.Admins.Retire(1, key))));
        var forwarded = await ((VaultGridClient)RelayOf(1)).OnBehalfOf(CertificateIdentity.Client("ops").Value).GetGridAsync(Cancellation);
        Assert.Equal("the relay of site 'a' may not call for anybody else", forwarded.Refusal?.Detail);
        Assert.Equal(RefusalCode.CallerRefused, (await sites[2].As("relay/a").GetGridAsync(Cancellation)).Code());

        // A relay in front of this site's own hides the site that has called it.
        var (gate, ops) = (new RightsGate(sites[2].Grains, TestClock.Current), CertificateIdentity.Client("ops").Value);
        var front = CertificateIdentity.Relay("front").Value;
        Assert.Null((await gate.For(ops, front, hops: 1, "ops").GetGridAsync(Cancellation)).Refusal);
        Assert.Equal(RefusalCode.CallerRefused, (await gate.For(ops, front, hops: 2, "ops").GetGridAsync(Cancellation)).Code());
    }

    [Fact, OnLoop]
    public async Task Site_can_neither_open_step_nor_close_the_session_of_another()
    {
        var (key, _) = await sites.MakeKeyAsync("sessions", KeyKind.Ed25519);
        await AssertOpenToAllRelaysAsync();
        var opening = new OpenSessionCall(await PlanAsync(key, coordinator: 1), default, []);
        var (step, close) = (new StepSessionCall(opening.Plan.Session, 1, [], default, []), new CloseSessionCall(opening.Plan.Session));
        Assert.Null((await AskAsync(1, opening)).Refusal);

        Assert.Equal(RefusalCode.CallerRefused, await CodeAsync(RelayOf(3), opening));
        Assert.Equal(RefusalCode.SessionUnknown, await CodeAsync(RelayOf(3), step));
        Assert.Equal(RefusalCode.SessionUnknown, await CodeAsync(RelayOf(3), close));
        Assert.Equal(RefusalCode.CallerRefused, await CodeAsync(sites[2].As("relay/unnamed"), close));
        Assert.Equal(
            RefusalCode.CallerRefused,
            await CodeAsync(sites[2].As("relay/unnamed"), opening with { Plan = opening.Plan with { Session = key } })
        );

        // An id is spent once its session is closed.
        Assert.Null((await AskAsync(1, opening)).Refusal);
        Assert.Null((await AskAsync(1, close)).Refusal);
        Assert.NotNull((await AskAsync(1, opening)).Refusal);
    }

    [Fact, OnLoop]
    public async Task Site_has_only_its_part_of_the_sessions_of_an_enclave()
    {
        var (key, policy) = await sites.MakeKeyAsync("crowded", KeyKind.Ed25519);
        var (limits, plan) = (sites.OptionsOf(2).Sites, await PlanAsync(key, coordinator: 4));
        (limits.Sessions, limits.PreparedSessions) = (8, 8);
        var approved = sites.Admins.Approved(sites.SignRequest(key, policy));
        var subject = RequestDocument.Parse(approved.Request.Span).Value.Hash.ToArray();
        OpenSessionCall Prepared(int site) => new(plan with { Session = NewId(site) }, default, []);
        OpenSessionCall Signing(int site) =>
            new(
                plan with
                {
                    Session = NewId(site),
                    Purpose = SessionPurpose.Request,
                    Subject = subject,
                },
                approved.Request,
                approved.Approvals
            );
        var third = Prepared(3);
        Assert.Null((await AskAsync(3, third)).Refusal);

        List<OpenSessionCall> opened = [.. Enumerable.Range(0, limits.PreparedSessions + 1).Select(_ => Prepared(4))];
        opened.AddRange(Enumerable.Range(0, limits.Sessions).Select(_ => Signing(4)));
        foreach (var opening in opened)
            Assert.Null((await AskAsync(4, opening)).Refusal);

        Assert.Contains("(Sites:Sessions)", (await AskAsync(4, Signing(4))).Refusal?.Detail, StringComparison.Ordinal);
        await VaultSite.UntilAsync("its oldest is closed", async () => (await sites[2].AskAsync(Node, opened[0])).Refusal is not null);
        Assert.Null((await AskAsync(3, third)).Refusal);
        Assert.Null((await AskAsync(3, Signing(3))).Refusal);
        foreach (var opening in opened)
            await VaultSite.UntilAsync("it is closed", async () =>
                (await AskAsync(4, new CloseSessionCall(opening.Plan.Session))).Refusal is null
            );
    }

    [Fact, OnLoop]
    public async Task Site_that_takes_all_it_may_of_every_table_stops_no_key_of_the_others()
    {
        var (common, policy) = await sites.MakeKeyAsync("filled", KeyKind.Ecdsa);
        var (frost, _) = await sites.MakeKeyAsync("filled-frost", KeyKind.Ed25519);
        var ours = await SiteKey.OpenAsync(sites, (await sites.MakeKeyAsync("not-filled", KeyKind.Ecdsa, 1, sites.Nodes[..3])).Key);
        var (limits, plan, opened) = (sites.OptionsOf(2).Sites, await PlanAsync(frost, coordinator: 4), new List<Hash256>());
        limits.CallsPerSecond = 100_000;
        async Task<Refusal?> OpenAsync(SessionPlan like, PerformCall? approved = null)
        {
            opened.Add(NewId(4));
            return (
                await AskAsync(
                    4,
                    new OpenSessionCall(like with { Session = opened[^1] }, approved?.Request ?? default, approved?.Approvals ?? [])
                )
            ).Refusal;
        }

        async Task<string> FillAsync(SessionPlan like, PerformCall? approved = null)
        {
            for (var count = 0; count < 2 * limits.Sessions; count++)
            {
                if (await OpenAsync(like, approved) is { } full)
                    return full.Detail;
            }

            return "it was never full";
        }

        for (var count = 0; count < 2 * limits.PreparedSessions; count++)
            Assert.Null(await OpenAsync(plan));
        Assert.Contains(
            "'d' asks for audit",
            await FillAsync(plan with { Purpose = SessionPurpose.Audit, Subject = new byte[8] }),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "4 times in a minute",
            await FillAsync(plan with { Key = common, Protocol = LinkFlow.Instance.Protocol }),
            StringComparison.Ordinal
        );
        var (signing, signingPolicy) = await sites.MakeKeyAsync("filled-requests", KeyKind.Ed25519);
        var request = sites.Admins.Approved(sites.SignRequest(signing, signingPolicy));
        var asking = plan with
        {
            Key = signing,
            Purpose = SessionPurpose.Request,
            Subject = Hash256.Sha256(request.Request.Span).ToArray(),
        };
        Assert.Contains("(Sites:Sessions)", await FillAsync(asking, request), StringComparison.Ordinal);

        Assert.InRange((await sites[2].AskAsync(Node, new StatusCall())).Value.Sessions, (uint)limits.PreparedSessions, 768u);
        foreach (var site in (int[])[1, 2, 3])
            await ours.UseAsync(at: site);
        await sites[2].DoAsync(sites.SignRequest(common, policy));
        foreach (var session in opened)
            _ = await AskAsync(4, new CloseSessionCall(session));
    }

    [Fact, OnLoop]
    public async Task Site_that_a_resharing_leaves_out_cannot_spoil_it_once_a_staying_site_carries_it()
    {
        var (key, _) = await sites.MakeHeldAsync("not-spoiled");
        var (version, reshare) = (await sites[1].VersionAsync(key), await sites.ReshareAsync(1, key, sites.Nodes[..3]));
        var tried = new TaskCompletionSource<Refusal?[]>(TaskCreationOptions.RunContinuationsAsynchronously);
        sites.Incoming(2).Answer = async (call, honest) =>
        {
            var answer = await honest();
            if (
                call is { Site: "a", Kind: EnclaveCallKind.OpenCeremony }
                && GuardedEnclave.TryOpen(call.Body, OpenCeremonyCall.Read, out var opening)
            )
                tried.TrySetResult([
                    (await AskAsync(4, opening)).Refusal,
                    (await AskAsync(4, new SettleCeremonyCall(opening, []))).Refusal,
                ]);
            return answer;
        };

        await sites[1].DoAsync(reshare);

        Assert.All(await tried.Task, refusal => Assert.Contains("leaves the calling site out", refusal?.Detail, StringComparison.Ordinal));
        Assert.Equal(version.Number + 1, (await sites[1].VersionAsync(key)).Number);
    }

    [Fact, OnLoop]
    public async Task Site_that_keeps_opening_new_plans_does_not_keep_its_removal_out()
    {
        var (key, _) = await sites.MakeHeldAsync("kept-turn");
        var (refresh, removal) = (RefreshOf(await sites[1].VersionAsync(key)), await sites.ReshareAsync(1, key, sites.Nodes[..3]));
        var ids = new List<Hash256>();
        Task<Outcome<CeremonyAnswer>[]> RenewAsync()
        {
            ids.Add(NewId(4));
            var renewed = refresh with { Plan = (CeremonyPlan.Parse(refresh.Plan.Span).Value with { Id = ids[^1] }).ToBytes() };
            return Task.WhenAll(sites.Nodes[..3].Select(node => sites.Enclave(4, node).AskAsync(renewed, Cancellation)));
        }

        Assert.All(await RenewAsync(), opened => Assert.Null(opened.Refusal));
        sites.OptionsOf(2).Sites.Ceremonies = 32;
        var removed = sites[1].DoAsync(removal);
        while (await Task.WhenAny(removed, Task.Delay(TimeSpan.FromMilliseconds(100), TestClock.Current, Cancellation)) != removed)
            _ = await RenewAsync();

        await removed;
        Assert.Equal(3, (await sites[1].VersionAsync(key)).Holders.Count);

        // Left open, the plans would fill the room that site 4 has in the tests of the next ten seconds.
        foreach (var id in ids)
            Assert.Null((await AskAsync(2, new CloseCeremonyCall(id))).Refusal);
    }

    [Fact]
    public async Task Site_cannot_pad_an_opening_or_end_its_own_removal()
    {
        var (key, _) = await sites.MakeHeldAsync("padded");
        var opening = RefreshOf(await sites[1].VersionAsync(key));
        var padded = opening with { Document = new byte[Grains.SharedKeys.CeremonySettlement.LongestOpening] };
        Assert.Equal(RefusalCode.InputTooLarge, (await AskAsync(4, padded)).Code());
        Assert.Equal(RefusalCode.InputTooLarge, (await AskAsync(4, new SettleCeremonyCall(padded, []))).Code());

        var removal = CeremonyPlan.Parse(opening.Plan.Span).Value with { Kind = CeremonyKind.Reshare, Receivers = [0, 1, 2] };
        var ending = new SettleCeremonyCall(opening with { Plan = removal.ToBytes() }, []);
        Assert.Contains("leaves the calling site out", (await AskAsync(4, ending)).Refusal?.Detail, StringComparison.Ordinal);
    }

    [Fact, OnLoop]
    public async Task Refused_opening_of_the_same_id_takes_no_session_out_of_its_sites_count()
    {
        var plan = await PlanAsync((await sites.MakeHeldAsync("uncounted")).Key, coordinator: 4);
        var (arrived, released) = (new TaskCompletionSource(), new TaskCompletionSource());
        sites.OptionsOf(2).Sites.PreparedSessions = 1;
        sites.Incoming(2).ToEnclave.Holds = (_, kind) =>
            kind == EnclaveCallKind.OpenSession && arrived.TrySetResult() ? released.Task : Task.CompletedTask;
        var bad = AskAsync(4, new OpenSessionCall(plan with { ShareVersion = 99 }, default, []));
        await arrived.Task.WaitAsync(VaultSite.Patience, TestClock.Current, Cancellation);
        var good = AskAsync(4, new OpenSessionCall(plan, default, []));
        await Task.WhenAny(good, Task.Delay(TimeSpan.FromMilliseconds(300), TestClock.Current, Cancellation));
        released.SetResult();
        Assert.Equal((RefusalCode.SessionMismatch, null), ((await bad).Refusal?.Code, (await good).Refusal));

        Assert.Null((await AskAsync(4, new OpenSessionCall(plan with { Session = NewId(4) }, default, []))).Refusal);
        await VaultSite.UntilAsync("the first is closed", async () =>
            (await sites[2].AskAsync(Node, new OpenSessionCall(plan, default, []))).Refusal is not null
        );
    }

    [Fact, OnLoop]
    public async Task Each_site_has_turns_in_which_no_other_disturbs_its_settlement()
    {
        var plan = CeremonyPlan
            .Parse(RefreshOf(await sites[1].VersionAsync((await sites.MakeKeyAsync("turns", KeyKind.Ed25519)).Key)).Plan.Span)
            .Value;
        var (others, time) = (sites[2].Service<OtherSites>(), new ManualTime(DateTimeOffset.UnixEpoch));
        var (turns, winners) = (new SettlingTurns(others, time), new HashSet<string?>());
        OtherSite?[] callers = [null, .. others.All];
        for (var turn = 0; turn < 32; turn++, time.Advance(SettlingTurns.Turn))
        {
            foreach (var site in callers)
                _ = turns.Admits(site, plan);
            winners.Add(Assert.Single(callers, site => turns.Admits(site, plan))?.Name);
        }

        Assert.Equal(callers.Length, winners.Count);
    }

    [Fact, OnLoop]
    public async Task Site_may_carry_on_the_ceremony_of_another_but_not_interrupt_it()
    {
        var (key, _) = await sites.MakeKeyAsync("carried", KeyKind.Ed25519);
        var version = await sites[1].VersionAsync(key);
        var (opening, rival) = (RefreshOf(version), RefreshOf(version));
        var id = CeremonyPlan.Parse(opening.Plan.Span).Value.Id;
        var time = new ManualTime(TestClock.Now);
        var options = new GridGrainOptions { Sites = { Ceremonies = 1 } };
        var places = new SitePlaces(Node, sites[2].Grains.GetGrain<ICustomersGrain>(IGridGrain.Key));
        var enclave = new GuardedEnclave(
            sites.Enclave(2, Node),
            sites[2].Service<OtherSites>(),
            places,
            options,
            sites[2].Service<SiteInstruments>(),
            time
        );
        var gate = new SiteGate(enclave, 3, (_, key) => Task.FromResult<Refusal?>(SiteHoldings.Unknown(key)));
        async Task<Refusal?> PassAsync<T>(uint site, EnclaveCall<T> call)
            where T : notnull =>
            (
                await gate.PassAsync(
                    sites[2].Service<OtherSites>().Of(new ClusterId(site))!,
                    new EnclaveMessage((byte)call.Kind, BodyOf(call)),
                    Cancellation
                )
            ).Refusal;

        // Asking early, as a site may that has seen the request before its approvals, gains it nothing.
        Assert.Equal(RefusalCode.EnclaveBusy, (await PassAsync(3, new SettleCeremonyCall(opening, [])))?.Code);
        _ = await PassAsync(3, new SettleCeremonyCall(rival with { Approvals = [] }, []));
        time.Advance(options.Sites.WithdrawAfter);
        Assert.Equal(RefusalCode.EnclaveBusy, (await PassAsync(3, new SettleCeremonyCall(rival, [])))?.Code);

        Assert.Null(await PassAsync(1, opening));
        Assert.Contains("(Sites:Ceremonies)", (await PassAsync(1, rival))?.Detail, StringComparison.Ordinal);
        Assert.Equal(RefusalCode.SessionUnknown, (await PassAsync(3, new CeremonyStatusCall(id)))?.Code);
        Assert.Equal(RefusalCode.SessionUnknown, (await PassAsync(3, new CloseCeremonyCall(id)))?.Code);
        Assert.Null(await PassAsync(3, opening));
        Assert.Equal(RefusalCode.EnclaveBusy, (await PassAsync(3, new CloseCeremonyCall(id)))?.Code);
        Assert.Equal(RefusalCode.EnclaveBusy, (await PassAsync(3, rival))?.Code);
        Assert.Equal(RefusalCode.EnclaveBusy, (await PassAsync(3, new SettleCeremonyCall(opening, [])))?.Code);

        time.Advance(options.Sites.WithdrawAfter);
        Assert.Null(await PassAsync(3, new CeremonyStatusCall(id)));
        Assert.Null(await PassAsync(3, new CloseCeremonyCall(id)));
        Assert.Null(await PassAsync(3, new SettleCeremonyCall(opening, [])));
    }

    [Fact, OnLoop]
    public async Task Site_cannot_close_a_ceremony_that_the_serving_site_carries()
    {
        var (key, _) = await sites.MakeKeyAsync("own-ceremony", KeyKind.Ed25519);
        var opening = RefreshOf(await sites[1].VersionAsync(key));
        var close = new CloseCeremonyCall(CeremonyPlan.Parse(opening.Plan.Span).Value.Id);
        Assert.Null((await AskAsync(3, opening)).Refusal);
        Assert.Null((await AskAsync(2, opening)).Refusal);

        Assert.Equal(RefusalCode.EnclaveBusy, (await AskAsync(3, close)).Code());
        Assert.Equal(RefusalCode.SessionUnknown, (await AskAsync(4, close)).Code());
        Assert.Contains(
            "(Sites:WithdrawAfter)",
            (await AskAsync(3, new SettleCeremonyCall(opening, []))).Refusal?.Detail,
            StringComparison.Ordinal
        );

        var another = RefreshOf(await sites[1].VersionAsync((await sites.MakeKeyAsync("one-too-many", KeyKind.Ed25519)).Key));
        sites.OptionsOf(2).Sites.Ceremonies = 1;
        Assert.Null((await AskAsync(3, opening)).Refusal);
        Assert.Contains("(Sites:Ceremonies)", (await AskAsync(3, another)).Refusal?.Detail, StringComparison.Ordinal);
        Assert.Null((await AskAsync(2, close)).Refusal);
    }

    [Fact, OnLoop]
    public async Task Plan_that_a_site_makes_up_keeps_no_other_out()
    {
        var (key, _) = await sites.MakeKeyAsync("not-kept-out", KeyKind.Ed25519, 1, sites.Nodes[..3]);
        var opening = RefreshOf(await sites[1].VersionAsync(key));
        var plan = CeremonyPlan.Parse(opening.Plan.Span).Value;
        var madeUp = plan with { Id = NewId(4), Kind = CeremonyKind.Reshare, Members = [new KeyHolder(sites.Nodes[3], default)] };
        var (arrived, released) = (new TaskCompletionSource(), new TaskCompletionSource());
        sites.Incoming(2).ToEnclave.Holds = (_, kind) =>
            kind == EnclaveCallKind.OpenCeremony && arrived.TrySetResult() ? released.Task : Task.CompletedTask;
        var rival = AskAsync(4, opening with { Plan = madeUp.ToBytes() });
        await arrived.Task.WaitAsync(VaultSite.Patience, TestClock.Current, Cancellation);

        var opened = await AskAsync(3, opening);
        released.SetResult();

        Assert.Null(opened.Refusal);
        Assert.NotNull((await rival).Refusal);
        Assert.Null((await AskAsync(3, new CloseCeremonyCall(plan.Id))).Refusal);
    }

    [Fact, OnLoop]
    public async Task Site_cannot_keep_replacing_the_link_of_two_other_holders()
    {
        var (key, _) = await sites.MakeKeyAsync("relinked", KeyKind.Ecdsa);
        var plan = await PlanAsync(key, coordinator: 4) with { Protocol = LinkFlow.Instance.Protocol };
        async Task<string?> LinkAsync(int site)
        {
            var opening = new OpenSessionCall(plan with { Session = NewId(site) }, default, []);
            var refusal = (await AskAsync(site, opening)).Refusal;
            _ = await AskAsync(site, new CloseSessionCall(opening.Plan.Session));
            return refusal?.Detail;
        }

        for (var time = 0; time < 4; time++)
            Assert.Null(await LinkAsync(4));
        Assert.Contains("4 times in a minute", await LinkAsync(4), StringComparison.Ordinal);
        Assert.Null(await LinkAsync(3));
    }

    [Fact, OnLoop]
    public async Task Site_that_floods_is_refused_and_the_others_are_served()
    {
        var (limits, goOn) = (sites.OptionsOf(2).Sites, new TaskCompletionSource());
        var isHeld = false;
        sites.Incoming(2).ToEnclave.Holds = (_, kind) => kind == EnclaveCallKind.Attest && (isHeld = true) ? goOn.Task : Task.CompletedTask;
        var held = AskAsync(4, new AttestCall(new byte[32]));
        await VaultSite.UntilAsync("a call is under way", () => Task.FromResult(isHeld));
        limits.Calls = 1;
        Assert.Contains("(Sites:Calls)", (await AskAsync(4, new PingCall())).Refusal?.Detail, StringComparison.Ordinal);
        await UntilServedAsync(3);
        goOn.SetResult();
        await held;

        (limits.Calls, limits.CallsPerSecond) = (new SiteOptions().Calls, 1);
        await VaultSite.UntilAsync("its rate is limited", async () =>
            (await AskAsync(4, new PingCall())).Refusal?.Detail.Contains("(Sites:CallsPerSecond)", StringComparison.Ordinal) is true
        );
        await UntilServedAsync(3);

        Task UntilServedAsync(int site) =>
            VaultSite.UntilAsync($"site {site} is served", async () => (await AskAsync(site, new PingCall())).Refusal is null);
    }

    [Fact, OnLoop]
    public async Task Site_brings_no_key_to_a_cluster_that_has_reached_its_customers_limit()
    {
        NodeId[] others = [sites.Nodes[0], .. sites.Nodes[2..]];
        var (key, _) = await sites.MakeKeyAsync("elsewhere", KeyKind.Ed25519, 1, others);
        var (creation, policy) = await sites.GenerateAsync("no-room", KeyKind.Ed25519);
        var resharing = sites.Across(sites[1].ReshareShared(await sites[1].VersionAsync(key), sites.Nodes)) with
        {
            Devices = await sites.DevicesAsync(sites.Nodes),
        };
        var refused = new ConcurrentQueue<string>();
        sites.Incoming(2).Answer = async (_, honest) =>
        {
            var answer = await honest();
            if (answer.Refusal?.ToRefusal() is { Code: RefusalCode.KeyLimit } refusal)
                refused.Enqueue(refusal.Detail);
            return answer;
        };

        Assert.Null((await sites[2].Grid.AssignClusterAsync(Second, new ClusterAssignment("acme", 0), Cancellation)).Refusal);
        try
        {
            foreach (var (request, document) in new (Request, byte[]?)[] { (creation, policy.ToUtf8()), (resharing, null) })
            {
                refused.Clear();
                _ = await sites[1].ExecuteAsync(request, document);
                await VaultSite.UntilAsync($"{request.Action} is refused there", () => Task.FromResult(!refused.IsEmpty));
                Assert.Equal(["cluster 2 takes no more keys"], refused.Distinct());
            }
        }
        finally
        {
            _ = await sites[2].Grid.AssignClusterAsync(Second, new ClusterAssignment(null, null), Cancellation);
        }
    }

    [Fact, OnLoop]
    public async Task Site_is_held_to_its_rate_and_its_calls_under_way()
    {
        var (time, answer) = (new ManualTime(TestClock.Now), new TaskCompletionSource<Outcome<Done>>());
        var limits = new SiteOptions { Calls = 1, CallsPerSecond = 2 };
        var allowance = new SiteAllowance(sites[2].Service<OtherSites>().All[0], limits, sites[2].Service<SiteInstruments>(), time);
        async Task<string?> CallAsync() => (await allowance.RunAsync(() => answer.Task)).Refusal?.Detail;

        var first = CallAsync();
        var second = CallAsync();
        answer.SetResult(default(Done));
        Assert.Null(await first);
        Assert.Contains("(Sites:Calls)", await second, StringComparison.Ordinal);
        Assert.Null(await CallAsync());
        Assert.Contains("(Sites:CallsPerSecond)", await CallAsync(), StringComparison.Ordinal);
        time.Advance(TimeSpan.FromSeconds(1));
        Assert.Null(await CallAsync());
    }

    private static Hash256 NewId(int site) =>
        SiteSessionId.Of(new ClusterId((uint)site), new Hash256(RandomNumberGenerator.GetBytes(Hash256.Length)));

    private static byte[] BodyOf<T>(EnclaveCall<T> call)
        where T : notnull
    {
        var writer = new WireWriter();
        call.Write(writer);
        return writer.ToArray();
    }

    private async Task AssertOpenToAllRelaysAsync() => Assert.Null((await sites[2].As("relay/unnamed").GetGridAsync(Cancellation)).Refusal);

    private IVaultGrid RelayOf(int site) => sites[site].Service<IRemoteGrids>().Of(Second)!;

    private Task<Outcome<T>> AskAsync<T>(int site, EnclaveCall<T> call)
        where T : notnull => sites.Enclave(site, Node).AskAsync(call, Cancellation);

    private async Task<RefusalCode?> CodeAsync<T>(IVaultGrid caller, EnclaveCall<T> call)
        where T : notnull =>
        (await caller.Doors.CallAsync(Node, new SessionCall((byte)call.Kind, BodyOf(call)), Cancellation)).Refusal?.Code;

    private async Task<SessionPlan> PlanAsync(Hash256 key, int coordinator)
    {
        var keys = await Task.WhenAll(sites.Nodes[..2].Select(node => sites.Enclave(1, node).AskAsync(new SessionKeyCall(), Cancellation)));
        return new SessionPlan(
            "frost",
            1,
            NewId(coordinator),
            key,
            1,
            SessionPurpose.Presign,
            default,
            [.. keys.Select(said => said.Value)]
        );
    }

    private OpenCeremonyCall RefreshOf(KeyVersion version)
    {
        var approved = sites.Offices.Approved(
            sites.Across(sites[1].RefreshShared(version), [.. version.Holders.Select(holder => holder.Node)])
        );
        var request = RequestDocument.Parse(approved.Request.Span).Value.Hash;
        byte[] all = [.. version.Holders.Select((_, place) => (byte)place)];
        var plan = new CeremonyPlan(
            request,
            CeremonyKind.Refresh,
            version.Key,
            version.Hash(),
            request,
            version.Holders,
            all,
            all,
            version.Faulty
        );
        return new OpenCeremonyCall(plan.ToBytes(), [], approved.Request, approved.Approvals, default);
    }
}
