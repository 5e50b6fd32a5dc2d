using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Keys;

namespace VaultGrid.Grains.SharedKeys;

/// <content>
/// Learns from the holders' statements what another site coordinated, or what this one has forgotten. It takes more than f of the holders
/// that are known here.
/// </content>
internal sealed partial class SharedKeyGrain
{
    // Freezes and restores look the key up too, so neither a hung holder nor a failing database may stop a look-up.
    private static readonly TimeSpan SurveyPatience = TimeSpan.FromSeconds(1);

    // How many holders had stated each replacement or deletion when it was last taken up.
    private readonly Dictionary<Hash256, int> _takenUp = [];
    private readonly SharedCall _discovering = new();
    private readonly SharedCall _firstSurvey = new();
    private bool _hasOwnEvidence;
    private int _evidenceTurn;

    // A database that went back may be behind the holders in anything, so each activation asks them until enough have answered.
    private bool _hasCaughtUp;

    // A change of policy that was told as failed may take effect all the same: answers get lost, and a step waits for its witnesses.
    private bool _isPolicyInDoubt;

    private bool IsAcrossSites(KnownKey key) => desk.IsAcrossSites(key.Nodes);

    // A holder that was away during a restore may return with a policy that the restore missed.
    private bool MayChangeUnseen(KnownKey key) => !_hasCaughtUp || IsAcrossSites(key) || key.WasRestored || _isPolicyInDoubt;

    // A grid that is alone finds its keys at its clusters' checks: every other key's first signature asks here too.
    private async ValueTask<Outcome<KnownKey>> FindAsync(CancellationToken cancellationToken) =>
        desk.Sites.All.IsEmpty ? Known() : await FindAtHoldersAsync(cancellationToken);

    private async ValueTask<Outcome<KnownKey>> FindAtHoldersAsync(CancellationToken cancellationToken)
    {
        if (kept.State.Certified.IsEmpty)
            await _discovering.RunAsync(DiscoverAsync, Freshness.InFlight).WaitAsync(cancellationToken);
        return Known();
    }

    private async ValueTask<Outcome<KnownKey>> FindInUseAsync(CancellationToken cancellationToken) =>
        (await FindAsync(cancellationToken)).Then(_ => InUse());

    private async Task<Outcome<KnownKey>> FindCurrentAsync(CancellationToken cancellationToken)
    {
        if ((await FindAsync(cancellationToken)).Is(out var key, out _) && IsAcrossSites(key))
            _ = await CatchUpAsync(key, cancellationToken);
        return InUse();
    }

    // The wallet refuses orders by these rules without asking an enclave, so they must not be those of a database that went back.
    private async ValueTask<Outcome<KnownKey>> FindWithRulesInForceAsync(CancellationToken cancellationToken)
    {
        if ((await FindInUseAsync(cancellationToken)).Is(out var key, out _) && !_hasCaughtUp && key.Policy.Rules is not null)
        {
            var survey = _firstSurvey.RunAsync(() => CatchUpAsync(key, CancellationToken.None), Freshness.InFlight);
            survey.Ignore();
            _ = await survey.EndsWithinAsync(SurveyPatience, desk.Time, cancellationToken);
        }

        return Known();
    }

    private async Task DiscoverAsync()
    {
        var found = await new KeyDiscovery(desk, GrainFactory).FindAsync(Hash256.Parse(this.GetPrimaryKeyString()), CancellationToken.None);
        if (found is null || !kept.State.Certified.IsEmpty)
            return;
        _ = await LearnAsync(found, CancellationToken.None);
        _rest = 1;
        if (Known().Is(out var key, out _))
            _ = await CatchUpAsync(key, CancellationToken.None);
    }

    // The holders that are known here may have left the key since, and tell this site nothing any more.
    private async Task<KnownKey> RejoinAsync(KnownKey key, NodeId node, CancellationToken cancellationToken)
    {
        if ((await desk.ShareAsync(GrainFactory, node, key.Version.Key, cancellationToken)).Is(out var said, out _))
            await LearnVersionAsync(new ShareCensus([(node, said, false)], []), key, cancellationToken);
        return Known().Value;
    }

    // Nobody else changes a key of one grid, so there its holders are usually only asked how they are.
    private async Task<Survey> SurveyAsync(KnownKey key, CancellationToken cancellationToken) =>
        MayChangeUnseen(key)
            ? await CatchUpAsync(key, cancellationToken)
            : _lastSurvey = new Survey(
                key,
                await ShareCensus.AskAsync(desk, GrainFactory, key, cancellationToken),
                new HoldingCensus([], 0)
            );

    private async Task<Survey> CatchUpAsync(KnownKey key, CancellationToken cancellationToken)
    {
        var asking = HoldingCensus.AskAsync(desk, GrainFactory, key.Version, key.Holders, cancellationToken);
        var (census, holdings) = (await ShareCensus.AskAsync(desk, GrainFactory, key, cancellationToken), await asking);
        await LearnVersionAsync(census, key, cancellationToken);

        // A restore that another site coordinated may have replaced all the devices that are known here, this site's own too.
        foreach (var (node, _, _) in census.Told.Where(entry => entry is { Said: null, KnowsNothing: false } && IsOwnHolder(entry.Node)))
            _ = await RejoinAsync(Known().Value, node, cancellationToken);
        if (Known().Value.Version.Number == key.Version.Number)
        {
            await LearnPolicyAsync(holdings, census, key, cancellationToken);
            await LearnChangesAsync(holdings, key, cancellationToken);
        }

        // An earlier activation may have asked for a change that only a silent holder has.
        _isPolicyInDoubt |= holdings.Told.Length < key.Nodes.Count || holdings.Told.Any(said => said.PolicyNumber > key.Policy.Number);

        // Other holders or devices speak for the key now.
        var now = Known().Value;
        if (now.Version.Number > key.Version.Number || !now.Holders.SequenceEqual(key.Holders))
            return await CatchUpAsync(now, cancellationToken);
        _hasCaughtUp |= holdings.OfAgreedPolicy is [_, ..] || IsAcrossSites(key);
        return _lastSurvey = new Survey(now, census, holdings);

        bool IsOwnHolder(NodeId node) => IsAcrossSites(key) && desk.Sites.IsLocal(node);
    }

    private async Task LearnVersionAsync(ShareCensus census, KnownKey key, CancellationToken cancellationToken)
    {
        var newer = census
            .Told.Select(entry => entry.Said)
            .OfType<ShareStatement>()
            .Where(said => said.Certified.Version.Number > key.Version.Number)
            .GroupBy(said => said.Certified.Version.Hash(), (_, same) => same.ToList())
            .OrderByDescending(same => same[0].Certified.Version.Number);
        foreach (var same in newer)
        {
            var version = same[0].Certified.Version;
            var isAgreed = same.Count > key.Version.Faulty;
            var trusted = await desk.Authorities.GetAsync(GrainFactory, fresh: false, cancellationToken);
            var quorum = isAgreed ? version.Faulty + 1 : VotedVersion.QuorumOf(version);
            var voted = await desk.BestVotedAsync(GrainFactory, same, quorum, trusted, cancellationToken);
            if (voted is null || !(isAgreed || (IsAcrossSites(key) && IsProven(voted, same, key))))
                continue;
            var made = KeyDiscovery.MakerOf(version, key.Nodes, key.Version.Faulty);
            _ = await LearnAsync(new LearnSharedKey(EnclaveDocuments.Of(voted), default, made, default, []), cancellationToken);
            _rest = 1;
            return;
        }
    }

    // A coordinator may have died when one holder had the version. Known holders' votes are as good as their statements, and an enclave of
    // this site has checked them.
    private bool IsProven(CertifiedVersion voted, List<ShareStatement> tellers, KnownKey key) =>
        voted.Votes.Count(vote => key.Holders.Contains(voted.Version.Holders[vote.Share - 1])) > key.Version.Faulty
        || tellers.Exists(said => desk.Sites.IsLocal(said.Node));

    private async Task LearnPolicyAsync(HoldingCensus holdings, ShareCensus census, KnownKey key, CancellationToken cancellationToken)
    {
        if (holdings.OfAgreedPolicy is not [var first, ..] agreed)
            return;

        // Evidence from another site is kept only until an enclave of this one has verified it, or has had its chance to.
        var isOnTrial =
            IsAcrossSites(key)
            && !_hasOwnEvidence
            && census.Told.Any(entry => desk.Sites.IsLocal(entry.Node) && (entry.Said is not null || entry.KnowsNothing));
        var isRival = key.WasRestored && first.PolicyNumber == key.Policy.Number && first.Policy != key.PolicyHash;
        if (first.PolicyNumber <= key.Policy.Number && !isRival && !(isOnTrial && first.Policy == key.PolicyHash))
            return;
        if (await ToldEvidence.AskAsync(desk, GrainFactory, agreed, _evidenceTurn++, cancellationToken) is not { } told)
            return;

        if (first.Policy != key.PolicyHash)
            await GrainFactory.KeepReplacedPolicyAsync(key.Birth.Hash(), key.PolicyDocument);
        await kept.WriteAsync(state => state.WithEvidence(told.Evidence, first.PolicyNumber), cancellationToken);
        _hasOwnEvidence = desk.Sites.IsLocal(told.Node);
        await RenewVoucherAsync(cancellationToken);
    }

    private async Task LearnChangesAsync(HoldingCensus holdings, KnownKey key, CancellationToken cancellationToken)
    {
        var wasDeleted = kept.State.IsDeleted;
        foreach (var tellers in holdings.Changes())
        {
            // What this site's own holder did, the others have to follow, even if its coordinator is gone.
            var own = tellers.FirstOrDefault(one => desk.Sites.IsLocal(one.Node)).Record;
            var record = own
                ?? tellers.MaxBy(one => tellers.Count(other => other.Record.Approvals.Count == one.Record.Approvals.Count)).Record;
            var command = HolderRecord.CommandOf(record);
            var isBelieved = tellers.Count > key.Version.Faulty || (own is not null && IsAcrossSites(key));
            if (!isBelieved || kept.State.IsDeleted || _takenUp.GetValueOrDefault(command.Hash()) >= tellers.Count)
                continue;

            var records = tellers.Select(one => HolderRecord.Of(command, one.Node, new Performed.Recorded(one.Record)));
            await kept.WriteAsync(state => state.WithCarriedOut(command, records, Known().Value.Version), cancellationToken);
            (_takenUp[command.Hash()], _rest) = (tellers.Count, 1);
        }

        if (kept.State.IsDeleted && !wasDeleted)
            Signer.Stop();
    }

    // A change of policy that reached too few holders to be believed is offered to the others, who verify it.
    private async Task OfferPoliciesAsync(Survey survey, CancellationToken cancellationToken)
    {
        var (key, told) = (survey.Key, survey.Holdings.Told);
        foreach (var ahead in told.Where(said => said.PolicyNumber > key.Policy.Number).DistinctBy(said => said.Policy))
        {
            if (
                !(await desk.AskAsync(GrainFactory, ahead.Node, new DescribeKeyCall(ahead.Key), cancellationToken)).Is(
                    out var evidence,
                    out _
                )
            )
                continue;
            var call = new LearnVersionCall(key.Certified, evidence, default, []) { Voucher = key.Voucher };
            var behind = told.Where(said => said.PolicyNumber < ahead.PolicyNumber);
            await Task.WhenAll(behind.Select(said => desk.AskAsync(GrainFactory, said.Node, call, cancellationToken)));
        }
    }

    /// <summary>A key as it is known now, and what its holders have just said.</summary>
    private sealed record Survey(KnownKey Key, ShareCensus Census, HoldingCensus Holdings);
}
