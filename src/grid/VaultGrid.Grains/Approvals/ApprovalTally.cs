using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Grains.Approvals;

/// <summary>Tells when a request has the approvals that it needs, as far as the silo can know. Only an enclave decides.</summary>
internal sealed class ApprovalTally(IGrainFactory grains, PolicyView policies, IRequestPayments payments, TimeProvider time)
{
    /// <summary>True where the later approvers are enough, and the earlier ones were not.</summary>
    public async Task<bool> CompletesAsync(
        Request request,
        ReadOnlyMemory<byte> document,
        ImmutableArray<PolicyAdmin> before,
        ImmutableArray<PolicyAdmin> after,
        CancellationToken cancellationToken
    )
    {
        if (after.IsEmpty || await policies.FindAsync(grains, request, cancellationToken) is not { } policy)
            return false;
        var isEnough = await MeasureAsync(request, document, policy, cancellationToken);
        return isEnough(Counted(request, after, policy)) && (before.IsEmpty || !isEnough(Counted(request, before, policy)));
    }

    // An import also has the approvers of the old key.
    private static ImmutableArray<PolicyAdmin> Counted(Request request, ImmutableArray<PolicyAdmin> approvers, KeyPolicy policy) =>
        request is ImportKeyRequest ? [.. approvers.Where(policy.Admins.Contains)] : ApprovalCheck.WhoCounts(approvers, policy);

    private async Task<Predicate<ImmutableArray<PolicyAdmin>>> MeasureAsync(
        Request request,
        ReadOnlyMemory<byte> document,
        KeyPolicy policy,
        CancellationToken cancellationToken
    )
    {
        if (request is not SignRequest sign || policy.Rules is not { } rules)
            return approvers => approvers.Length >= policy.Quorum;

        var self = rules.NamesSelf ? await AddressAsync(sign, policy.KeyId, cancellationToken) : null;
        var settlements = new List<RuleSettlement>();
        foreach (var subject in SubjectsOf(sign, document))
        {
            if (!SigningReader.Read(subject, sign.Path, document.Span, rules.Book).Is(out var reading, out _))
                return _ => false;
            var judgement = rules.Judge(self is null ? reading : reading.SeenBy(self), self, policy.Quorum, reading.ClaimedPayee());
            if (judgement is not Judgement.Permitted permitted)
                return _ => false;
            settlements.Add(permitted.Settlement);
        }

        var now = time.GetUtcNow();
        return approvers =>
            settlements.TrueForAll(one =>
                one.Decide(new RuleClaim { Approvers = approvers, Now = now }, _ => true) is not RuleVerdict.Lacking
            );
    }

    // A batch's items were checked when it was filed.
    private static IEnumerable<SigningSubject> SubjectsOf(SignRequest sign, ReadOnlyMemory<byte> document) =>
        sign.Subject is SigningSubject.Batch batch
            ? BatchDocument.ItemsOf(document.Span).Value.Select(item => item.SubjectFor(batch.Algorithm).Value)
            : [sign.Subject];

    private async Task<string?> AddressAsync(SignRequest sign, KeyId name, CancellationToken cancellationToken) =>
        (await payments.PayerKeyAsync(sign, name, cancellationToken)).Is(out var key, out _)
            ? EthereumAddress.Of(key.PublicKey).ToString()
            : null;
}
