using System.Collections.Immutable;
using VaultGrid.Model.Effects;

namespace VaultGrid.Enclave;

/// <summary>Verifies screeners' clearances against the sheet that this enclave makes of what it is to sign. Any thread.</summary>
internal sealed class Clearances(EnclaveClock clock, CertificateGate certificates)
{
    private const int Capacity = 100_000;

    // The payments that were admitted here while their clearances were fresh. Another fee for one of them pays nobody anew.
    private readonly RecentlyUsed<Hash256, RuleAsker> _admitted = new(Capacity, _ => 1);

    /// <summary>The approvals that are no clearances. Without screeners in the policy, a clearance is a bad approval.</summary>
    public static IReadOnlyList<Approval> Without(IReadOnlyList<Approval> approvals, VaultKey key) =>
        HasScreeners(key) ? [.. approvals.Where(approval => !VerdictStatement.IsClearance(approval))] : approvals;

    /// <summary>
    /// Adds the screeners who have cleared a signature to its asker. One false clearance refuses all, since the audit log names every
    /// certificate that came. One that is only old is passed over.
    /// </summary>
    /// <param name="asker">Who asks.</param>
    /// <param name="approvals">All that came with the request or call.</param>
    /// <param name="key">The key.</param>
    /// <param name="request">The approved request; null for an own call.</param>
    /// <param name="reading">What is signed; read only where it is needed.</param>
    /// <param name="state">What the enclave knows.</param>
    public Outcome<RuleAsker> Add(
        RuleAsker asker,
        IReadOnlyList<Approval> approvals,
        VaultKey key,
        RequestDocument? request,
        Func<SigningReading> reading,
        VaultState state
    )
    {
        if (!HasScreeners(key) || !approvals.Any(VerdictStatement.IsClearance))
            return asker;

        var sheet = request is null
            ? SweepMark.SheetOfCall(key.Hash, key.Policies.Current, reading())
            : ScreeningSheet.Of(key.Hash, reading(), request);
        asker = asker with { Sheet = sheet.Hash() };
        var before = _admitted.Find(asker.Sheet)?.ClearedBy ?? [];
        foreach (var clearance in approvals.Where(VerdictStatement.IsClearance))
        {
            if (!Verify(clearance, asker.Sheet, key, state).Is(out var cleared, out var refusal))
                return refusal.Code.IsRetriable()
                    ? refusal
                    : new Refusal(RefusalCode.ScreeningWaits, $"a verdict does not count: {refusal.Detail}");
            var counted = cleared.Screeners.Where(screener => cleared.IsFresh || before.Contains(screener));
            asker = asker with { ClearedBy = asker.ClearedBy.AddRange(counted) };
        }

        return asker;
    }

    /// <summary>Notes that the rules have admitted a signature.</summary>
    public void Admitted(RuleAsker asker)
    {
        if (!asker.ClearedBy.IsEmpty)
            _admitted.Add(asker.Sheet, asker with { Approvers = [], Caller = null });
    }

    private static bool HasScreeners(VaultKey key) => key.Policies.Current.Rules is { Screeners.IsEmpty: false };

    private Outcome<(ImmutableArray<string> Screeners, bool IsFresh)> Verify(
        Approval clearance,
        Hash256 sheet,
        VaultKey key,
        VaultState state
    )
    {
        if (!VerdictStatement.FromApproval(clearance, sheet).Is(out var verdict, out var refusal))
            return refusal;
        return certificates
            .Cache.Parse(clearance.Certificate.Span)
            .Then(certificate => certificates.Now(certificate, CertificateRole.Client, state.Authorities!))
            .Then(client => VerdictCheck.SpeaksFor(key.Policies.Current, client, verdict.Statement, verdict.Signature.Span))
            .Then<(ImmutableArray<string>, bool)>(screeners => (screeners, verdict.Statement.IsFresh(clock.Now)));
    }
}
