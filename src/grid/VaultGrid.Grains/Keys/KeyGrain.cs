using Orleans.Concurrency;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Approvals;
using VaultGrid.Grains.Clusters;
using VaultGrid.Grains.Signing;
using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Keys;

/// <summary>
/// The public side of one key. Everything in it came from an enclave and is asked again when the key's policy has changed. Its calls run
/// side by side: a session that it has held asks it for the key.
/// </summary>
[Reentrant]
internal sealed class KeyGrain([Kept("key")] Kept<KeyState> kept, IRequestHistory history, NodeRoute routing) : Grain, IKeyGrain
{
    private ClusterId _cluster;
    private KeyId _key;

    private IClusterGrain Cluster => GrainFactory.GetGrain<IClusterGrain>(_cluster.ToString());

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        var name = this.GetPrimaryKeyString();
        var slash = name.IndexOf('/', StringComparison.Ordinal);
        (_cluster, _key) = (ClusterId.Parse(name[..slash]), KeyId.Parse(name[(slash + 1)..]));
        return Task.CompletedTask;
    }

    public async Task<Answer<KeyReport>> GetAsync(CancellationToken cancellationToken)
    {
        if (!(await RefreshAsync(cancellationToken)).Is(out var report, out var refusal))
            return refusal;
        if (KeyKinds.TryParse(report.Kind, out var kind) && kind.IsShared())
            return report with
            {
                Signatures = await GrainFactory.GetGrain<ISharedKeyGrain>(report.Key.ToString()).CountSignaturesAsync(cancellationToken),
            };

        // A signature of several clusters is counted under the first that its request names.
        ImmutableArray<ClusterId> clusters = report.Threshold is { } threshold ? threshold.Clusters : [_cluster];
        var counts = await Task.WhenAll(clusters.Select(cluster => history.CountSignaturesAsync(cluster, report.Key, cancellationToken)));
        return report with { Signatures = counts.Sum() };
    }

    public Task<Answer<KeyReport>> GetStoredAsync(CancellationToken cancellationToken) =>
        Task.FromResult<Answer<KeyReport>>(
            kept.State.Report is { } report ? report : new Refusal(RefusalCode.KeyUnknown, $"no node has described '{_key}' yet")
        );

    public async Task<Answer<AccountReport>> GetAccountAsync(string path, CancellationToken cancellationToken)
    {
        if (!DerivationPath.Parse(path).Is(out var parsed, out var refusal))
            return refusal;
        if (!(await RefreshAsync(cancellationToken)).Is(out var report, out refusal))
            return refusal;
        if (kept.State.Accounts.FirstOrDefault(account => account.Path == parsed.ToString()) is { } known)
            return Judged(known, report, parsed);

        var asked = await AskHoldersAsync(null, new DeriveAccountCall(report.Key, parsed), cancellationToken);
        if (!asked.Is(out var answer, out refusal))
            return refusal;
        var found = new AccountReport(report.Key, parsed.ToString(), answer.Value);
        await kept.WriteAsync(state => state.With(found, report.Policy), cancellationToken);
        return Judged(found, report, parsed);
    }

    public async Task<Answer<SignatureReport>> AuditSignAsync(AuditSign command, CancellationToken cancellationToken)
    {
        if (command.Message.Length > EnclaveLimits.AuditMessage)
            return new Refusal(
                RefusalCode.AuditTooLong,
                $"an audit message has at most {EnclaveLimits.AuditMessage} bytes; this one has {command.Message.Length}"
            );

        // Only a check finds a shared key that another site has just made.
        if ((await Cluster.GetKeyAsync(_key, cancellationToken)).Refusal is not null)
            _ = await Cluster.GetAsync(cancellationToken);
        if (!(await RefreshAsync(cancellationToken)).Is(out var report, out var refusal))
            return refusal;
        if (report.Threshold is { } threshold)
            return await AuditTogetherAsync(report.Key, threshold, command, cancellationToken);
        if (report.Kind == KeyKind.Ecdsa.Name())
            return await AuditSharesAsync(report.Key, command, cancellationToken);

        var asked = await AskHoldersAsync(command.Node, new AuditSignCall(report.Key, command.Message), cancellationToken);
        if (!asked.Is(out var answer, out refusal))
            return refusal;
        return SignatureReports.Of(answer.Value, DerivationPath.Master.ToString(), answer.Node);
    }

    public async Task<Answer<NodeStatement>> BackupAsync(PerformApproved command, CancellationToken cancellationToken)
    {
        if (!BackupCalls.Approved(command).Is(out var approved, out var refusal))
            return refusal;
        if (!(await AskHoldersAsync(null, approved.Call, cancellationToken)).Is(out var served, out refusal))
            return refusal;
        var backup = BackupCalls.Of(((Performed.KeyBackedUp)served.Value).Backup);
        await GrainFactory.BackupHistory(approved.Request.Key).NoteMadeAsync([backup], cancellationToken);
        return backup;
    }

    // What a key can spend is told anew each time: accounts that were kept by an older version don't know it.
    private static AccountReport Judged(AccountReport account, KeyReport report, DerivationPath path)
    {
        if (!KeyKinds.TryParse(report.Kind, out var kind) || !KeyPolicy.Parse(report.PolicyDocument.Span).Is(out var policy, out _))
            return account with { SpendsTaproot = false, SpendsSegwit = false };
        bool Spends(BitcoinAccountType type) => AddressUse.Check(kind, policy, path, type).Refusal is null;
        return account with { SpendsTaproot = Spends(BitcoinAccountType.P2tr), SpendsSegwit = Spends(BitcoinAccountType.P2wpkh) };
    }

    private async Task<Answer<SignatureReport>> AuditTogetherAsync(
        Hash256 key,
        ThresholdReport threshold,
        AuditSign command,
        CancellationToken cancellationToken
    )
    {
        if (command.Node is not null)
            return new Refusal(RefusalCode.InputUnsupported, $"no node signs with '{_key}' alone: {threshold.Threshold} clusters do");
        var ended = await SessionRuns.RunAsync(
            GrainFactory,
            new SessionOrder(key, threshold.Clusters, default, [], command.Message),
            cancellationToken
        );
        await SessionRuns.KeepAsync(GrainFactory, ended.Session, cancellationToken);
        return ended.Signature is { } signature ? signature : ended.Refusal!.ToRefusal();
    }

    private async Task<Answer<SignatureReport>> AuditSharesAsync(Hash256 key, AuditSign command, CancellationToken cancellationToken)
    {
        NodeId? holder = command.Node is { } number ? new NodeId(_cluster, number) : null;
        var signed = await GrainFactory
            .GetGrain<ISharedKeyGrain>(key.ToString())
            .AuditSignAsync(command.Message, holder, cancellationToken);
        return signed.ToOutcome().Then<SignatureReport>(made => made.Ecdsa!);
    }

    private async Task<Outcome<KeyReport>> RefreshAsync(CancellationToken cancellationToken)
    {
        var found = await Cluster.GetKeyAsync(_key, cancellationToken);
        if (!found.ToOutcome().Is(out var key, out var refusal))
            return refusal;
        if (kept.State.Report is { } known && known.Key == key.Key && known.Policy == key.Policy)
            return known with { Holders = key.Holders };

        var asked = await AskHoldersAsync(null, new DescribeKeyCall(key.Key), cancellationToken);
        if (!asked.Is(out var evidence, out refusal))
            return refusal;
        ThresholdDescription? threshold = null;
        if (EvidenceReading.IsDealt(evidence.Value))
        {
            if (!(await AskHoldersAsync(null, new DescribeThresholdCall(key.Key), cancellationToken)).Is(out var described, out refusal))
                return refusal;
            threshold = described.Value;
        }

        if (!EvidenceReading.Read(key, _cluster, evidence.Value, threshold).Is(out var report, out refusal))
            return refusal;

        if (kept.State.Report is { } former && former.Policy != report.Policy)
            await GrainFactory.KeepReplacedPolicyAsync(former.Key, former.PolicyDocument);

        // Under another policy other paths may be shown.
        await kept.WriteAsync(state => state with { Report = report, Accounts = [] }, cancellationToken);
        return report;
    }

    private async Task<Outcome<Served<TAnswer>>> AskHoldersAsync<TAnswer>(
        uint? node,
        EnclaveCall<TAnswer> call,
        CancellationToken cancellationToken
    )
        where TAnswer : notnull
    {
        var routes = new RoutedCall(GrainFactory, _cluster);
        var route = node is { } number
            ? [new NodeId(_cluster, number)]
            : await routes.RouteAsync(nodes => routing.Holding(nodes, held => held.KeyId == _key), cancellationToken);
        return await routes.AskAsync(route, call, cancellationToken);
    }
}
