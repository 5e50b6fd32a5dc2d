using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Client;

/// <summary>
/// Pays from one account without people, where the rules of its key have a permit for the caller (docs/build/rules.md). The wallet builds
/// each transaction; it is compared with the order here, signed by the caller's own call, and handed back. Thread-safe; it knows the tokens
/// and screeners that the policy had when it was opened, and needn't be opened again for new payees or prices.
/// </summary>
public sealed class OwnCallPayer
{
    // By so short a life the wallet knows an order that is to be signed at once. It frees one that holds later payments up.
    private static readonly TimeSpan Life = TimeSpan.FromMinutes(10);

    // As long as approvals cover speed-ups and a cancellation.
    private static readonly TimeSpan ReplacementsLife = TimeSpan.FromDays(1);

    // Enough for a screener that answers by itself.
    private static readonly TimeSpan ScreenersPatience = TimeSpan.FromSeconds(5),
        ScreeningPoll = TimeSpan.FromMilliseconds(100);

    private readonly IVaultGrid _grid;
    private readonly TlsIdentity _identity;
    private readonly WalletAccountStatus _account;
    private readonly KeyPolicy _policy;
    private readonly GridVerifier? _verifier;
    private readonly TimeProvider _time;

    private OwnCallPayer(IVaultGrid grid, TlsIdentity identity, WalletAccountStatus account, KeyPolicy policy, GridVerifier? verifier)
    {
        (_grid, _identity, _account, _policy, _verifier) = (grid, identity, account, policy, verifier);
        _time = verifier?.Time ?? TimeProvider.System;
    }

    internal WalletAccountStatus Account => _account;

    /// <summary>The family of the account's chain: an account of an unknown one doesn't open.</summary>
    internal ChainFamily Family => ChainFamilies.Of(_account.Chain).Value;

    internal KeyPolicy Policy => _policy;

    internal TokenBook Tokens => _policy.Rules?.Book ?? TokenBook.BuiltIn;

    /// <summary>Is shown the id and the unsigned transaction of each order before a call is made for it, and may forbid that.</summary>
    internal Func<string, ReadOnlyMemory<byte>, CancellationToken, Task<Refusal?>>? Guard { get; private init; }

    /// <summary>Looks an account and its key up.</summary>
    public static async Task<Outcome<OwnCallPayer>> OpenAsync(
        IVaultGrid grid,
        TlsIdentity identity,
        string account,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(grid);
        if (!(await grid.Wallet.GetAccountAsync(account, cancellationToken).ConfigureAwait(false)).Is(out var found, out var refusal))
            return refusal;
        if (ChainFamilies.Of(found.Chain).Refusal is { } unknown)
            return unknown;
        return (await AccountPolicy.FindAsync(grid, found, cancellationToken).ConfigureAwait(false)).Then<OwnCallPayer>(
            payer => new OwnCallPayer(grid, identity, payer.Account, payer.Policy, verifier: null)
        );
    }

    /// <summary>
    /// The same with pins: enclaves sign the account's address and its key's policy, or it doesn't open. It goes by the verifier's clock.
    /// </summary>
    public static async Task<Outcome<OwnCallPayer>> OpenAsync(
        IVaultGrid grid,
        TlsIdentity identity,
        string account,
        GridVerifier verifier,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(verifier);
        if (!(await OpenAsync(grid, identity, account, cancellationToken).ConfigureAwait(false)).Is(out var payer, out var refusal))
            return refusal;
        if (
            !(await verifier.VerifyAccountAsync(account, payer._account, cancellationToken).ConfigureAwait(false)).Is(
                out var found,
                out refusal
            )
        )
            return refusal;
        var stated = await verifier
            .VerifyPolicyAsync(found.Key!.Value, found.Clusters, payer._policy, cancellationToken)
            .ConfigureAwait(false);
        return stated.Then<OwnCallPayer>(_ => new OwnCallPayer(grid, identity, payer._account, payer._policy, verifier));
    }

    /// <summary>
    /// Builds and explains a payment, and orders nothing. Refuses with <c>policy.rules</c> what no permit lets this caller sign, and
    /// what a <c>total</c> has no room for now.
    /// </summary>
    public async Task<Outcome<PaymentStatus>> PreviewAsync(PaymentOrder order, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(order);
        var built = await _grid
            .Wallet.PreviewAsync(_account.Name, order with { CallerSigns = true }, cancellationToken)
            .ConfigureAwait(false);
        if (
            !built.Is(out var payment, out var refusal)
            || !PaymentCheck.Check(_account, payment, order, Tokens).Is(out var asked, out refusal)
        )
            return refusal;
        if (payment.ExpectedRefusal() is { } shortage)
            return shortage;

        // Payees and prices change while a payer lives. A preview grants nothing, so the grid's word will do.
        if (!(await AccountPolicy.FindAsync(_grid, _account, cancellationToken).ConfigureAwait(false)).Is(out var today, out refusal))
            return refusal;
        if (today.Policy.Rules is not { } rules)
            return payment;

        var reading = SigningReader.Read(asked.Subject, asked.Path, payment.Unsigned!.Value.Span, Tokens).Value.SeenBy(_account.Address);
        var claim = new RuleClaim { Caller = _identity.Certificate.Identity.Name, Now = _time.GetUtcNow() };
        return
            rules.Judge(reading, _account.Address, today.Policy.Quorum) is Judgement.Permitted permitted
            && permitted.Settlement.Decide(claim, use => use.Amount <= use.Limit.Most) is RuleVerdict.Admitted or RuleVerdict.Unscreened
            ? payment
            : OwnCallWarnings.AddTo(
                new(RefusalCode.PolicyRules, $"no permit of '{_account.KeyId}' lets '{claim.Caller}' sign this by its own call"),
                reading
            );
    }

    /// <summary>
    /// Orders a payment and signs it, by a call that also covers its speed-ups and its cancellation up to its fee ceiling, for a
    /// day or until the order expires.
    /// After any failure, repeat it with the same order. One that the rules refuse keeps neither a nonce nor its id.
    /// One that still waits for screening after five seconds is answered <c>unsigned</c>: repeat it once it is cleared.
    /// </summary>
    public async Task<Outcome<PaymentStatus>> PayAsync(PaymentOrder order, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(order);
        order = order with { FillGaps = order.FillGaps ?? true };

        // A person may have to look at a screened one, which holds no nonce meanwhile.
        var isScreened =
            _policy.Rules?.Rules.Any(rule => rule.Screener is not null && rule.Callers.Contains(_identity.Certificate.Identity.Name))
            is true;
        var placed = order with { CallerSigns = true, Expires = order.Expires ?? (isScreened ? null : _time.GetUtcNow() + Life) };
        for (var begun = _time.GetTimestamp(); ; await Task.Delay(ScreeningPoll, _time, cancellationToken).ConfigureAwait(false))
        {
            var ordered = await _grid.Wallet.SendAsync(_account.Name, placed, cancellationToken).ConfigureAwait(false);
            if (!ordered.Is(out var payment, out _) || payment.State != PaymentStates.Unsigned)
                return ordered;
            if (payment is not { Unsigned: null, RequestId: null, Screening: not null })
                return await SignOrFreeAsync(_account, payment, order, payeePath: null, cancellationToken).ConfigureAwait(false);
            if (_time.GetElapsedTime(begun) > ScreenersPatience)
                return payment;
        }
    }

    /// <summary>
    /// Signs the transaction that a payment waits for, such as a replacement, as far as it does what the payment says. Of a call with data,
    /// the rules alone judge the data. A speed-up or cancellation that is refused is taken back.
    /// </summary>
    public async Task<Outcome<PaymentStatus>> SignAsync(PaymentStatus payment, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(payment);
        var signed = await SignAsync(_account, payment, order: null, payeePath: null, cancellationToken).ConfigureAwait(false);
        if (
            IsRefusedForLong(signed.Refusal) && payment is { RequestId: null, State: not PaymentStates.Unsigned, Unsigned: { } replacement }
        )
        {
            var declined = new SignedPayment(replacement) { Declined = true };
            _ = await _grid.Wallet.SubmitSignedAsync(_account.Name, payment.Id, declined, cancellationToken).ConfigureAwait(false);
        }

        return signed;
    }

    internal OwnCallPayer GuardedBy(Func<string, ReadOnlyMemory<byte>, CancellationToken, Task<Refusal?>> guard) =>
        new(_grid, _identity, _account, _policy, _verifier) { Guard = guard };

    /// <summary>Signs; a payment whose first transaction is refused gives its nonce and its id back.</summary>
    internal async Task<Outcome<PaymentStatus>> SignOrFreeAsync(
        WalletAccountStatus from,
        PaymentStatus payment,
        PaymentOrder order,
        DerivationPath? payeePath,
        CancellationToken cancellationToken
    )
    {
        var signed = await SignAsync(from, payment, order, payeePath, cancellationToken).ConfigureAwait(false);
        if (IsRefusedForLong(signed.Refusal) && payment is { RequestId: null, State: PaymentStates.Unsigned })
            _ = await _grid
                .Wallet.CancelAsync(from.Name, payment.Id, new ReplacementOrder { FreeId = true }, cancellationToken)
                .ConfigureAwait(false);
        return signed;
    }

    /// <summary>Signs for any account of the same key.</summary>
    internal async Task<Outcome<PaymentStatus>> SignAsync(
        WalletAccountStatus from,
        PaymentStatus payment,
        PaymentOrder? order,
        DerivationPath? payeePath,
        CancellationToken cancellationToken
    )
    {
        if (payment.Unsigned is not { } transaction)
            return payment;
        if (!PaymentCheck.Check(from, payment, order, Tokens).Is(out var asked, out var refusal))
            return refusal;
        if (order is not null && await CheckNameAsync(order.To, payment.To, cancellationToken).ConfigureAwait(false) is { } misnamed)
            return misnamed;
        if (
            order is not null
            && Guard is not null
            && await Guard(order.Id, transaction, cancellationToken).ConfigureAwait(false) is { } barred
        )
            return barred;
        var gaps = order is { FillGaps: true } && payeePath is null ? PaymentCheck.GapsOf(Family, payment, order) : null;
        asked = asked with { Subject = asked.Subject with { PayeePath = payeePath }, Gaps = gaps };

        // A sweeper checks the deposits again before each replacement, so its call covers none.
        var mayCover = payeePath is null && payment.Sweep is null;
        var dayEnd = _time.GetUtcNow() + ReplacementsLife;
        var replacements =
            mayCover && PaymentCheck.CeilingOf(Family, payment, order) is { } ceiling
                ? new ReplacementTerms(ceiling, order?.Expires < dayEnd ? order.Expires.Value : dayEnd)
                : null;
        var signed = await CallAsync(asked with { Replacements = replacements }, transaction, cancellationToken).ConfigureAwait(false);

        // Silos and enclaves up to 0.5.0 can't read a call that covers replacements.
        if (replacements is not null && signed.Refusal?.Code == RefusalCode.CallMalformed)
            signed = await CallAsync(asked, transaction, cancellationToken).ConfigureAwait(false);
        if (!signed.Is(out var submission, out refusal))
            return refusal;
        return await _grid.Wallet.SubmitSignedAsync(from.Name, payment.Id, submission, cancellationToken).ConfigureAwait(false);
    }

    private async Task<Outcome<SignedPayment>> CallAsync(
        SubjectParameters asked,
        ReadOnlyMemory<byte> transaction,
        CancellationToken cancellationToken
    )
    {
        RequestSubmission? call = null;
        var executed = await CallAgain
            .AskAsync(
                _time,
                () =>
                {
                    call = OwnCall.ToSign(_identity, _account.Key!.Value, _account.Clusters, asked, transaction, _time.GetUtcNow());
                    return _grid.ExecuteApprovedAsync(call, [], cancellationToken);
                },
                cancellationToken
            )
            .ConfigureAwait(false);
        if (!executed.Is(out var status, out var refusal))
            return refusal;
        var signed = new SignedPayment(status.SignedTransaction ?? default);
        return asked is { Gaps: null, Replacements: null } ? signed : signed with { Call = call!.Request };
    }

    // A freeze or a doubt about an earlier transaction can last for days, so nothing is left waiting for its end either.
    private static bool IsRefusedForLong(Refusal? refusal) =>
        refusal
            is { Hold: SigningHold.Blocked or SigningHold.Final }
                or { Code: RefusalCode.KeyFrozen }
                or { Reason.Kind: ReasonKind.PossiblyPaid };

    // The wallet looks a name up. Payees change while a payer lives, so the policy of today says whether it did so truly.
    private async Task<Refusal?> CheckNameAsync(string to, string shownTo, CancellationToken cancellationToken)
    {
        if (OrderedTransfer.PlaceOf(to) is not null)
            return null;
        if (!(await AccountPolicy.FindAsync(_grid, _account, cancellationToken).ConfigureAwait(false)).Is(out var today, out var refusal))
            return refusal;
        if (new RequestComparison(_account, today.Policy).OfName(to, shownTo) is { } difference)
            return new Refusal(RefusalCode.WalletSignature, $"the wallet built another transaction than was ordered: {difference}");
        if (_verifier is null)
            return null;
        var stated = _verifier.VerifyPolicyAsync(_account.Key!.Value, today.Account.Clusters, today.Policy, cancellationToken);
        return (await stated.ConfigureAwait(false)).Refusal;
    }
}

/// <summary>One payment without people.</summary>
public static class OwnCallPayments
{
    /// <summary>Opens an <see cref="OwnCallPayer"/> and pays.</summary>
    public static async Task<Outcome<PaymentStatus>> PayByOwnCallAsync(
        this IVaultGrid grid,
        TlsIdentity identity,
        string account,
        PaymentOrder order,
        CancellationToken cancellationToken
    ) =>
        (await OwnCallPayer.OpenAsync(grid, identity, account, cancellationToken).ConfigureAwait(false)).Is(out var payer, out var refusal)
            ? await payer.PayAsync(order, cancellationToken).ConfigureAwait(false)
            : refusal;
}
