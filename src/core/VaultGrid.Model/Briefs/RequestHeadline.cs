using System.Collections.Immutable;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model;

/// <summary>A request in one line, for lists, inboxes and notifications. It never holds the requester's purpose.</summary>
public static class RequestHeadline
{
    private const int EffectLength = 200,
        AssetsShown = 3;

    /// <summary>The line, from the request's own bytes and the names in its policy.</summary>
    /// <param name="request">The request.</param>
    /// <param name="document">The document that it names, if any.</param>
    /// <param name="policy">Its policy, if that is at hand. One with another hash than the request names is ignored.</param>
    public static string Of(Request request, ReadOnlySpan<byte> document, KeyPolicy? policy) => Of(request, document, policy, policy);

    /// <summary>The same where a key's own policy is at hand beside the one under which the request is approved.</summary>
    /// <param name="request">The request.</param>
    /// <param name="document">The document that it names, if any.</param>
    /// <param name="policy">Its policy.</param>
    /// <param name="keyPolicy">
    /// The policy with the hash <see cref="KeyPolicyOf"/>, which tells the key's name. Any other is ignored.
    /// </param>
    public static string Of(Request request, ReadOnlySpan<byte> document, KeyPolicy? policy, KeyPolicy? keyPolicy) =>
        Of(request, document, policy, keyPolicy, birth: null);

    /// <summary>The same where the key's creation record may be at hand too.</summary>
    /// <param name="request">The request.</param>
    /// <param name="document">The document that it names, if any.</param>
    /// <param name="policy">Its policy.</param>
    /// <param name="keyPolicy">The policy with the hash <see cref="KeyPolicyOf"/>.</param>
    /// <param name="birth">The creation record of the request's key, which tells its name. Any other is ignored.</param>
    public static string Of(Request request, ReadOnlySpan<byte> document, KeyPolicy? policy, KeyPolicy? keyPolicy, BirthRecord? birth)
    {
        ArgumentNullException.ThrowIfNull(request);
        policy = policy?.Hash() == request.Policy ? policy : null;
        var key =
            birth is not null && birth.Hash() == request.ExistingKey() ? $"the key {birth.KeyId}"
            : keyPolicy is not null && keyPolicy.KeyId != KeyId.Provisioning && keyPolicy.Hash() == KeyPolicyOf(request)
                ? $"the key {keyPolicy.KeyId}"
            : "a key";
        var cluster = request.Cluster;
        var clusters = request.Clusters is { } several ? $"clusters {several}" : $"cluster {cluster}";
        return request switch
        {
            SignRequest sign => Signing(sign, RequestReadings.Of(sign, document, policy?.Book ?? TokenBook.BuiltIn), policy, key),
            CreateKeyRequest create => $"Create the key {create.KeyId} in cluster {cluster}",
            DealKeyRequest deal => $"Create the key {deal.KeyId}, dealt to {clusters}",
            GenerateKeyRequest generate => $"Create the shared key {generate.KeyId}",
            ImportKeyRequest import => $"Hand a private key over to the new shared key {import.KeyId}",
            ChangePolicyRequest { Removes: not [] } change
                when NextOf(change, document, policy) is { } next && Differences.Between(policy!, next).IsEmpty =>
                $"Stop paying {string.Join(", ", change.Removes.Select(mark => mark.Payee))} from {key}",
            ChangePolicyRequest change => EditOf(change, document, policy) switch
            {
                { Title: { } title, Lifted: [] } => $"{title} for {key}",
                { Title: { } title } => $"{title} of {key} in {clusters}",
                _ => $"Change the policy of {key} in {clusters}",
            },
            ChangeAdminsRequest => $"Change the administrators of cluster {cluster}",
            ChangeMembershipRequest => $"Set the members of cluster {cluster}",
            ChangeRightsRequest => "Change the grid's rights",
            ChangeRootRequest => $"Trust a new Root CA in cluster {cluster}",
            RetireNodeRequest retire => $"Retire node {cluster}/{retire.Node}, which destroys its keys",
            RestoreNodeRequest restore => $"Let node {cluster}/{restore.Node} go on with a store that was rolled back",
            ClearAlarmsRequest clear => $"Clear the alarms of node {cluster}/{clear.Node}",
            RefreshKeyRequest => $"Refresh the shares of {key}",
            ReshareKeyRequest => $"Give the shares of {key} to new holders",
            RepairShareRequest repair => $"Give the new device key of {repair.Node} its share of {key}",
            RestoreShareRequest restore => $"Restore a share of {key} on {restore.Node}",
            RestoreSharedKeyRequest restore => $"Restore the shared key {restore.KeyId} from its backup",
            BackupKeyRequest => $"Back up {key} in {clusters}, so that its administrators can take it out",
            RestoreKeyRequest restore => $"Restore {key} from a backup on node {cluster}/{restore.Node}",
            DeleteKeyRequest => $"Delete {key} in {clusters} for good",
            BootstrapTrustRequest => $"Approve a Trust for cluster {cluster}",
            _ => $"Carry out {request.Action} in cluster {cluster}",
        };
    }

    /// <summary>The hash by which a request names its key's policy. Enclaves refuse it unless that is the key's policy in force.</summary>
    public static Hash256 KeyPolicyOf(Request request)
    {
        ArgumentNullException.ThrowIfNull(request);
        return (request as DeleteKeyRequest)?.Replaces ?? (request as BackupKeyRequest)?.Replaces ?? request.Policy;
    }

    private static PolicyEdit? EditOf(ChangePolicyRequest change, ReadOnlySpan<byte> document, KeyPolicy? before) =>
        NextOf(change, document, before) is { } after ? PolicyEdit.Between(before!, after) : null;

    private static KeyPolicy? NextOf(ChangePolicyRequest change, ReadOnlySpan<byte> document, KeyPolicy? before) =>
        before is not null
        && before.Hash() == change.Replaces
        && KeyPolicy.Parse(document).Is(out var after, out _)
        && after.Hash() == change.NextPolicy
            ? after
            : null;

    private static string Signing(SignRequest request, ImmutableArray<SigningReading> readings, KeyPolicy? policy, string key)
    {
        if (readings.IsEmpty)
        {
            var what = request.Subject is SigningSubject.Batch batch ? $"a batch of {BriefText.Count(batch.Count, "item")}" : "bytes";
            return $"Sign {what} whose meaning can't be read, with {key}";
        }

        var effects = readings.SelectMany(reading => reading.Effects).ToList();
        var chains = effects.Select(effect => effect.Chain).Where(chain => chain.Length > 0).Distinct().ToList();
        var where = chains switch
        {
            [] => "",
            [var chain] => $" on {BriefText.Chain(chain)}",
            _ => $" on {chains.Count} chains",
        };
        var warnings = readings
            .SelectMany(reading => reading.Warnings.Concat(Lookalikes.Of(reading, policy?.Rules?.Addresses ?? [])))
            .Distinct()
            .Count();
        var warned = warnings == 0 ? "" : $", with {BriefText.Count(warnings, "warning")}";
        if (effects.Count > 0 && effects.TrueForAll(effect => ListedPayee.Of(effect, null) is not null))
            return $"Pay {Payments(effects, policy)}{where}{warned}";

        // The requester wrote part of an effect's text, so it stands last: it can't pass for the words before it.
        var kinds = string.Join(", ", effects.Select(effect => effect.Kind.Name()).Distinct());
        return effects is [var only]
            ? $"Sign {(only.Kind is EffectKind.Allowance or EffectKind.Ownership ? "an" : "a")} {Noun(only.Kind)}{where}{warned}: "
                + BriefText.Line(only.Text, EffectLength)
            : $"Sign {BriefText.Count(effects.Count, "effect")}{where}{warned}: {kinds}";
    }

    private static string Noun(EffectKind kind) =>
        kind is EffectKind.Ownership or EffectKind.Staking or EffectKind.Lending ? $"{kind.Name()} change" : kind.Name();

    private static string Payments(List<Effect> effects, KeyPolicy? policy)
    {
        var totals = effects
            .GroupBy(effect => (effect.Chain, Asset: effect.Asset!))
            .Select(same =>
                BriefText.Amount(
                    BriefText.Sum(same.Select(effect => effect.Amount)),
                    same.Key.Chain,
                    same.Key.Asset,
                    policy?.Book ?? TokenBook.BuiltIn
                )
            )
            .ToList();
        var amounts = totals.Count > AssetsShown ? BriefText.Count(totals.Count, "asset") : string.Join(" and ", totals);
        var payees = effects.DistinctBy(effect => effect.Beneficiary).Count();
        var to = payees == 1 ? $"{ListedPayee.Of(effects[0], policy?.Rules)}" : BriefText.Count(payees, "payee");
        return effects.Count == 1 ? $"{amounts} to {to}" : $"{amounts} in {effects.Count} payouts to {to}";
    }
}
