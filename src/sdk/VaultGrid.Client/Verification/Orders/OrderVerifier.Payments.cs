namespace VaultGrid.Client;

// Single payments and their replacements.
public sealed partial class OrderVerifier
{
    /// <summary><see cref="IWallet.SendAsync"/>, verified. A repeated order is compared again, also once it is signed.</summary>
    public async Task<Outcome<VerifiedOrder<PaymentStatus>>> SendAsync(
        string account,
        PaymentOrder order,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(order);
        order = order with { GivesWay = order.GivesWay ?? true };
        return (await Wallet.SendAsync(account, order, cancellationToken).ConfigureAwait(false)).Is(out var payment, out var refusal)
            ? await VerifyAsync(account, order, payment, cancellationToken).ConfigureAwait(false)
            : refusal;
    }

    /// <summary>The same for an order that was sent in another way.</summary>
    public async Task<Outcome<VerifiedOrder<PaymentStatus>>> VerifyAsync(
        string account,
        PaymentOrder order,
        PaymentStatus payment,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(order);
        ArgumentNullException.ThrowIfNull(payment);

        // Its request pays others too, of whom this order says nothing.
        if (payment is { Batch: { } batch, State: PaymentStates.Unsigned })
            return new Refusal(RefusalCode.WalletConflict, $"'{order.Id}' is a payout of batch '{batch}', which waits: repeat that batch");

        // Only a first request has the order's terms, and a repetition may spell them otherwise once it is signed.
        var isFirst = payment.State == PaymentStates.Unsigned;
        var ceiling = Waits(payment) ? (isFirst ? order.FeeCeiling : null) ?? payment.FeeCeiling : null;
        var terms = new OrderTerms(ceiling, !isFirst || order.FillGaps is true, payment.Nonce)
        {
            MayGiveWay = isFirst ? order.GivesWay is true : !Waits(payment),
        };
        var verified = RequestComparison.OfAnswer(order.To, order.Amount, payment.To, payment.Amount) is { } other
            ? Differs($"payment '{order.Id}'", other)
            : await CompareAsync(account, order.Id, payment, order, terms, cancellationToken).ConfigureAwait(false);
        if (verified.Refusal is not { Code: RefusalCode.GridUnverified } refusal)
        {
            // A payout's request, and a cancellation, are compared with what the grid shows.
            return payment.Batch is null && !Cancels(payment)
                ? await TellApproversAsync(verified, cancellationToken).ConfigureAwait(false)
                : verified;
        }

        // Whatever state the answer claims: this drops nothing that is signed.
        var withdrawn = await Wallet.CancelAsync(account, order.Id, Withdrawal, cancellationToken).ConfigureAwait(false);
        return WithAdvice(refusal, payment.RequestId, withdrawn.Refusal is null);
    }

    /// <summary>
    /// Verifies that what a payment waits for does what the payment says. Without the order that is less: a grid may lie in both alike.
    /// </summary>
    public async Task<Outcome<VerifiedOrder<PaymentStatus>>> VerifyAsync(PaymentStatus payment, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(payment);
        var terms = new OrderTerms(payment.FeeCeiling, MayFillGaps: true, payment.Nonce)
        {
            MayGiveWay = payment.State == PaymentStates.Unsigned,
        };
        return Advised(
            await CompareAsync(payment.Account, payment.Id, payment, order: null, terms, cancellationToken).ConfigureAwait(false),
            payment
        );
    }

    /// <summary><see cref="IWallet.SpeedUpAsync"/>, verified: a new request must pay what the payment paid before.</summary>
    public Task<Outcome<VerifiedOrder<PaymentStatus>>> SpeedUpAsync(
        string account,
        string payment,
        ReplacementOrder order,
        CancellationToken cancellationToken
    ) => ReplaceAsync(account, payment, order, cancels: false, cancellationToken);

    /// <summary><see cref="IWallet.CancelAsync"/>, verified: a new request must pay nobody.</summary>
    public Task<Outcome<VerifiedOrder<PaymentStatus>>> CancelAsync(
        string account,
        string payment,
        ReplacementOrder order,
        CancellationToken cancellationToken
    ) => ReplaceAsync(account, payment, order, cancels: true, cancellationToken);

    // A payout in Bitcoin shows no bytes unless it is its batch's first.
    private static bool Waits(PaymentStatus payment) =>
        payment.State == PaymentStates.Unsigned
        || payment.Unsigned is not null
        || (!PaymentStates.IsEnd(payment.State) && payment.Transactions is [.., { Hash: null }]);

    private static bool Cancels(PaymentStatus payment) =>
        payment is { State: not PaymentStates.Unsigned, Transactions: [.., { Cancels: true }] };

    private static Outcome<VerifiedOrder<PaymentStatus>> Advised(Outcome<VerifiedOrder<PaymentStatus>> verified, PaymentStatus payment) =>
        verified.Refusal is { Code: RefusalCode.GridUnverified } refusal
            ? WithAdvice(refusal, payment.RequestId, isWithdrawn: false)
            : verified;

    private async Task<Outcome<VerifiedOrder<PaymentStatus>>> ReplaceAsync(
        string account,
        string id,
        ReplacementOrder order,
        bool cancels,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(order);
        if (!(await Wallet.GetPaymentAsync(account, id, cancellationToken).ConfigureAwait(false)).Is(out var before, out var refusal))
            return refusal;
        var replacing = cancels
            ? Wallet.CancelAsync(account, id, order, cancellationToken)
            : Wallet.SpeedUpAsync(account, id, order, cancellationToken);
        if (!(await replacing.ConfigureAwait(false)).Is(out var payment, out refusal))
            return refusal;
        if (
            Waits(payment)
            && (payment.To, payment.Amount, payment.Asset, payment.Nonce) != (before.To, before.Amount, before.Asset, before.Nonce)
        )
            return Advised(
                Differs($"payment '{id}'", $"it now pays {payment.Amount} {payment.Asset} to {payment.To}, at nonce {payment.Nonce}"),
                payment
            );
        return await VerifyReplacementAsync(
                account,
                id,
                payment,
                order.FeeCeiling ?? before.FeeCeiling,
                cancels || Cancels(before),
                cancellationToken
            )
            .ConfigureAwait(false);
    }

    private async Task<Outcome<VerifiedOrder<PaymentStatus>>> VerifyReplacementAsync(
        string account,
        string id,
        PaymentStatus payment,
        string feeCeiling,
        bool cancels,
        CancellationToken cancellationToken
    )
    {
        if (!Waits(payment))
            return new VerifiedOrder<PaymentStatus>(payment);
        var terms = new OrderTerms(feeCeiling, MayFillGaps: false, payment.Nonce);
        var verified =
            cancels == Cancels(payment)
                ? await CompareAsync(account, id, payment, order: null, terms, cancellationToken).ConfigureAwait(false)
                : Differs($"payment '{id}'", cancels ? "what waits is no cancellation" : "what waits is a cancellation");

        // That a cancellation pays nobody needs no order. Whom a speed-up has to pay is the grid's word.
        return Advised(cancels ? await TellApproversAsync(verified, cancellationToken).ConfigureAwait(false) : verified, payment);
    }

    private async Task<Outcome<VerifiedOrder<PaymentStatus>>> CompareAsync(
        string account,
        string id,
        PaymentStatus payment,
        PaymentOrder? order,
        OrderTerms terms,
        CancellationToken cancellationToken
    )
    {
        var (what, waits) = ($"payment '{id}'", Waits(payment));
        if (payment.Account != account || payment.Id != id)
            return Differs(what, "the grid answered for another payment");
        if (!waits && (order is null || payment is { Batch: not null } or { RequestId: null } or { State: PaymentStates.Dropped }))
            return new VerifiedOrder<PaymentStatus>(payment);
        if (payment.RequestId is not { } request)
            return await CompareUnsignedAsync(what, payment, order, terms, cancellationToken).ConfigureAwait(false);

        var asked = new AskedRequest(request, account, what, waits, IsReplacement: waits && payment.State != PaymentStates.Unsigned);
        if (payment.Batch is not null && (payment.Nonce is null || !asked.IsReplacement))
            return await ComparePayoutAsync(payment, asked, terms, cancellationToken).ConfigureAwait(false);
        var compared = await CompareAsync(payment, asked, Compare, cancellationToken).ConfigureAwait(false);

        // Backends store a compared nonce to prove later that nothing was paid. With keepers, none proves that.
        return compared.Is(out var verified, out _) && verified.Request?.Request is SignRequest { Keepers: not null }
            ? verified with
            {
                Status = payment with { Nonce = null },
            }
            : compared;

        string? Compare(RequestComparison comparison, SignRequest sign, ReadOnlyMemory<byte> document)
        {
            // Once a cancellation is signed, the request that the payment names is its own or the first.
            if (!waits && Cancels(payment) && comparison.OfRequest(sign, document, [], terms) is null)
                return null;
            return (order is null ? null : comparison.OfName(order.To, payment.To))
                ?? comparison.OfRequest(sign, document, WantedOf(payment, order, comparison), terms);
        }
    }

    private static OrderedTransfer[] WantedOf(PaymentStatus payment, PaymentOrder? order, RequestComparison comparison)
    {
        if (Waits(payment) && Cancels(payment))
            return [];
        if (order is not null)
            return [OrderedTransfer.Of(order, payment, comparison.Tokens)];
        return OrderedTransfer.Of(payment, comparison.Account, comparison.Tokens) is { } told ? [told] : [];
    }

    private async Task<Outcome<VerifiedOrder<PaymentStatus>>> CompareUnsignedAsync(
        string what,
        PaymentStatus payment,
        PaymentOrder? order,
        OrderTerms terms,
        CancellationToken cancellationToken
    )
    {
        if (!(await AccountAsync(payment.Account, cancellationToken).ConfigureAwait(false)).Is(out var account, out var refusal))
            return NotCompared(what, refusal);
        if (account.Key is not null && order is { CallerSigns: not true } && payment.State == PaymentStates.Unsigned)
            return new Refusal(
                RefusalCode.WalletConflict,
                $"{what} has no request, and waits for an own call: repeat it as one, or cancel it"
            );

        // A caller that signs with a key of the grid compares when it does, and one that built the transaction has it.
        if (account.Key is not null || order is { Transaction: not null })
            return new VerifiedOrder<PaymentStatus>(payment);
        var comparison = new RequestComparison(account, policy: null);
        var difference = (order is null ? null : comparison.OfName(order.To, payment.To))
            ?? comparison.OfTransaction(payment.Unsigned ?? default, WantedOf(payment, order, comparison), terms);
        return difference is null
            ? new VerifiedOrder<PaymentStatus>(payment) { Warnings = comparison.Warnings }
            : Differs(what, difference);
    }
}
