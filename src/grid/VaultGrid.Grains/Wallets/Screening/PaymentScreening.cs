using VaultGrid.Grains.Screenings;
using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Submits an account's payments to screeners when they are ordered, and stores the verdicts on them. This only keeps refused payments from
/// taking nonces: signing demands any missing verdict anyway (<see cref="Approvals.RequestScreening"/>).
/// </summary>
internal sealed class PaymentScreening(
    ScreeningDesk desk,
    IChainAccount onChain,
    AccountState state,
    AccountPolicyReader accountTerms,
    TimeProvider time
)
{
    /// <summary>
    /// Adds a screening to a new payment, if the policy requires one. If the caller signs, the payment's nonce is deferred where possible:
    /// the screener first judges the payment without a nonce (an inquiry), and later the final transaction.
    /// </summary>
    public Payment Begin(Payment payment, bool mayDeferNonce = false)
    {
        if (accountTerms.LastRead is not { Rules.Screeners.IsEmpty: false } terms || payment.IsCarried())
            return payment;
        var caller = payment.NeedsCaller() ? PaymentTerms.ClientNameOf(payment.Caller) : null;
        if (ScreenersOf(payment, terms, caller, caller is null ? terms.Key!.Policy.Admins : []) is not [_, ..] screeners)
            return payment;
        if (mayDeferNonce && caller is not null && onChain is INonceAccount)
            payment = payment with { GivesWay = true, Nonce = null, IsPrompt = false, OfferedGaps = null };
        return WithNewCase(payment, screeners, terms);
    }

    /// <summary>Replaces a payment's screening with a new one for its current transaction.</summary>
    public Payment WithNewCase(Payment payment, ImmutableArray<string> screeners, PaymentTerms terms) =>
        payment.Screened(new Screening(SheetOf(payment, terms).Hash(), screeners, time.GetUtcNow()));

    /// <summary>Refuses a payment that lacks a required clearance. Asks the screener if the verdict is missing or too old.</summary>
    public async Task<Refusal?> RequireVerdictAsync(
        Payment payment,
        ImmutableArray<PolicyAdmin> approvers,
        CancellationToken cancellationToken
    )
    {
        if (payment.Screening?.State == ScreeningState.Refused)
            return payment.Screening.Hindrance();
        if (
            payment.Screening?.IsFresh(time.GetUtcNow()) is true
            || !(await accountTerms.ReadAsync(cancellationToken)).Is(out var terms, out _)
        )
            return null;
        if (
            terms.Rules is not { Screeners.IsEmpty: false }
            || ScreenersOf(payment, terms, caller: null, approvers) is not [_, ..] screeners
        )
            return null;
        if (payment.Screening?.Holds() is true)
            return payment.Screening.Hindrance();
        payment = await state.ChangeAsync(payment.Id, current => current.GivesWay ? WithNewCase(current, screeners, terms) : current);
        await ReadAsync([payment], cancellationToken);
        return (await state.GetAsync(payment.Id)).Screening?.Hindrance();
    }

    /// <summary>Opens these payments' screening cases, or reads their verdicts. Returns true if any screening changed.</summary>
    public async Task<bool> ReadAsync(IEnumerable<Payment> payments, CancellationToken cancellationToken)
    {
        if (payments.Where(ScreenedPayments.NeedsVerdictToSign).ToList() is not [_, ..] open)
            return false;
        var stored = (await desk.Store.FindAsync(open.Select(payment => payment.Screening!.Id), cancellationToken)).ToDictionary(one =>
            one.Screening.Id
        );
        var changes = new List<(string, Func<Payment, Payment>)>();
        foreach (var some in open.Chunk(WalletLimits.Questions))
        {
            var standings = await Task.WhenAll(
                some.Select(payment => ReadOrOpenCaseAsync(payment, stored.GetValueOrDefault(payment.Screening!.Id), cancellationToken))
            );
            foreach (var (payment, standing) in some.Zip(standings))
            {
                if (standing is not null && Progress(standing) != Progress(payment.Screening!))
                    changes.Add(
                        (payment.Id, current =>
                            ScreenedPayments.NeedsVerdictToSign(current) && current.Screening!.Id == standing.Id
                                ? current.Screened(standing)
                                : current
                        )
                    );
            }
        }

        await state.ChangeAsync(changes);
        return changes.Count > 0;

        static (ScreeningState, DateTimeOffset?) Progress(Screening screening) =>
            (screening.State, screening.Verdicts.LastOrDefault()?.Time);
    }

    private ImmutableArray<string> ScreenersOf(Payment payment, PaymentTerms terms, string? caller, ImmutableArray<PolicyAdmin> approvers)
    {
        var transaction = payment.Versions[0].Transaction;
        return terms.Explain(onChain.SubjectOf(transaction), transaction, payment.PayeePath).Is(out var reading, out _)
            ? terms.ScreenersOf(reading, caller, approvers, time.GetUtcNow())
            : [];
    }

    private ScreeningSheet SheetOf(Payment payment, PaymentTerms terms)
    {
        var (version, path) = (payment.Versions[0], DerivationPath.Parse(state.Account.Path).Value);
        var reading = SigningReader.Read(onChain.SubjectOf(version.Transaction), path, version.Transaction.Span, terms.Tokens).Value;
        var request = version.RequestId is null ? null : RecentRequests.Read(version.Request.Span).Value;
        var sheet = ScreeningSheet.Of(terms.Key!.Key, reading, request);
        return payment.AwaitsNonceAfterScreening()
            ? sheet with
            {
                Kind = SheetKind.Inquiry,
                Uses = [FormattableString.Invariant($"order/{payment.Account}/{payment.Id}/{payment.Ordered.ToUnixTimeMilliseconds()}")],
            }
            : sheet;
    }

    // Returns null if the key is unavailable, or a new policy describes the payment differently to screeners.
    private async Task<Screening?> ReadOrOpenCaseAsync(Payment payment, ScreeningCase? stored, CancellationToken cancellationToken)
    {
        var asked = payment.Screening!;
        if (
            stored is not null
            && (stored.Account, stored.Payment) == (payment.Account, payment.Id)
            && stored.Expires >= payment.Versions[0].Expires
            && !stored.Screening.IsFromBefore(asked.Asked)
            && !asked.Screeners.Except(stored.Screening.Screeners).Any()
        )
            return stored.Screening;
        if (
            !(await accountTerms.ReadAsync(cancellationToken)).Is(out var terms, out _)
            || SheetOf(payment, terms).ToBytes() is var sheet && ScreeningSheet.HashOf(sheet) != asked.Id
        )
            return null;
        return await desk.AskAsync(
            new ScreeningCase
            {
                Screening = new Screening(asked.Id, asked.Screeners, asked.Asked),
                Sheet = sheet,
                Key = terms.Key!.Key,
                Clusters = terms.Key.Clusters,
                Effects = payment.Batch?.Carrier is null
                    ? payment.Effects
                    : [.. state.PaymentsSharingTransaction(payment).SelectMany(payout => payout.Effects)],
                Account = payment.Account,
                Payment = payment.Id,
                Purpose = payment.Purpose,
                Expires = payment.Versions[0].Expires,
            },
            cancellationToken
        );
    }
}
