using System.Reflection;
using VaultGrid.Client.Grains;
using VaultGrid.Client.Operations;

namespace VaultGrid.Grains.Tests;

/// <summary>What callers of two customers get of one grid.</summary>
[OnLoop]
public sealed class GuardedGridTests(GuardedGridTests.Customers customers) : IClassFixture<GuardedGridTests.Customers>
{
    private const string Denied = "the grid's rights don't grant";

    private static readonly ClusterId Acme = new(1),
        Nova = new(2);
    private static readonly string[] Public =
    [
        nameof(IVaultGrid.GetGridAsync),
        nameof(IVaultGrid.GetRightsAsync),
        nameof(IVaultGrid.GetAuthoritiesAsync),
        nameof(IVaultGrid.ListRevokedAdminsAsync),
    ];

    private static CancellationToken Cancellation => VaultSite.Cancellation;

    private VaultSite Site => customers.Site;

    [Theory]
    [InlineData("client/stranger", "")]
    [InlineData("client/nova", "GetChecks ListRequests FindFreezableKeys ListKeySafety ListKeyLimits ListExpiries List")]
    [InlineData(
        "client/see",
        "GetCluster GetChecks GetNode GetRequest ListRequests ListKeys GetKey GetAccount AttestNode GetClusterRecords GetNodeState GetBackups FreezeKey GetFreezes FindFreezableKeys ListKeySafety ListKeyLimits ListExpiries List Get GetEvidence GetCeremony GetSessionKey"
    )]
    [InlineData("client/file", "GetWrapKey Submit Approve Reject Withdraw AddComparison")]
    [InlineData("client/execute", "Execute BackupKey Sign Evaluate")]
    [InlineData("relay/far", "Execute BackupKey ReportCertificates Sign Evaluate Call Perform")]
    [InlineData("client/audit", "StartKeyAudit GetKeyAudit AuditSign GetAuditLog ListAudit ProveAudit GetAuditHead")]
    [InlineData("client/operate", "ProvisionNode CertifyNode Synchronise VerifyBackup Backup Refresh Repair")]
    [InlineData("client/archive", "GetTrust VerifyTrust GetChain StoreDomain GetDomain GetSessionKey RetireDomain CallDomain VerifyDomain")]
    [InlineData("client/reader", "GetTrust VerifyTrust GetChain GetDomain ListDomains VerifyDomain")]
    [InlineData(
        "operator/7",
        "FileTrust GetTrust ListTrusts SignTrust ApproveTrust SealTrust VerifyTrust GetChain NewHsmKey ListHsmKeys RetireHsm StartRewrap GetRewrap ListOperators RegisterOperator StoreDomain GetDomain ListDomains VerifyDomain"
    )]
    public async Task Of_all_calls_about_one_customers_things_a_right_opens_its_own(string caller, string open)
    {
        // Sessions and the wallet are tried where there are some.
        var calls = CallsOf(Site.As(caller))
            .Where(call => call.Method.DeclaringType != typeof(IWallet) && call.Method.Name != nameof(IVaultGrid.GetSessionAsync))
            .Where(call => !Public.Contains(call.Method.Name));
        var passed = new List<string>();
        foreach (var (method, target) in calls)
        {
            if ((await RefusalAsync(method, target))?.Detail.StartsWith(Denied, StringComparison.Ordinal) is not true)
                passed.Add(method.Name[..^"Async".Length]);
        }

        Assert.Equal(open, string.Join(' ', passed));
    }

    [Fact]
    public async Task Administrators_certificate_opens_only_their_own_requests_and_keys()
    {
        async Task<string> OpenAsync(string admin, params RefusalCode[] closed)
        {
            var passed = new List<string>();
            foreach (var (method, target) in CallsOf(Site.As(admin)).Where(call => !Public.Contains(call.Method.Name)))
            {
                if (await RefusalAsync(method, target) is not { } refusal || !closed.Contains(refusal.Code))
                    passed.Add(method.Name[..^"Async".Length]);
            }

            return string.Join(' ', passed);
        }

        Assert.Equal(
            "Approve Reject Withdraw GetRequest ListRequests ListKeys GetKey AttestNode GetClusterRecords GetNodeState VerifyBackup FreezeKey GetFreezes FindFreezableKeys ListKeyLimits List Get GetEvidence GetSessionKey ListChains ListAccounts FindPayment ListScreenings AddVerdict",
            await OpenAsync("admin/1", RefusalCode.CallerRefused)
        );
        Assert.Equal(
            "FindFreezableKeys ListAccounts FindPayment",
            await OpenAsync("admin/9", RefusalCode.CallerRefused, RefusalCode.RequestUnknown)
        );
        var read = await Site.As("admin/1")
            .GetRequestAsync(RequestDocument.Parse(customers.Filed.Submission.Request.Span).Value.Request.Id, Cancellation);
        Assert.Equal(Site.Policy.ToUtf8(), Assert.Single(read.Value.InForce!).ToArray());

        var waiting = new RequestQuery { Awaits = "vaultgrid://admin/1" };
        Assert.NotEmpty((await Site.As("admin/1").ListRequestsAsync(waiting, Cancellation)).Value.Items);
        Assert.Equal(RefusalCode.CallerRefused, (await Site.As("admin/2").ListRequestsAsync(waiting, Cancellation)).Code());
        Assert.Empty((await Site.As("admin/9").ListRequestsAsync(new() { Awaits = "vaultgrid://admin/9" }, Cancellation)).Value.Items);
        Assert.DoesNotContain((await Site.As("client/nova").ListRequestsAsync(waiting, Cancellation)).Value.Items, one =>
            one.Cluster == Acme
        );
    }

    [Fact]
    public async Task Administrator_files_nothing_but_the_next_policy_of_their_own_key()
    {
        var policy = Site.Admins.KeyPolicy("zeta");
        var key = (await Site.Grid.GetKeyAsync(Acme, policy.KeyId, Cancellation)).Value.Key;
        var next = policy with { Number = policy.Number + 1, Predecessor = policy.Hash() };
        var change = Site.Approved(Site.Admins.ChangePolicy(key, policy, next), next.ToUtf8()).Submission;
        var admin = Site.As("admin/1");

        foreach (var other in new Request[] { Site.Admins.Sign(key, policy), Site.Admins.DeleteKey(key, policy) })
            Assert.Equal(RefusalCode.CallerRefused, (await admin.SubmitAsync(Site.Approved(other).Submission, Cancellation)).Code());
        Assert.Equal(RefusalCode.CallerRefused, (await Site.As("admin/9").SubmitAsync(change, Cancellation)).Code());
        Assert.Empty((await Site.As("admin/9").GetGridAsync(Cancellation)).Value.Clusters);
        Assert.Null((await admin.SubmitAsync(change, Cancellation)).Refusal);

        // A relay that forwards the call limits them, and this one may neither see nor file.
        var forwarded = new RightsGate(Site.Grains, TestClock.Current).For(
            new WebhookOwner("vaultgrid://admin/1", "vaultgrid://relay/far", 1)
        );
        Assert.Equal(RefusalCode.CallerRefused, (await forwarded.SubmitAsync(change, Cancellation)).Code());
        Assert.Equal(RefusalCode.CallerRefused, (await forwarded.GetKeyAsync(Acme, policy.KeyId, Cancellation)).Code());
    }

    [Fact]
    public async Task Refused_rejections_push_no_change_out_of_its_keys_queue()
    {
        var policy = Site.Admins.KeyPolicy("zeta");
        var key = (await Site.Grid.GetKeyAsync(Acme, policy.KeyId, Cancellation)).Value.Key;
        var next = policy with { Number = policy.Number + 1, Predecessor = policy.Hash() };
        var change = Site.Admins.ChangePolicy(key, policy, next);
        var unfiled = Site.Approved(change, next.ToUtf8()).Submission;
        var unsigned = new RequestRejection(new byte[] { 1 }, new byte[] { 1 }, "no", unfiled.Request, unfiled.Document);

        Assert.NotNull((await Site.As("admin/9").RejectAsync(change.Id, unsigned, Cancellation)).Refusal);

        var queue = await Site.Grains.GetGrain<IKeyChangesGrain>($"{key}").ListAsync(Cancellation);
        Assert.DoesNotContain(queue.Changes, listed => listed.Request == change.Id);
    }

    [Fact]
    public async Task Each_operation_needs_its_frozen_right_and_scope()
    {
        // The refusal of a caller without rights names both.
        var calls = CallsOf(Site.As("client/stranger"))
            .Concat(CallsOf(Site.As("relay/stranger")).Where(call => call.Method.DeclaringType == typeof(IClusterDoors)));
        var lines = new List<string>();
        foreach (var (method, target) in calls)
        {
            var answer = await RefusalAsync(method, target) switch
            {
                null => "answered",
                { Code: RefusalCode.CallerRefused } denied => denied.Detail.Replace(Denied, "needs", StringComparison.Ordinal),
                var other => other.Code.Name(),
            };
            lines.Add($"{method.DeclaringType!.Name}.{method.Name}: {answer}");
        }

        await FrozenText.AssertAsync("tests/VaultGrid.Grains.Tests/Rights/frozen/rights.txt", lines);
    }

    [Theory, InlineData(null, false), InlineData(false, true), InlineData(true, true)]
    public async Task Only_who_may_pay_switches_the_chain_rule(bool? usedElsewhere, bool isDenied)
    {
        var opening = new AccountOpening
        {
            Name = "hot",
            Chain = "local",
            Cluster = Acme,
            KeyId = VaultSite.Treasury,
            UsedElsewhere = usedElsewhere,
        };
        var opened = await Site.As("client/file").Wallet.OpenAccountAsync(opening, Cancellation);
        Assert.Equal(isDenied, opened.Refusal?.Code == RefusalCode.CallerRefused);
    }

    [Fact]
    public async Task Operation_without_its_rule_is_refused_even_with_all_rights()
    {
        var anyCaller = new Requirement.AnyCaller();
        Assert.Null(await SendAsync(anyCaller));
        Assert.Equal(RefusalCode.CallerRefused, await SendAsync(Requirement.SeeOnAnswer));
        Assert.Equal(RefusalCode.CallerRefused, await SendAsync(anyCaller.AndRule().And(anyCaller)));

        async Task<RefusalCode?> SendAsync(Requirement needs)
        {
            var operation = new Operation<Done, GridStatus>(new OperationGroup("new"))
            {
                Summary = "An operation for which nobody wrote a rule.",
                Route = Route.Get("/new"),
                Needs = _ => needs,
                Call = (grid, _, cancel) => grid.GetGridAsync(cancel),
            };
            var guard = ((VaultGridClient)Site.As("client/ops")).Transport;
            return (await guard.SendAsync(operation, default, Cancellation)).Refusal?.Code;
        }
    }

    [Fact]
    public async Task Statement_about_a_key_is_for_those_who_see_the_key()
    {
        var payouts = Site.As("client/payouts");
        async Task<RefusalCode?> AskAsync(string name)
        {
            var key = (await Site.Grid.GetKeyAsync(Acme, KeyId.Parse(name), Cancellation)).Value.Key;
            var query = new StateQuery(new byte[AuditHead.ShortestNonce]) { Key = key };
            return (await payouts.GetNodeStateAsync(new NodeId(Acme, 1), query, Cancellation)).Refusal?.Code;
        }

        Assert.Null(await AskAsync("treasury"));
        Assert.Equal(RefusalCode.CallerRefused, await AskAsync("zeta"));
    }

    [Fact]
    public async Task A_desk_sees_and_uses_its_customers_clusters_alone()
    {
        var nova = Site.As("client/nova");
        Assert.Equal([Nova], (await nova.GetGridAsync(Cancellation)).Value.Clusters.Select(line => line.Cluster));
        Assert.Null((await nova.GetRightsAsync(Cancellation)).Value.Document);
        Assert.Empty((await nova.SharedKeys.ListAsync(new SharedKeyQuery(), Cancellation)).Value.Items);
        var own = Site.Admins.KeyPolicy();
        var made = (await Site.ExecuteAsAsync("client/nova", Site.Admins.CreateKey(own, cluster: 2), own.ToUtf8())).EnsureDone();
        var judged = (await nova.ListKeySafetyAsync(new KeySafetyQuery(), Cancellation)).Value.Items;
        var told = (await nova.Events.ListAsync(new EventQuery { Types = ["key"] }, Cancellation)).Value.Items;
        foreach (var keys in new[] { judged.ToList(), [.. told.Select(news => news.Data.Key!)] })
        {
            Assert.NotEmpty(keys);
            Assert.All(keys, key => Assert.Contains(Nova, key.Clusters));
        }

        var history = (await nova.ListRequestsAsync(new RequestQuery(), Cancellation)).Value.Items;
        Assert.Contains(history, request => request.RequestId == made.RequestId);
        Assert.All(history, request => Assert.Contains(Nova, request.Clusters ?? [request.Cluster]));
        Assert.Equal(
            RefusalCode.CallerRefused,
            (await nova.ListRequestsAsync(new RequestQuery { Customer = "acme" }, Cancellation)).Code()
        );

        // Naming one's own cluster makes no other's key one's own, and one's own key gives no work to another's cluster.
        Request[] foreign =
        [
            Site.SignRequest() with
            {
                Clusters = ClusterSet.Of(1, 2),
            },
            Site.SignShared(customers.Shared.Key!.Value, customers.SharedPolicy) with
            {
                Cluster = Nova,
            },
            Site.Admins.Sign(made.Key!.Value, own) with
            {
                Clusters = ClusterSet.Of(1, 2),
            },
        ];
        foreach (var request in foreign)
            Assert.Equal(RefusalCode.CallerRefused, (await Site.ExecuteAsAsync("client/nova", request)).Code());
    }

    [Fact]
    public async Task The_desk_of_the_approving_cluster_neither_reads_nor_files_everybodys_rights()
    {
        var change = (await Site.Grid.ListRequestsAsync(new RequestQuery(), Cancellation)).Value.Items.Single(request =>
            request.Action == "change-rights"
        );
        Assert.Equal(RefusalCode.CallerRefused, (await Site.As("client/see").GetRequestAsync(change.RequestId, Cancellation)).Code());
        var (request, document) = await Site.NextRightsAsync();
        Assert.Equal(
            RefusalCode.CallerRefused,
            (await Site.As("client/file").SubmitAsync(Site.Approved(request, document).Submission, Cancellation)).Code()
        );
        Assert.Equal(
            RefusalCode.CallerRefused,
            (await Site.As("client/file").ExecuteApprovedAsync(Site.Approved(request, document).Submission, [], Cancellation)).Code()
        );
        Assert.Equal(RefusalCode.CallerRefused, (await Site.ExecuteAsAsync("client/nova", request, document)).Code());
    }

    [Fact]
    public async Task Whoever_had_a_key_deleted_can_ask_again()
    {
        var delete = Site.Admins.DeleteKey(
            (await Site.Grid.GetKeyAsync(Acme, KeyId.Parse("alpha"), Cancellation)).Value.Key,
            Site.Admins.KeyPolicy("alpha")
        );
        (await Site.ExecuteAsAsync("client/alpha", delete)).EnsureDone();
        (await Site.ExecuteAsAsync("client/alpha", delete)).EnsureDone();
        Assert.Equal(RefusalCode.CallerRefused, (await Site.ExecuteAsAsync("client/payouts", delete)).Code());
    }

    [Fact]
    public async Task Rights_on_one_key_tell_nothing_of_its_neighbours_not_even_in_a_mark()
    {
        var payouts = Site.As("client/payouts");
        var keys = (await payouts.ListKeysAsync(Acme, new PageQuery { Limit = 1 }, Cancellation)).Value;
        Assert.Equal(("treasury", "treasury"), (keys.Items.Single().KeyId.ToString(), keys.Next));
        var cluster = (await payouts.GetClusterAsync(Acme, Cancellation)).Value;
        Assert.Equal(1, cluster.Keys);
        Assert.All(cluster.Nodes, node => Assert.Equal(Site.Key, node.Keys.Single().Key));

        var signed = new List<RequestId>();
        for (var n = 0; n < 5; n++)
        {
            signed.Insert(
                0,
                (await Site.ExecuteAsAsync(n % 2 == 0 ? "client/payouts" : "client/ops", Site.SignRequest(n))).EnsureDone().RequestId
            );
            var other = Site.SignShared(customers.Shared.Key!.Value, customers.SharedPolicy);
            Assert.Equal(RefusalCode.CallerRefused, (await Site.ExecuteAsAsync("client/payouts", other)).Code());
            await Site.DoAsync(other);
        }

        var first = (await payouts.ListRequestsAsync(new RequestQuery { Limit = 3 }, Cancellation)).Value;
        var second = (await payouts.ListRequestsAsync(new RequestQuery { Limit = 2, After = first.Next }, Cancellation)).Value;
        Assert.Equal(signed, first.Items.Concat(second.Items).Select(request => request.RequestId));
    }

    [Fact]
    public async Task A_key_of_several_clusters_is_used_by_a_right_in_one_of_them()
    {
        var signed = (await Site.ExecuteAsAsync("client/joint", Site.SignTogether(await Site.DealAsync(2, "joint")))).EnsureDone();
        Assert.Null((await Site.As("client/joint").GetSessionAsync(signed.Session!.Value, Cancellation)).Refusal);
        Assert.Equal(
            RefusalCode.CallerRefused,
            (await Site.As("client/payouts").GetSessionAsync(signed.Session.Value, Cancellation)).Code()
        );
    }

    private static IEnumerable<(MethodInfo Method, object Target)> CallsOf(IVaultGrid grid)
    {
        (Type Interface, object Target)[] parts =
        [
            (typeof(IVaultGrid), grid),
            (typeof(ISharedKeyGrid), grid.SharedKeys),
            (typeof(IClusterDoors), grid.Doors),
            (typeof(ITrustGrid), grid.Trusts),
            (typeof(IWallet), grid.Wallet),
        ];
        return parts.SelectMany(
            part => part.Interface.GetMethods().Where(method => !method.IsSpecialName),
            (part, method) => (method, part.Target)
        );
    }

    private async Task<Refusal?> RefusalAsync(MethodInfo method, object target) =>
        (await (dynamic)method.Invoke(target, [.. method.GetParameters().Select(Argument)])!).Refusal;

    private object? Argument(ParameterInfo parameter)
    {
        var (submission, approvals) = customers.Filed;
        object[] real =
        [
            Acme,
            new NodeId(Acme, 1),
            VaultSite.Treasury,
            DerivationPath.Master,
            new StateQuery(new byte[AuditHead.ShortestNonce]),
            Cancellation,
            submission,
            new ApprovedSubmission(submission.Request, approvals),
            new RequestRejection(default, default, "no"),
            RequestDocument.Parse(submission.Request.Span).Value.Request.Id,
            (parameter.Name == "ceremony" ? customers.Shared.Ceremony : customers.Shared.Key)!.Value,
        ];
        return real.FirstOrDefault(parameter.ParameterType.IsInstanceOfType)
            ?? (
                parameter.ParameterType.IsAssignableTo(typeof(PageQuery))
                    ? Activator.CreateInstance(parameter.ParameterType)
                    : typeof(Filled).GetMethod(nameof(Filled.Of))!.MakeGenericMethod(parameter.ParameterType).Invoke(null, [])
            );
    }

    /// <summary>Acme's cluster with three keys of its own, a shared one and a request; Nova's beside it.</summary>
    public sealed class Customers : IAsyncLifetime
    {
        internal VaultSite Site { get; private set; } = null!;

        internal RequestStatus Shared { get; private set; } = null!;

        internal KeyPolicy SharedPolicy { get; private set; } = null!;

        internal (RequestSubmission Submission, IReadOnlyList<RequestApproval> Approvals) Filed { get; private set; }

        public async ValueTask InitializeAsync()
        {
            Site = await VaultSite.StartClustersAsync(2, 3);
            await Site.MakeKeyAsync();
            foreach (var policy in (KeyPolicy[])[Site.Admins.KeyPolicy("alpha"), Site.Admins.KeyPolicy("zeta")])
                await Site.DoAsync(Site.Admins.CreateKey(policy), policy.ToUtf8());
            (var generate, SharedPolicy) = Site.GenerateShared(
                "shared",
                KeyKind.Ed25519,
                [.. Site.Enclaves.Take(3).Select(enclave => enclave.Node)]
            );
            Shared = await Site.DoAsync(generate, SharedPolicy.ToUtf8());
            Filed = Site.Approved(Site.SignRequest());
            Assert.Null((await Site.Grid.SubmitAsync(Filed.Submission, Cancellation)).Refusal);
            await Site.ChangeRightsAsync([
                "assign cluster 1 to acme",
                "assign cluster 2 to nova",
                "grant desk to client/nova on customer nova",
                "grant requester to client/payouts on key 1/treasury",
                "grant requester to client/joint on key 2/joint",
                "grant execute to client/archive on domains",
                "grant see to client/reader on domains",
                "grant operator to operator/* on trusts",
                "grant execute to relay/far on cluster 1",
                "grant requester to client/alpha on key 1/alpha",
                .. "see file execute audit operate".Split(' ').Select(right => $"grant {right} to client/{right} on customer acme"),
            ]);
        }

        public ValueTask DisposeAsync() => Site.DisposeAsync();
    }
}
