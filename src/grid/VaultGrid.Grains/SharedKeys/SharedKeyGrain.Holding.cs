using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.SharedKeys;

/// <content>Tells who has the shares. Tending asks the holders anyway, so watching a key's safety adds no calls to enclaves.</content>
internal sealed partial class SharedKeyGrain
{
    private Survey? _lastSurvey;

    public async Task<Answer<SharesReport>> GetSharesAsync(bool fresh, CancellationToken cancellationToken)
    {
        if (!Known().Is(out var known, out var refusal))
            return refusal;
        if (kept.State.IsDeleted)
            return new SharesReport(known.PolicyHash, known.Version.Faulty, []);

        var (key, census, _) =
            !fresh
            && _lastSurvey is { } last
            && last.Key.Version.Number == known.Version.Number
            && last.Key.Holders.SequenceEqual(known.Holders)
                ? last with
                {
                    Key = known,
                }
                : await SurveyAsync(known, cancellationToken);
        var holders = census
            .ToReports(key.Version)
            .Select(
                (share, place) =>
                    new ShareHolderReport(
                        share.Node,
                        share.State,
                        key.Holders[place].Device,
                        IsReplacement: key.Holders[place] != key.Version.Holders[place],
                        census.CertificateOf(share.Node)
                    )
                    {
                        AwaitsLists = census.AwaitLists.Contains(share.Node),
                    }
            );
        var outdated =
            from learnt in kept.State.Versions
            let version = EnclaveDocuments.Certified(learnt.Certified.Span).Value.Version
            where BackupLife.IsOutdated(version.Holders, version.Faulty, key.Holders, key.Version.Faulty)
            select version.Hash();
        return new SharesReport(key.PolicyHash, key.Version.Faulty, [.. holders])
        {
            Outdated = [.. outdated],
            LastOfRemovedPasskeys = key.Policy.LastOfRemovedPasskeys(key.Evidence.ReadPolicies()),
            ForeignPolicy = await HasForeignPolicyAsync(key, cancellationToken) ? key.PolicyDocument : default,
        };
    }

    private async Task<bool> HasForeignPolicyAsync(KnownKey key, CancellationToken cancellationToken) =>
        key.WasRestored
        && await desk.Authorities.GetAsync(GrainFactory, fresh: false, cancellationToken) is { } trusted
        && key.Evidence.IsForeignTo(trusted);
}
