using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Signing;
using VaultGrid.Grains.Totals;

namespace VaultGrid.Grains.SharedKeys;

/// <summary>
/// Puts one shared key before the coordinator, and keeps what outlives a signature: penalties, the hedging delay, links and presignatures.
/// Used on the turns of the key's grain.
/// </summary>
/// <param name="desk">The silo's services.</param>
/// <param name="grains">The grain engine.</param>
/// <param name="inUse">Gives the key as it is now; a refusal once it is deleted.</param>
internal sealed class SharedKeySigner(SharedKeyDesk desk, IGrainFactory grains, Func<Outcome<KnownKey>> inUse)
{
    private const int TriesPerHolder = 4;

    // A caller that signs one message after the other isn't idle between two.
    private static readonly TimeSpan PresignAfter = TimeSpan.FromMilliseconds(5);

    private readonly NodePenalties _penalties = new(desk.Options.Grudge, desk.Time);
    private readonly HedgingDelay _hedging = new(desk.Options.HedgeAfter, desk.Options.StepTimeout);
    private readonly SessionLoad _load = new(desk.Time);
    private readonly PoolingLock _pooling = new();

    // The holders that haven't been seen with the new version of a key that makes its links again.
    private readonly HashSet<NodeId> _changing = [];
    private readonly SharedCall _filling = new();
    private ClusterId? _home;
    private bool _isStopped;
    private uint _signatures;

    private Presigner Presigner =>
        field ??= new(desk.Coordination, new PresignLimits(desk.Options.Pool, PresignAfter, PresignRoom.Life), GroupToPrepare);

    private LinkMaker Links => field ??= new(desk.Coordination, Presigner.DropWithAll);

    /// <summary>The holders whose messages were found wrong with the version in force, in signatures or in their preparation.</summary>
    public ImmutableArray<BlameReport> Accused => _penalties.Accused;

    /// <summary>Signs with one version of the key.</summary>
    public async Task<SessionResult> SignAsync(KnownKey key, SigningJob job, CancellationToken cancellationToken)
    {
        await FindHomeAsync(key, cancellationToken);

        // Under a limit over time every signer counts the payment, so the same holders are asked each time, and no others beside them.
        var group = IsCounted(key) ? GroupOf(key, 0) : GroupOf(key, _signatures++) with { Hedging = _hedging };
        if (Presigns(key) && job.Purpose == SessionPurpose.Request)
        {
            desk.PresignRoom.OnSigned(key.Version.Key);
            group = group with { Presignatures = Presigner };
        }

        var shortage =
            IsCounted(key) && job.Purpose == SessionPurpose.Request
                ? new Shortage(new CountCourier(key.Version.Key, group.Reach), new Hash256(job.Subject.Span), _pooling)
                : null;
        var result = await new SessionRunner(desk.Coordination, group, job) { Shortage = shortage }.RunAsync(cancellationToken);
        if (shortage is not null && result.Outcome.Refusal is { } refusal)
            result = result with { Outcome = shortage.Explain(refusal, key.Policy.Rules) };

        // An audit doesn't show that the key is in use.
        if (job.Purpose == SessionPurpose.Request)
            PrepareWhenIdle();
        return result;
    }

    /// <summary>
    /// Takes note of new shares. They end all links, which a key in use makes again before its next signature needs them.
    /// </summary>
    /// <returns>True where it waits for <see cref="OnHeld"/>.</returns>
    public bool OnNewVersion(KnownKey key)
    {
        _penalties.ClearAccusations();
        _changing.Clear();
        if (_filling.Latest is null || GroupToPrepare() is not { Links: not null })
            return false;
        _changing.UnionWith(key.Nodes);
        PrepareWhenIdle();
        return true;
    }

    /// <summary>
    /// Takes note of holders that have this version in force. Sessions fail by nobody's fault while holders change over, which ends the
    /// linking and leaves penalties: once for each holder and version, those are forgiven and it goes on.
    /// </summary>
    public void OnHeld(KnownKey key, IEnumerable<NodeId> holders)
    {
        var arrived = holders.Where(_changing.Contains).ToList();
        if (arrived.Count == 0 || !inUse().Is(out var now, out _) || now.Version.Number != key.Version.Number)
            return;
        _changing.ExceptWith(arrived);
        _ = ResumeLinkingAsync(arrived);
    }

    /// <summary>Goes on asking a holder last that is still silent, so that no signature has to find that out again.</summary>
    public void OnSilent(NodeId holder) => _penalties.Prolong(holder);

    /// <summary>Collects partial evaluations of a DiSE key.</summary>
    public async Task<Outcome<EvaluationsReport>> EvaluateAsync(KnownKey key, EvaluateKey command, CancellationToken cancellationToken)
    {
        await FindHomeAsync(key, cancellationToken);
        return await new PartialEvaluations(GroupOf(key, _signatures++), _hedging).RunAsync(command, cancellationToken);
    }

    /// <summary>Stops presigning, and gives up the presignatures.</summary>
    public void Stop()
    {
        _isStopped = true;
        Presigner.Clear();
    }

    private static bool IsCounted(KnownKey key) => key.Policy.Rules is { HasTotals: true };

    private static bool HasLinks(KnownKey key) => SessionFlows.Of(key.Birth.Kind) is { HasLinks: true };

    // The settings can't tell this site's clusters from those of a site that was removed from them.
    private async ValueTask FindHomeAsync(KnownKey key, CancellationToken cancellationToken)
    {
        if (!desk.IsAcrossSites(key.Nodes) || key.Nodes.Any(node => node.Cluster == _home))
            return;
        var attached = await grains.GetGrain<IGridGrain>(IGridGrain.Key).GetNodesAsync(cancellationToken);
        _home = key.Nodes.Where(node => !attached.Of(node.Cluster).IsEmpty).Select(node => (ClusterId?)node.Cluster).FirstOrDefault();
    }

    // Also under a limit over time: each signer counts the payment when it gets the request, before its part leaves.
    private bool Presigns(KnownKey key) => desk.Options.Pool > 0 && SessionFlows.Of(key.Birth.Kind)?.RequestRound is not null;

    private bool Prepares(KnownKey key) => Presigns(key) || (desk.Options.Pool > 0 && HasLinks(key));

    private void PrepareWhenIdle() => _ = _filling.RunAsync(() => Presigner.FillAsync(CancellationToken.None), Freshness.InFlight);

    private async Task ResumeLinkingAsync(List<NodeId> arrived)
    {
        // A session from before the change may have yet to fail.
        await _filling.Latest!.ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);
        arrived.ForEach(_penalties.Forgive);
        PrepareWhenIdle();
    }

    private SigningGroup? GroupToPrepare() =>
        !_isStopped && inUse().Is(out var key, out _) && Prepares(key) ? GroupOf(key, _signatures + (uint)Presigner.Count) : null;

    private static IEnumerable<NodeId> Rotated(List<NodeId> nodes, uint turn) =>
        nodes.Select((_, place) => nodes[(int)((turn + (uint)place) % (uint)nodes.Count)]);

    // Holders take turns at being asked first. This site's come before the others: they are nearer.
    private List<NodeId> InTurn(IReadOnlyList<NodeId> holders, uint turn) =>
        [.. holders.GroupBy(desk.Sites.IsLocal).OrderByDescending(local => local.Key).SelectMany(alike => Rotated([.. alike], turn))];

    private SigningGroup GroupOf(KnownKey key, uint turn)
    {
        var version = key.Version;
        var chainCode = key.Birth.Kind.Signs(SigningAlgorithm.EcdsaSecp256k1) ? version.AccountRoot().Value.ChainCode.ToArray() : [];
        return new SigningGroup(
            new ThresholdKey(key.Birth.Kind, version.Key, version.Number, version.Faulty + 1, version.PublicKey, chainCode),
            new ShareHolders(grains, desk.Sites, IsCounted(key) ? key.Nodes : InTurn(key.Nodes, turn))
            {
                Home = desk.IsAcrossSites(key.Nodes) ? _home : null,
            },
            new SessionLimits(desk.Options.StepTimeout, desk.Options.Deadline, TriesPerHolder * key.Nodes.Count),
            _penalties,
            desk.Time
        )
        {
            Load = _load,
            MostPrepared = Presigns(key) ? desk.PresignRoom.For(version.Key) : 0,
            Links = HasLinks(key) ? Links : null,
        };
    }
}
