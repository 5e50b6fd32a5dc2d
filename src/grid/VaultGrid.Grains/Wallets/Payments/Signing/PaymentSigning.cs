using System.Diagnostics;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Grains.Approvals;
using VaultGrid.Grains.Screenings;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Json;
using VaultGrid.Model.Rules;
using static VaultGrid.Grains.Wallets.PaymentPhase;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Brings an account's transactions to their signatures. Each step starts from what is stored of payment and request, so any may be
/// repeated after a crash.
/// </summary>
internal sealed partial class PaymentSigning(
    IGrainFactory grains,
    WalletRequests requests,
    IChainAccount onChain,
    AccountState ledger,
    PaymentScreening screening,
    ExternalTransactionCheck strangers,
    TimeProvider time
)
{
    // What only time cures: a delay of the rules, a limit that is used up. Each try is a line of the audit log.
    private static readonly TimeSpan RefusedPause = TimeSpan.FromMinutes(1);

    // A try of a frozen key, or of held funds, reaches no enclave.
    private static readonly TimeSpan FrozenPause = TimeSpan.FromSeconds(5);

    private readonly RequestLocks _locks = new();

    /// <summary>
    /// Takes the transaction that waits for its signature as far as it can go: files its request, has it carried out once it is approved,
    /// gives it up once it can't be.
    /// </summary>
    /// <param name="payment">The payment.</param>
    /// <param name="isNews">True where an approval has just come, which may cure a refusal.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public async Task<Payment> AdvanceAsync(Payment payment, bool isNews, CancellationToken cancellationToken)
    {
        if (payment.Pending() is not { } version || payment.IsCarried())
            return payment;
        var now = time.GetUtcNow();
        return payment.Phase() switch
        {
            Included => await WithdrawAsync(payment, "it is in a block already", cancellationToken),

            // What may have been paid doesn't expire.
            SpentBeforeCaller or SpentBeforeRequest => payment,
            not Unknown when now > version.Expires => await ExpireAsync(payment, version, cancellationToken),

            Inquiring or AwaitsRepetition or CallerAwaitsScreening or AwaitsCaller or AwaitsBatch => payment,
            GivesWay or AwaitsApprovals => await WithOpenRequestAsync(OnceApprovedAsync),
            Renumbered => await WithOpenRequestAsync(_ => SignRenumberedAsync(payment, cancellationToken)),
            FillsGap => await WithOpenRequestAsync(CoveredAsync),
            AwaitsReplacement or Unknown when version.RequestId is null => payment,
            AwaitsReplacement or Unknown => await WithOpenRequestAsync(version.ApprovedIn is null ? OnceApprovedAsync : CoveredAsync),
            var phase => throw new UnreachableException($"No transaction waits for its signature in the phase {phase}."),
        };

        Task<Payment> OnceApprovedAsync(RequestRecord record) => SignOnceApprovedAsync(payment, version, record, cancellationToken);

        Task<Payment> CoveredAsync(RequestRecord _) => SignCoveredAsync(payment, version, cancellationToken);

        async Task<Payment> WithOpenRequestAsync(Func<RequestRecord, Task<Payment>> sign)
        {
            var id = version.RequestId!.Value;
            using var held = await _locks.TakeAsync(id, cancellationToken);
            _waiting.Remove(id);
            var record = await requests.FindAsync(id, cancellationToken);
            if (record.Report is { State: not RequestState.Open } closed)
                return await CloseAsync(payment, version, closed);
            return !isNews && WasJustRefused(record.Report, now) ? Waits(payment, id) : await sign(record);
        }
    }

    /// <summary>True where another site has seen its request and approvals, with which it can have it signed and send it.</summary>
    public bool MayBeSentElsewhere(Payment payment) =>
        payment.NeedsRequest() && payment.Versions[0].MayBeSigned && IsAcrossSites(payment.Versions[0]);

    /// <summary>Gives up a transaction whose request a later policy has ended.</summary>
    public async Task SupersedeAsync(Payment payment, string why, CancellationToken cancellationToken)
    {
        if (await strangers.LookAndHoldAsync(payment) is not null)
            return;
        var version = payment.Pending()!;
        var id = version.RequestId!.Value;
        using var held = await _locks.TakeAsync(id, cancellationToken);
        await MarkLostAnswerAsync(payment, version, cancellationToken);
        var withdrawn = await requests.GrainOf(id).WithdrawAsync(SubmissionOf(payment, version), why, cancellationToken);
        if (withdrawn.Refusal?.ToRefusal().Code.IsRetriable() is true)
            return;
        if (withdrawn.Value is { } ended && EndedByItself(ended))
            await CloseAsync(payment, version, ended);
        else
            await ledger.ChangeAsync(payment.Id, current => current.Superseded(version, why));
    }

    /// <summary>To be asked before a payment is dropped: its caller or another site may have sent it, and then it is unknown.</summary>
    public async Task<Outcome<Payment>> LookLastAsync(Payment payment, CancellationToken cancellationToken)
    {
        if (payment.NeedsRequest() && IsAcrossSites(payment.Versions[0]))
            payment = await MarkLostAnswerAsync(payment, payment.Versions[0], cancellationToken);
        if (payment.Phase() is not (CallerAwaitsScreening or AwaitsCaller or SpentBeforeCaller) && !MayBeSentElsewhere(payment))
            return await strangers.LookAndHoldAsync(payment) is { } equalled ? equalled : payment;
        if (!(await onChain.LookAsync(cancellationToken)).Is(out var find, out var refusal))
            return refusal;
        if (await find(payment) is not ({ } sighting and not Sighting.Unanswered))
            return new Refusal(RefusalCode.ChainUnavailable, "the blockchain nodes don't say whether its signer has sent it");
        var seen = await ledger.ChangeAsync(payment.Id, current => current.Awaits(payment.Versions[0]) ? current.After(sighting) : current);
        return await strangers.LookAndHoldAsync(seen) is { } held ? held : seen;
    }

    /// <summary>
    /// Gives up the transaction that waits for its signature. Its request is closed first; where that has just been carried out, the
    /// signature is kept instead.
    /// </summary>
    public Task<Payment> WithdrawAsync(Payment payment, string why, CancellationToken cancellationToken) =>
        WithdrawAsync(payment, why, freesId: false, cancellationToken);

    /// <summary>The same; a payment that is dropped by it may give its id back. One that may be signed is then left as it is.</summary>
    public async Task<Payment> WithdrawAsync(Payment payment, string why, bool freesId, CancellationToken cancellationToken)
    {
        if (payment.Pending() is not { } version)
            return payment;

        // Whoever found the request closed before the payment is changed would drop it, and keep its id.
        using var held = freesId && version.RequestId is { } closing ? await _locks.TakeAsync(closing, cancellationToken) : default;
        if (freesId && await MarkLostAnswerAsync(payment, version, cancellationToken) is { Versions: [{ MayBeSigned: true }] } doubted)
            return doubted;
        if (
            version.RequestId is { } id
            && (await requests.GrainOf(id).WithdrawAsync(SubmissionOf(payment, version), why, cancellationToken)).Value is { } ended
            && EndedByItself(ended)
        )
            return await CloseAsync(payment, version, ended);
        return await CloseApprovedAsync(
            await ledger.ChangeAsync(payment.Id, current => current.Without(version, why, freesId)),
            cancellationToken
        );
    }

    /// <summary>Closes the request that a payment waits for, and leaves the payment as it is, but for a signature that was made.</summary>
    public async Task CloseRequestAsync(Payment payment, string why, CancellationToken cancellationToken)
    {
        if (payment.Pending() is not { RequestId: { } id } version || payment.IsCarried())
            return;
        var closed = await requests.GrainOf(id).WithdrawAsync(SubmissionOf(payment, version), why, cancellationToken);
        if (closed.Value is { State: RequestState.Done } done)
            await CloseAsync(payment, version, done);
    }

    /// <summary>Takes a signature that the caller brings, with the own call that made it where that names gaps.</summary>
    public async Task<Outcome<Payment>> AcceptAsync(Payment payment, ReadOnlyMemory<byte> bytes, ReadOnlyMemory<byte> call)
    {
        if (payment.Batch?.Carrier is not null)
            return new Refusal(RefusalCode.WalletSignature, "a batch's transaction is signed under its approvals, and not brought");
        if (payment.IsInquiry())
            return new Refusal(RefusalCode.WalletSignature, "the payment has no nonce until it is cleared, and its order is repeated");

        // Another payment may have taken its draft's nonce, and have the very same bytes.
        if (payment.Phase() is GivesWay)
            return new Refusal(RefusalCode.WalletSignature, "the payment has no nonce until it is approved; the wallet then has it signed");
        if (payment.Pending() is { } version && onChain.Verify(version, bytes.Span) is { } signed)
        {
            if (await ledger.Siblings.AdmitAsync(payment, signed.Hash!) is { } taken)
                return taken;

            // A nonce was given after all strangers below it were known. Coins exclude only a stranger that spent the same.
            if (payment.Nonce is null && await strangers.HoldAsync(payment, signed.Hash) is { } held)
                return held;
            payment = await StoreSignatureAsync(payment, signed, call);
            if (payment.LastSigned()?.Hash == signed.Hash)
                return payment;
        }

        if (payment.State == PaymentState.Dropped)
            return new Refusal(RefusalCode.WalletConflict, $"the payment was dropped ({payment.Detail}); destroy its signed transaction");
        if (payment.HasEnded() || payment.Versions.Any(known => !known.Raw.IsEmpty && onChain.Verify(known, bytes.Span) is not null))
            return payment;
        var why = $"this is not the transaction that the payment waits for, signed by {ledger.Account.Address}";
        return new Refusal(RefusalCode.WalletSignature, onChain.SigningHint is { } hint ? $"{why}; {hint}" : why);
    }

    // Its own end counts, not the withdrawal. A rejection hides whether an answer was lost before, so no caller frees its id.
    private static bool EndedByItself(RequestReport report) => report.State == RequestState.Done || report.IsRejected();

    private static SignRequest RequestOf(PaymentVersion version) => (SignRequest)RecentRequests.Read(version.Request.Span).Value.Request;

    private static SubmitRequest SubmissionOf(Payment payment, PaymentVersion version) =>
        new(version.Request, RequestOf(version).Subject is SigningSubject.Document ? version.Transaction : default, payment.Caller);

    private bool IsAcrossSites(PaymentVersion version) => requests.HasOtherSites && requests.IsAcrossSites(RequestOf(version));

    // An answer may be lost. Across sites no refusal shows that other holders didn't sign.
    private bool MayBeSignedDespite(Refused refused, PaymentVersion version) =>
        refused.ToRefusal().Code.IsRetriable() || IsAcrossSites(version) || IsKeptOtherwise(refused, version);

    private async Task<Payment> ExpireAsync(Payment payment, PaymentVersion version, CancellationToken cancellationToken)
    {
        if (!(await LookLastAsync(payment, cancellationToken)).Is(out var seen, out _))
            return payment;
        return seen.State == PaymentState.Unknown
            ? seen
            : await WithdrawAsync(payment, $"nobody had signed it when it expired at {UtcTime.Format(version.Expires)}", cancellationToken);
    }

    private static bool WasJustRefused(RequestReport? report, DateTimeOffset now) =>
        report is { Refusal: { } refused } && !refused.ToRefusal().Code.IsRetriable() && now.IsWithin(PauseAfter(refused), report.Changed);

    private static TimeSpan PauseAfter(Refused refused) =>
        refused.ToRefusal().Code is RefusalCode.KeyFrozen or RefusalCode.ScreeningHeld || Spending.IsNotYet(refused.Detail)
            ? FrozenPause
            : RefusedPause;

    // Files the transaction's own request, and has it carried out once its approvals may suffice.
    private async Task<Payment> SignOnceApprovedAsync(
        Payment payment,
        PaymentVersion version,
        RequestRecord record,
        CancellationToken cancellationToken
    )
    {
        var id = version.RequestId!.Value;
        if (record.Report is null)
            return (await requests.SubmitAsync(id, SubmissionOf(payment, version), cancellationToken)).Refusal is { } unfiled
                ? await NoteAsync(payment, version, unfiled.Detail)
                : Waits(payment, id);
        if (record is { Approvals.IsEmpty: true, HasLapsed: false })
            return Waits(payment, id);
        var (lack, delay) = await LackAsync(payment, version, record.Approvals, cancellationToken);
        lack ??= (await strangers.HoldSigningAsync(payment))?.Detail;
        if (lack is not null)
            return Waits(await NoteAsync(payment, version, lack), id);

        if (payment.GivesWay)
        {
            if (!(await PlaceAsync(payment, record.Approvals, delay, cancellationToken)).Is(out var placed, out var unplaced))
                return Waits(await NoteAsync(payment, version, unplaced.Detail), id);
            if (!placed.Awaits(version))
                return await AdvanceAsync(placed, isNews: true, cancellationToken);
        }

        var answer = await requests.GrainOf(id).ExecuteAsync(cancellationToken);
        if (answer.Value is { } done)
            return await CloseAsync(payment, version, done);

        if (MayBeSignedDespite(answer.Refusal!, version))
            await MarkPerhapsSignedAsync(payment, version);
        return await NoteAsync(payment, version, answer.Refusal!.Detail);
    }

    // A replacement or a filler, which the approvals of another request cover.
    private async Task<Payment> SignCoveredAsync(Payment payment, PaymentVersion version, CancellationToken cancellationToken)
    {
        var approved = version.ApprovedIn!.Value;
        var first = await requests.FindWithoutLapsedAsync(approved, cancellationToken);
        var command = new ExecuteRequest(SubmissionOf(payment, version), first.Approvals);
        if (
            (await requests.GrainOf(version.RequestId!.Value).ExecuteApprovedAsync(command, cancellationToken))
                .ToOutcome()
                .Is(out var done, out var refusal)
        )
            return await CloseAsync(payment, version, done);
        return await (
            refusal.Code.IsRetriable() || refusal.Code is RefusalCode.PolicyWaiting or RefusalCode.ScreeningWaits or RefusalCode.KeyFrozen
                ? NoteAsync(payment, version, refusal.Detail)
                : WithdrawAsync(payment, refusal.Detail, cancellationToken)
        );
    }

    // The lack is null if the approvals may suffice. The delay is that of its permit, as if it began now.
    private async Task<(string? Lack, TimeSpan Delay)> LackAsync(
        Payment payment,
        PaymentVersion version,
        ImmutableArray<GivenApproval> approvals,
        CancellationToken cancellationToken
    )
    {
        // It takes no nonce and begins no delay meanwhile, so it can still be cancelled without a signature.
        if (await requests.CheckFrozenAsync(RequestOf(version)) is { } frozen)
            return (frozen.Detail, default);
        if (await requests.FindPolicyAsync(RequestOf(version), cancellationToken) is not { } policy)
            return default;
        var approvers = requests.ApproversOf(approvals);
        var counted = ApprovalCheck.WhoCounts(approvers, policy);
        var (lack, delay) = LackOf(policy, payment, version, counted);
        if (lack is null && payment.GivesWay && policy.Rules?.DepositScreener is not null)
            return ((await requests.CheckFundsAsync(version.RequestId!.Value, approvals, cancellationToken))?.Detail, delay);
        return (lack is not null && counted.Length < approvers.Length ? $"{lack}; {policy.Passkeys!.Condition}" : lack, delay);
    }

    private (string? Lack, TimeSpan Delay) LackOf(
        KeyPolicy policy,
        Payment payment,
        PaymentVersion version,
        ImmutableArray<PolicyAdmin> approvers
    )
    {
        if (policy.Rules is not { } rules)
            return (approvers.Length < policy.Quorum ? $"has {approvers.Length} of {policy.Quorum} approvals" : null, default);

        var (request, address) = (RequestOf(version), ledger.Account.Address);
        var reading = SigningReader.Read(request.Subject, request.Path, version.Transaction.Span, rules.Book).Value.SeenBy(address);
        var claim = new RuleClaim { Approvers = approvers, Now = time.GetUtcNow() };
        if (rules.Judge(reading, address, policy.Quorum) is not Judgement.Permitted permitted)
            return default;
        return permitted.Settlement.Decide(claim, _ => true) switch
        {
            RuleVerdict.Lacking { Permits: [{ Lack: RuleLack.Ended }, ..] } => (
                "its permit has ended, so no approval helps: cancel it",
                default
            ),
            RuleVerdict.Lacking => ($"has {approvers.Length} of the approvals that the rules ask for", default),
            RuleVerdict.Waiting waiting => (null, waiting.Until - waiting.Now),
            RuleVerdict.Unscreened when PaymentScreening.IsOpen(payment) => (payment.Screening!.Hindrance()?.Detail, default),
            _ => default,
        };
    }

    // Anybody with the right may have had the request carried out, and lost the answer.
    private async Task<Payment> MarkLostAnswerAsync(Payment payment, PaymentVersion version, CancellationToken cancellationToken) =>
        version.RequestId is { } id
        && (await requests.FindStoredAsync(id, cancellationToken)).Report?.Refusal is { } refused
        && MayBeSignedDespite(refused, version)
            ? await MarkPerhapsSignedAsync(payment, version)
            : await ledger.GetAsync(payment.Id);

    private Task<Payment> StoreSignatureAsync(Payment payment, PaymentVersion signed, ReadOnlyMemory<byte> call = default) =>
        ledger.ChangeAsync(payment.Id, current =>
        {
            var next = current.WithSignature(signed, version => Nonces.NonceOf(version));
            return current.Awaits(signed) && GapPermit.IsCallFor(current, call) ? GapPermit.Keep(next, call) : next;
        });

    private Task<Payment> MarkPerhapsSignedAsync(Payment payment, PaymentVersion version) =>
        ledger.ChangeAsync(payment.Id, current => current.Awaits(version) ? current.PerhapsSigned() : current);

    private Task<Payment> NoteAsync(Payment payment, PaymentVersion version, string detail) =>
        ledger.ChangeAsync(payment.Id, current =>
            current.Awaits(version) ? current with { Detail = LimitAdvice.ForExpiry(detail, version.Expires) } : current
        );

    private async Task<Payment> CloseAsync(Payment payment, PaymentVersion version, RequestReport report) =>
        report.State != RequestState.Done && await strangers.LookAndHoldAsync(payment) is { } held
            ? await NoteAsync(payment, version, held.Detail)
            : await RecordEndAsync(payment, version, report);

    private Task<Payment> RecordEndAsync(Payment payment, PaymentVersion version, RequestReport report)
    {
        if (report.State == RequestState.Refused && report.Refusal!.ToRefusal().Code == RefusalCode.PolicySuperseded)
            return ledger.ChangeAsync(payment.Id, current =>
                (current.Awaits(version) && IsAcrossSites(version) ? current.PerhapsSigned() : current).Superseded(version)
            );

        // One wrong row has a whole batch rejected, and the others must be paid under their ids. Other sites may have signed it.
        if (report.IsRejected())
        {
            var freesId = payment.Batch is not null && (payment.NeedsBatch() || !IsAcrossSites(version));
            return ledger.ChangeAsync(payment.Id, current => current.Rejected(version, report.Refusal!.Detail, freesId));
        }

        if (report.State != RequestState.Done)
        {
            var (why, mayBeSigned) = (RequestDecisions.WhyClosed(report)!.Detail, IsKeptOtherwise(report.Refusal, version));
            return ledger.ChangeAsync(payment.Id, current =>
                (mayBeSigned && current.Awaits(version) ? current.PerhapsSigned() : current).Without(version, why)
            );
        }

        return onChain.Verify(version, SignedOf(version, report).Span) is { } signed
            ? StoreSignatureAsync(payment, signed)
            : ledger.ChangeAsync(payment.Id, current =>
                current.Without(version, $"request {report.RequestId} did not sign this transaction")
            );
    }

    // A signer answers the whole transaction, or else a signature for each of its parts.
    private static ReadOnlyMemory<byte> SignedOf(PaymentVersion version, RequestReport report)
    {
        if (report.Signature is { Transaction.IsEmpty: false } whole)
            return whole.Transaction;
        var request = RequestOf(version);
        KeySignature[] signatures = [.. report.Signatures.Select(part => new KeySignature(part.PublicKey, part.Signature))];
        var assembled = request.Algorithm.Family()!.Assemble(request.Subject, request.Path, version.Transaction.Span, signatures);
        return assembled.Is(out var signed, out _) ? signed : default;
    }
}
