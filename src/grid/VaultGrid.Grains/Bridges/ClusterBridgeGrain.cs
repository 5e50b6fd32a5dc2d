using Orleans.Concurrency;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Approvals;
using VaultGrid.Grains.Audit;
using VaultGrid.Grains.Clusters;
using VaultGrid.Grains.Clusters.Synchronisation;
using VaultGrid.Grains.Enclaves;
using VaultGrid.Grains.Keys;
using VaultGrid.Grains.SharedKeys;
using VaultGrid.Grains.Signing;
using VaultGrid.Grains.Sites;

namespace VaultGrid.Grains.Bridges;

/// <summary>Lets calls into a cluster that exists, as many as it can take. On every silo as often as needed.</summary>
[StatelessWorker, Reentrant]
internal sealed class ClusterBridgeGrain(
    BridgeAdmission admission,
    RequestDesk requests,
    NodeRoute routing,
    SharedKeyDesk shared,
    IAuditStore audit,
    TimeProvider time
) : Grain, IClusterBridgeGrain
{
    // Whoever asks for clusters that don't exist shares one door: each door is counted by its name, and there are as many names as anybody
    // can think of.
    private const string Nowhere = "unknown";

    private static readonly TimeSpan KnownFor = TimeSpan.FromSeconds(2);

    private ClusterId _cluster;
    private GridNodes? _nodes;
    private DateTimeOffset _nodesAt;

    private bool IsKnown => _nodes is not null && !_nodes.Of(_cluster).IsEmpty;

    private bool IsAtOtherSite => shared.Sites.Of(_cluster) is not null;

    private Refusal NoCluster =>
        IsAtOtherSite
            ? OtherSites.Elsewhere(RefusalCode.ClusterUnknown, _cluster)
            : new(RefusalCode.ClusterUnknown, $"the grid has no cluster {_cluster}");

    private IClusterGrain Cluster => GrainFactory.GetGrain<IClusterGrain>(_cluster.ToString());

    private ISynchronisationGrain Synchronisation => GrainFactory.GetGrain<ISynchronisationGrain>(_cluster.ToString());

    private ICustomersGrain Customers => GrainFactory.GetGrain<ICustomersGrain>(IGridGrain.Key);

    private IKeyAuditGrain KeyAudit => GrainFactory.GetGrain<IKeyAuditGrain>(_cluster.ToString());

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        _cluster = ClusterId.Parse(this.GetPrimaryKeyString());
        return Task.CompletedTask;
    }

    public Task<Answer<ClusterReport>> GetClusterAsync(CancellationToken cancellationToken) =>
        EnterAsync<ClusterReport>(
            async () =>
            {
                var assigned = await Customers.FindAsync(_cluster, cancellationToken);
                return await Cluster.GetAsync(cancellationToken) with { Customer = assigned.Customer, MaxKeys = assigned.MaxKeys };
            },
            cancellationToken
        );

    public Task<Answer<NodeReport>> GetNodeAsync(NodeId node, CancellationToken cancellationToken) =>
        EnterAsync<NodeReport>(node, async grain => await grain.GetAsync(cancellationToken), cancellationToken);

    public Task<Answer<ProvisionedNode>> ProvisionAsync(NodeId node, ProvisionNode command, CancellationToken cancellationToken) =>
        EnterAsync(
            node,
            async grain =>
            {
                var answer = await grain.ProvisionAsync(command, cancellationToken);
                if (answer.Refusal is not null)
                    return answer;
                foreach (var policy in command.Admins)
                    await Cluster.LearnAdminsAsync(new PolicyNews(policy), cancellationToken);
                return answer;
            },
            cancellationToken
        );

    public Task<Answer<NodeReport>> CertifyAsync(NodeId node, CertifyNode command, CancellationToken cancellationToken) =>
        EnterAsync(
            node,
            async grain =>
            {
                var answer = await grain.CertifyAsync(command, cancellationToken);
                if (answer.Refusal is not null)
                    return answer;
                await Synchronisation.WatchAsync(cancellationToken);
                await KeyAudit.WatchAsync(cancellationToken);
                return answer;
            },
            cancellationToken
        );

    public Task<Answer<NodeStatement>> GetWrapKeyAsync(NodeId node, KeyId key, CancellationToken cancellationToken) =>
        EnterAsync(node, grain => grain.GetWrapKeyAsync(key, cancellationToken), cancellationToken);

    public Task<Answer<RequestReport>> SubmitAsync(RequestId request, SubmitRequest command, CancellationToken cancellationToken) =>
        EnterAsync(() => requests.SubmitAsync(request, command, cancellationToken), cancellationToken);

    public Task<Answer<RequestReport>> ExecuteApprovedAsync(
        RequestId request,
        ExecuteRequest command,
        CancellationToken cancellationToken
    ) => EnterAsync(() => requests.ExecuteApprovedAsync(request, command, cancellationToken), cancellationToken);

    public Task<Answer<KeyPage>> ListKeysAsync(string? after, int limit, CancellationToken cancellationToken) =>
        EnterAsync<KeyPage>(
            async () =>
            {
                var keys = ImmutableArray.CreateBuilder<KeyReport>();
                for (var from = after; ; )
                {
                    // A key that no node tells of now, and none ever did, hides no other.
                    var names = await Cluster.ListKeysAsync(from, limit - keys.Count, cancellationToken);
                    var answers = await Task.WhenAll(names.Keys.Select(key => KeyGrain(key.KeyId).GetAsync(cancellationToken)));
                    keys.AddRange(answers.Select(answer => answer.Value).OfType<KeyReport>());
                    if (!names.More || keys.Count >= limit)
                        return new KeyPage(keys.ToImmutable(), names.More);
                    from = names.Keys[^1].KeyId.ToString();
                }
            },
            cancellationToken
        );

    public Task<Answer<KeyReport>> GetKeyAsync(KeyId key, CancellationToken cancellationToken) =>
        EnterAsync(() => KeyGrain(key).GetAsync(cancellationToken), cancellationToken);

    public Task<Answer<AccountReport>> GetAccountAsync(KeyId key, string path, CancellationToken cancellationToken) =>
        EnterAsync(() => KeyGrain(key).GetAccountAsync(path, cancellationToken), cancellationToken);

    public Task<Answer<SignatureReport>> AuditSignAsync(KeyId key, AuditSign command, CancellationToken cancellationToken) =>
        EnterAsync(() => KeyGrain(key).AuditSignAsync(command, cancellationToken), cancellationToken);

    public Task<Answer<NodeStatement>> BackupKeyAsync(KeyId key, PerformApproved command, CancellationToken cancellationToken) =>
        EnterAsync(() => KeyGrain(key).BackupAsync(command, cancellationToken), cancellationToken);

    public Task<Answer<NodeStatement>> VerifyBackupAsync(NodeId node, GivenDocument document, CancellationToken cancellationToken) =>
        EnterAsync<NodeStatement>(
            node,
            _ => BackupCalls.VerifyAsync(GrainFactory, node, document.Document, cancellationToken),
            cancellationToken
        );

    public Task<Answer<BackupHistoryReport>> GetBackupsAsync(KeyId key, CancellationToken cancellationToken) =>
        EnterAsync<BackupHistoryReport>(
            async () =>
            {
                if (!(await Cluster.GetKeyAsync(key, cancellationToken)).ToOutcome().Is(out var found, out var refusal))
                    return refusal;
                return await GrainFactory.BackupHistory(found.Key).GetAsync(cancellationToken);
            },
            cancellationToken
        );

    public Task<Answer<SynchronisationReport>> SynchroniseAsync(CancellationToken cancellationToken) =>
        EnterAsync<SynchronisationReport>(
            async () => SyncVerdict.Of(await Synchronisation.SynchroniseAsync(cancellationToken)),
            cancellationToken
        );

    public Task<Answer<KeyReport>> FindKeyAsync(Hash256 key, CancellationToken cancellationToken) =>
        EnterAsync(
            async () =>
            {
                var found = await Cluster.FindKeyAsync(key, cancellationToken);
                return found.ToOutcome().Is(out var named, out var refusal)
                    ? await KeyGrain(named.KeyId).GetAsync(cancellationToken)
                    : refusal;
            },
            cancellationToken
        );

    public Task<Answer<KeyHolders>> GetHoldersAsync(Hash256 key, bool fresh, CancellationToken cancellationToken) =>
        EnterAsync<KeyHolders>(
            async () =>
            {
                var nodes = fresh
                    ? (await Cluster.GetAsync(cancellationToken)).Nodes
                    : (await Cluster.GetNodesAsync(cancellationToken)).Nodes;
                return new KeyHolders(NodeRoute.InSession(key, nodes));
            },
            cancellationToken
        );

    public Task<Answer<EnclaveReply>> CallInSessionAsync(NodeId node, EnclaveMessage message, CancellationToken cancellationToken) =>
        EnterAsync<EnclaveReply>(
            async () =>
            {
                var kind = (EnclaveCallKind)message.Kind;
                if (node.Cluster != _cluster || !(IsOfSessions(kind) || kind == EnclaveCallKind.Reject))
                    return new Refusal(
                        RefusalCode.CallerRefused,
                        $"this route carries calls of sessions and rejections to nodes of cluster {_cluster}, nothing else"
                    );
                return (await new SessionPort(GrainFactory, node).CallAsync(kind, message.Body, cancellationToken)).Then<EnclaveReply>(
                    body => new EnclaveReply(body)
                );
            },
            cancellationToken
        );

    public Task<Answer<PerformedApproved>> PerformAsync(PerformApproved command, CancellationToken cancellationToken) =>
        EnterAsync<PerformedApproved>(
            async () => await new ApprovedPerformance(GrainFactory, routing, _cluster).PerformAsync(command, cancellationToken),
            cancellationToken
        );

    public Task<Answer<AuditLogReport>> GetAuditLogAsync(CancellationToken cancellationToken) =>
        EnterAsync<AuditLogReport>(
            async () => await GrainFactory.GetGrain<IAuditLogGrain>(_cluster.ToString()).PullAsync(cancellationToken),
            cancellationToken
        );

    public Task<Answer<AuditEntriesReport>> ListAuditAsync(ulong from, int limit, CancellationToken cancellationToken) =>
        EnterAsync<AuditEntriesReport>(
            async () => await AuditPages.ReadAsync(audit, _cluster, from, limit, cancellationToken),
            cancellationToken
        );

    public Task<Answer<AuditProofReport>> ProveAuditAsync(AuditProofQuery query, CancellationToken cancellationToken) =>
        EnterAsync<AuditProofReport>(
            async () => await new AuditTree(audit, _cluster).ProveAsync(query, cancellationToken),
            cancellationToken
        );

    public Task<Answer<NodeStatement>> GetAuditHeadAsync(NodeId node, VerifierNonce nonce, CancellationToken cancellationToken) =>
        EnterAsync<NodeStatement>(node, _ => SaidAsync(node, new AuditHeadCall(nonce.Nonce), cancellationToken), cancellationToken);

    public Task<Answer<NodeStatement>> AttestAsync(NodeId node, VerifierNonce nonce, CancellationToken cancellationToken) =>
        AskAtAnySiteAsync(node, new AttestCall(nonce.Nonce), cancellationToken);

    public async Task<Answer<NodeStatement>> GetStateAsync(NodeId node, AskState question, CancellationToken cancellationToken)
    {
        DerivationPath? path = null;
        if (question.Path is not null && !DerivationPath.Parse(question.Path).Is(out path, out var refusal))
            return refusal;
        var call = new StateCall(
            new StateQuery(question.Nonce)
            {
                Key = question.Key,
                Path = path,
                Freezes = question.Freezes,
            }
        );
        return await AskAtAnySiteAsync(node, call, cancellationToken);
    }

    public Task<Answer<ClusterHistoryReport>> GetHistoryAsync(CancellationToken cancellationToken)
    {
        return IsAtOtherSite ? admission.RunAsync(_cluster.ToString(), AskAsync) : EnterAsync(AskAsync, cancellationToken);

        async Task<Answer<ClusterHistoryReport>> AskAsync()
        {
            var enclaves = (await NodesAsync(cancellationToken)).Of(_cluster).Select(GrainFactory.Enclave);
            var history = IsAtOtherSite
                ? await shared.Directory.HistoryAsync(_cluster, cancellationToken)
                : await HistoryCollection.AskAsync(enclaves, time, cancellationToken);
            return history.Then<ClusterHistoryReport>(told => new ClusterHistoryReport(HistoryCollection.ToBytes(told)));
        }
    }

    // Clients verify a key across sites at whichever site answers.
    private Task<Answer<NodeStatement>> AskAtAnySiteAsync(
        NodeId node,
        EnclaveCall<SignedStatement> call,
        CancellationToken cancellationToken
    ) =>
        IsAtOtherSite
            ? admission.RunAsync<NodeStatement>(_cluster.ToString(), async () =>
                (await shared.AskAsync(GrainFactory, node, call, cancellationToken)).Then<NodeStatement>(said => BackupCalls.Of(said))
            )
            : EnterAsync<NodeStatement>(node, _ => SaidAsync(node, call, cancellationToken), cancellationToken);

    private async Task<Answer<NodeStatement>> SaidAsync(
        NodeId node,
        EnclaveCall<SignedStatement> call,
        CancellationToken cancellationToken
    ) =>
        (await GrainFactory.Enclave(node).AskAsync(call, cancellationToken)).Is(out var said, out var refusal)
            ? new NodeStatement(said.Statement, said.Certificate, said.Signature)
            : refusal;

    public Task<Answer<AssignedCluster>> AssignAsync(AssignedCluster command, CancellationToken cancellationToken) =>
        EnterAsync(() => Customers.AssignAsync(command with { Cluster = _cluster }, cancellationToken), cancellationToken);

    public Task<Answer<KeyAuditReport>> StartKeyAuditAsync(StartKeyAudit command, CancellationToken cancellationToken) =>
        EnterAsync<KeyAuditReport>(async () => await KeyAudit.StartAsync(command, cancellationToken), cancellationToken);

    public Task<Answer<KeyAuditReport>> GetKeyAuditAsync(CancellationToken cancellationToken) =>
        EnterAsync(() => KeyAudit.GetAsync(cancellationToken), cancellationToken);

    private static bool IsOfSessions(EnclaveCallKind kind) =>
        kind
            is EnclaveCallKind.SessionKey
                or EnclaveCallKind.OpenSession
                or EnclaveCallKind.AnnounceRequest
                or EnclaveCallKind.StepSession
                or EnclaveCallKind.CloseSession;

    private IKeyGrain KeyGrain(KeyId key) => GrainFactory.GetGrain<IKeyGrain>($"{_cluster}/{key}");

    private Task<Answer<T>> EnterAsync<T>(NodeId node, Func<INodeGrain, Task<Answer<T>>> call, CancellationToken cancellationToken)
        where T : class =>
        EnterAsync(
            async () =>
            {
                var nodes = await NodesAsync(cancellationToken);
                return nodes.Nodes.Contains(node)
                    ? await call(GrainFactory.GetGrain<INodeGrain>(node.ToString()))
                    : new Refusal(RefusalCode.NodeUnknown, $"no silo has an enclave of node {node}");
            },
            cancellationToken
        );

    private Task<Answer<T>> EnterAsync<T>(Func<Task<Answer<T>>> call, CancellationToken cancellationToken)
        where T : class =>
        IsKnown
            ? admission.RunAsync(_cluster.ToString(), () => FindAsync(call, cancellationToken))
            : admission.RunAsync(Nowhere, async () =>
            {
                await NodesAsync(cancellationToken);
                return IsKnown ? await admission.RunAsync(_cluster.ToString(), call) : NoCluster;
            });

    private async Task<Answer<T>> FindAsync<T>(Func<Task<Answer<T>>> call, CancellationToken cancellationToken)
        where T : class
    {
        await NodesAsync(cancellationToken);
        return IsKnown ? await call() : NoCluster;
    }

    private async ValueTask<GridNodes> NodesAsync(CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        if (_nodes is not null && now.IsWithin(KnownFor, _nodesAt))
            return _nodes;
        var nodes = await GrainFactory.GetGrain<IGridGrain>(IGridGrain.Key).GetNodesAsync(cancellationToken);
        (_nodes, _nodesAt) = (nodes, now);
        return nodes;
    }
}
