using VaultGrid.Grains.Screenings;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Has an account's payments screened from when they are ordered, and keeps on each where that stands. It only spares payments a nonce and
/// enclaves a refusal: whatever it misses, the payment's request asks for (<see cref="Approvals.RequestScreening"/>).
/// </summary>
internal sealed class PaymentScreening(
    ScreeningDesk desk,
    IChainAccount onChain,
    AccountState ledger,
    PaymentWriter writer,
    TimeProvider time
)
{
    /// <summary>True while a verdict decides on its first signature.</summary>
    public static bool IsOpen(Payment payment) =>
        payment is { Screening: not null, State: PaymentState.AwaitsSignature } && !payment.IsCarried();

    /// <summary>
    /// True for a caller with a screened permit. It signs at once like others, but can't give its orders their short life.
    /// </summary>
    public static bool IsScreenedCaller(string caller, PaymentTerms terms) =>
        terms.Rules?.Rules.Any(rule => rule.Screener is not null && rule.Callers.Contains(NameOf(caller))) is true;

    /// <summary>
    /// A new payment with its screening, where no permit does without one. A verdict names the nonce, and an own call has no keepers. So
    /// one that the wallet may move waits without a nonce, under an inquiry.
    /// </summary>
    public Payment Begin(Payment payment, bool mayMove = false)
    {
        if (writer.Terms is not { Rules.Screeners.IsEmpty: false } terms || payment.IsCarried())
            return payment;
        var caller = payment.NeedsCaller() ? NameOf(payment.Caller) : null;
        if (ScreenersOf(payment, terms, caller, caller is null ? terms.Key!.Policy.Admins : []) is not [_, ..] screeners)
            return payment;
        if (mayMove && caller is not null && onChain is INonceAccount)
            payment = payment with { GivesWay = true, Nonce = null, IsPrompt = false, OfferedGaps = null };
        return Asking(payment, screeners, terms);
    }

    /// <summary>The payment, about to be screened anew as it is.</summary>
    public Payment Asking(Payment payment, ImmutableArray<string> screeners, PaymentTerms terms) =>
        payment.Screened(new Screening(SheetOf(payment, terms).Hash(), screeners, time.GetUtcNow()));

    /// <summary>Why an approved payment must not take a nonce yet. Asks where a verdict is lacking, or old.</summary>
    public async Task<Refusal?> HindranceAsync(Payment payment, ImmutableArray<PolicyAdmin> approvers, CancellationToken cancellationToken)
    {
        if (payment.Screening?.State == ScreeningState.Refused)
            return payment.Screening.Hindrance();
        if (payment.Screening?.IsFresh(time.GetUtcNow()) is true || !(await writer.TermsAsync(cancellationToken)).Is(out var terms, out _))
            return null;
        if (
            terms.Rules is not { Screeners.IsEmpty: false }
            || ScreenersOf(payment, terms, caller: null, approvers) is not [_, ..] screeners
        )
            return null;
        if (payment.Screening?.Holds() is true)
            return payment.Screening.Hindrance();
        payment = await ledger.ChangeAsync(payment.Id, current => current.GivesWay ? Asking(current, screeners, terms) : current);
        await ReadAsync([payment], cancellationToken);
        return (await ledger.GetAsync(payment.Id)).Screening?.Hindrance();
    }

    /// <summary>Opens the cases of these payments, or reads their verdicts. True where one has changed.</summary>
    public async Task<bool> ReadAsync(IEnumerable<Payment> payments, CancellationToken cancellationToken)
    {
        if (payments.Where(IsOpen).ToList() is not [_, ..] open)
            return false;
        var stored = (await desk.Store.FindAsync(open.Select(payment => payment.Screening!.Id), cancellationToken)).ToDictionary(one =>
            one.Screening.Id
        );
        var changes = new List<(string, Func<Payment, Payment>)>();
        foreach (var some in open.Chunk(WalletLimits.Questions))
        {
            var standings = await Task.WhenAll(
                some.Select(payment => StandingAsync(payment, stored.GetValueOrDefault(payment.Screening!.Id), cancellationToken))
            );
            foreach (var (payment, standing) in some.Zip(standings))
            {
                if (standing is not null && Progress(standing) != Progress(payment.Screening!))
                    changes.Add(
                        (payment.Id, current =>
                            IsOpen(current) && current.Screening!.Id == standing.Id ? current.Screened(standing) : current
                        )
                    );
            }
        }

        await ledger.ChangeAsync(changes);
        return changes.Count > 0;

        static (ScreeningState, DateTimeOffset?) Progress(Screening screening) =>
            (screening.State, screening.Verdicts.LastOrDefault()?.Time);
    }

    // The request history names a forwarded caller "CLIENT via RELAY".
    public static string NameOf(string caller) =>
        CertificateIdentity.Parse(caller.Split(' ')[0]).Is(out var client, out _) ? client.Name : caller;

    private ImmutableArray<string> ScreenersOf(Payment payment, PaymentTerms terms, string? caller, ImmutableArray<PolicyAdmin> approvers)
    {
        var transaction = payment.Versions[0].Transaction;
        return terms.Explain(onChain.SubjectOf(transaction), transaction, payment.PayeePath).Is(out var reading, out _)
            ? terms.ScreenersOf(reading, caller, approvers, time.GetUtcNow())
            : [];
    }

    private ScreeningSheet SheetOf(Payment payment, PaymentTerms terms)
    {
        var (version, path) = (payment.Versions[0], DerivationPath.Parse(ledger.Account.Path).Value);
        var reading = SigningReader.Read(onChain.SubjectOf(version.Transaction), path, version.Transaction.Span, terms.Tokens).Value;
        var request = version.RequestId is null ? null : RecentRequests.Read(version.Request.Span).Value;
        var sheet = ScreeningSheet.Of(terms.Key!.Key, reading, request);
        return payment.IsInquiry()
            ? sheet with
            {
                Kind = SheetKind.Inquiry,
                Uses = [FormattableString.Invariant($"order/{payment.Account}/{payment.Id}/{payment.Ordered.ToUnixTimeMilliseconds()}")],
            }
            : sheet;
    }

    // Null where its key is away, or a new policy reads it otherwise.
    private async Task<Screening?> StandingAsync(Payment payment, ScreeningCase? stored, CancellationToken cancellationToken)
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
            !(await writer.TermsAsync(cancellationToken)).Is(out var terms, out _)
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
                    : [.. ledger.WithPayouts(payment).SelectMany(payout => payout.Effects)],
                Account = payment.Account,
                Payment = payment.Id,
                Purpose = payment.Purpose,
                Expires = payment.Versions[0].Expires,
            },
            cancellationToken
        );
    }
}
