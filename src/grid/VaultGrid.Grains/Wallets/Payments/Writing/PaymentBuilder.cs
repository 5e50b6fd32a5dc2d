using System.Text;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Json;
using VaultGrid.Model.Wire;

namespace VaultGrid.Grains.Wallets;

/// <summary>Builds an account's payments from orders. Stores nothing.</summary>
internal sealed class PaymentBuilder(
    IGrainFactory grains,
    TotalsPreview totals,
    ChainLink chain,
    IChainAccount onChain,
    AccountState state,
    AccountPolicyReader accountTerms,
    ScreeningHolds held,
    NonceGapPreapprovals gapOffers,
    TimeProvider time
)
{
    // An order that expires this soon is expected to be signed by its caller at once. The SDKs set a ten-minute expiry, by their own
    // clocks.
    private static readonly TimeSpan PromptOrderLifetime = TimeSpan.FromMinutes(11);

    /// <summary>True if an order asks for this very payment, however the order spells payee, amount and asset.</summary>
    public async Task<bool> OrderMatchesPaymentAsync(OrderPayment order, Payment payment, CancellationToken cancellationToken)
    {
        if (payment.Order == HashOrder(order))
            return true;
        if (payment.Order is null)
            return false;
        var terms = await accountTerms.ReadAsync(cancellationToken);
        if (terms.Refusal is not null || TryResolveTransfer(order) is not { } transfer)
            return false;
        if (PayeeAndAmountOf(order.Id, transfer).WasAdoptedAs(payment))
            return true;
        return order.Transaction.IsEmpty
            && (transfer.To, transfer.Amount, transfer.Asset.ContractAddress) == (payment.To, payment.Amount, payment.Asset.Contract)
            && onChain.HasCallData(payment, order.Data.Span);
    }

    /// <summary>The payee, asset and amount of each order, under the policy that was last read. Skips invalid orders.</summary>
    public IEnumerable<OrderedTerms> PayeeAndAmountOf(params IEnumerable<OrderPayment> orders) =>
        from order in orders
        let transfer = TryResolveTransfer(order)
        where transfer is not null
        select PayeeAndAmountOf(order.Id, transfer);

    /// <summary>For a preview: refuses newly built payments that would exceed one of the key's spending limits now.</summary>
    public Task<Refusal?> CheckSpendingLimitsAsync(
        IEnumerable<Payment> payments,
        bool callerSigns,
        string caller,
        CancellationToken cancellationToken
    )
    {
        var terms = accountTerms.LastRead!;
        var transactions = payments.Where(payment => !payment.IsCarried()).Select(payment => payment.Versions[0].Transaction);
        var readings = transactions.Select(transaction => terms.Explain(onChain.SubjectOf(transaction), transaction).Value);
        return totals.CheckAsync(terms, readings, callerSigns, caller, cancellationToken);
    }

    private OrderedTerms PayeeAndAmountOf(string id, Transfer transfer) =>
        new(id, onChain.TermsOf(transfer), TakesAll: transfer.Amount is null);

    private Transfer? TryResolveTransfer(OrderPayment order) =>
        accountTerms.LastRead is { } terms
        && terms.Book.Find(order.To).Then(payee => ParseTransfer(order, payee.Address, terms)).Is(out var transfer, out _)
        && (order.Transaction.IsEmpty || chain.WithBuilt(transfer, order, state.Account).Is(out transfer, out _))
            ? transfer
            : null;

    // Hashes the order as the caller spelt it, so that a retry is recognised even after a payee or a token was renamed.
    public static Hash256 HashOrder(OrderPayment order) =>
        order.Transaction.IsEmpty ? HashRawOrderFields(order) : Hash256.Of("payment-transaction", order.Transaction.Span);

    private static Hash256 HashRawOrderFields(OrderPayment order) =>
        Hash256.Of(
            "payment-order",
            new[] { order.To, order.Amount, order.Asset }
                .Aggregate(new WireWriter(), (writer, text) => writer.Bytes(Encoding.UTF8.GetBytes(text ?? "")))
                .Bytes(order.Data.Span)
                .ToArray()
        );

    /// <summary>
    /// Validates an order and queries the blockchain nodes. The returned function builds the payment with the nonce or coins that are free
    /// at the time of its call, so <see cref="NonceAllocator"/> calls it under the account's lock.
    /// </summary>
    public async Task<Outcome<Func<Outcome<Payment>>>> ValidateAndDraftAsync(OrderPayment order, CancellationToken cancellationToken)
    {
        if (order.Purpose is { } written)
            order = order with { Purpose = PlainText.Tidy(written) };
        if (ValidateOrder(order) is { } wrong)
            return wrong;
        if (!(await accountTerms.ReadAsync(cancellationToken)).Is(out var terms, out var refusal))
            return refusal;
        if (!terms.Book.Find(order.To).Is(out var payee, out refusal))
            return refusal;
        if (!ParseTransfer(order, payee.Address, terms).Is(out var transfer, out refusal))
            return refusal;
        if (order is { Transaction.IsEmpty: true, Nonce: not null })
            return new Refusal(RefusalCode.InputMalformed, "a nonce is given only with a transaction");
        if (!order.Transaction.IsEmpty && !chain.WithBuilt(transfer, order, state.Account).Is(out transfer, out refusal))
            return refusal;
        transfer = transfer with { Caller = order.Caller, Coins = order.Sweep?.Coins ?? [] };
        if (!(await held.AdmitAsync(order, transfer, terms, cancellationToken)).Is(out transfer, out refusal))
            return refusal;
        if (!(await onChain.DraftAsync(transfer, cancellationToken)).Is(out var draftNow, out refusal))
            return held.Explain(refusal);
        if (!(await gapOffers.EstimateFillerFeeAsync(order.FillGaps, terms, cancellationToken)).Is(out var fillerFee, out refusal))
            return refusal;
        var keepers = MayDeferNonce(order, transfer, terms)
            ? await WalletKeepers.ChooseAsync(grains, totals, terms.Key!, time.GetUtcNow(), cancellationToken)
            : null;
        return new Func<Outcome<Payment>>(() =>
            draftNow().Then(draft => Build(order, terms, transfer, payee.Name, draft, fillerFee, keepers))
        );
    }

    // Assigning the nonce only after approval lets quicker payments overtake this one, but ties it to fixed signing nodes. So that is done
    // only if the policy lets some payments be signed on a client's call or a screener's verdict.
    private bool MayDeferNonce(OrderPayment order, Transfer transfer, PaymentTerms terms) =>
        order is { GivesWay: true, CallerSigns: false }
        && (transfer.Amount is not null || (transfer.Returns is not null && state.Account.Parent is null))
        && onChain is INonceAccount
        && terms.Rules?.Rules.Any(rule => !rule.Callers.IsEmpty || rule.Screener is not null) is true;

    public Refusal? ValidateOrder(OrderPayment order)
    {
        if (
            order.Purpose is { } purpose
            && (purpose.Length is 0 or > Request.PurposeLimit || !PlainText.IsPlain(purpose) || !PlainText.IsSeen(purpose))
        )
        {
            var which = PlainText.FirstUnseen(purpose) is { } unseen ? $" ({unseen})" : "";
            return new Refusal(
                RefusalCode.InputMalformed,
                $"a purpose is one line of 1 to {Request.PurposeLimit} characters that can all be seen{which}"
            );
        }

        if (order.Data.Length > WalletLimits.Data)
            return new Refusal(RefusalCode.InputTooLarge, $"call data has at most {WalletLimits.Data} bytes");
        if (order.Expires <= time.GetUtcNow())
            return new Refusal(RefusalCode.RequestExpired, "the order has expired already");
        return order.Expires > time.GetUtcNow() + Request.LongestLife
            ? new Refusal(RefusalCode.RequestExpiryTooFar, $"an order expires within {Request.LongestLife.Days} days")
            : null;
    }

    public Outcome<Transfer> ParseTransfer(OrderPayment order, string to, PaymentTerms terms)
    {
        if (!chain.Assets(terms.Tokens).Find(order.Asset).Is(out var asset, out var refusal))
            return refusal;
        if (!order.Data.IsEmpty && (asset.ContractAddress is not null || order.Amount is null))
            return new Refusal(RefusalCode.InputMalformed, $"a call goes with an exact amount of {chain.Coin.Symbol}, which may be 0");
        return order.Amount is null
            ? new Transfer(to, asset, null, default)
            : asset.ParseAmount(order.Amount).Then<Transfer>(amount => new Transfer(to, asset, amount, order.Data));
    }

    /// <summary>Builds the payment for a drafted transaction, unless the address book or the key's policy forbids it.</summary>
    public Outcome<Payment> Build(
        OrderPayment order,
        PaymentTerms terms,
        Transfer transfer,
        string? payee,
        Draft draft,
        UInt256 fillerFee = default,
        NonceKeepers? keepers = null
    )
    {
        var (account, subject, now) = (state.Account, onChain.SubjectOf(draft.Transaction), time.GetUtcNow());
        if (!FeeCeilings.ForOrder(chain, order, draft).Is(out var ceiling, out var refusal))
            return refusal;
        if (!terms.Explain(subject, draft.Transaction, order.Sweep?.PayeePath).Is(out var reading, out refusal))
            return refusal;

        // The address book must list every beneficiary of the call data, not only the called contract.
        var beneficiaries = reading
            .Effects.Select(effect => effect.Beneficiary)
            .OfType<string>()
            .Prepend(transfer.To)
            .Except([account.Address])
            .ToList();
        var unlisted = beneficiaries.Find(terms.Book.Lacks);
        string[] doubts =
            unlisted is null || !terms.Book.Exists || order.Sweep is not null
                ? []
                : [$"{unlisted} is not in the address book", .. Lookalikes.Of(reading, terms.Rules!.Addresses)];
        if (doubts.Length > 0 && !order.Unlisted)
            return WalletRefusals.Unlisted(doubts);
        if (terms.CheckPolicy(reading, now) is { } unpermitted)
            return unpermitted;
        if (order.FeeCeiling is null)
            ceiling = terms.Widen(ceiling, draft.RoomyCeiling, reading);

        var (purpose, callerSigns) = (order.Purpose ?? $"payment {order.Id} of {account.Name}", order.CallerSigns || terms.Key is null);
        var version = new PaymentVersion
        {
            Transaction = draft.Transaction,
            MaxFee = draft.MaxFee,
            FeeCeiling = ceiling,
            Expires = terms.Expiry(order.Expires, now),
        };
        var told = terms.Tell(subject, draft.Transaction, reading);
        var payment = new Payment
        {
            Account = account.Name,
            Id = order.Id,
            Number = account.Payments + 1,
            Order = HashOrder(order),
            Detail = callerSigns ? PaymentDecisions.WaitsForCaller : PaymentDecisions.WaitsForApprovals,
            Reason = callerSigns ? ReasonKind.CallerSignature : ReasonKind.ApprovalsMissing,
            Chain = account.Chain,
            To = draft.To ?? transfer.To,
            Payee = draft.To is null ? payee : null,
            ListedPayees = beneficiaries.FindAll(terms.Book.IsPayee) is [_, ..] listed ? new(terms.Key!.Policy.Number, [.. listed]) : null,
            Amount = draft.Amount,
            Asset = chain.Assets(terms.Tokens).UnitOf(transfer.Asset),
            Coin = chain.Coin.Unit(),
            Purpose = purpose,
            Effects = [.. told.Effects.Select(effect => effect.Text)],
            Warnings = [.. doubts, .. reading.Warnings, .. told.Losses.Except(reading.Losses), .. draft.Warnings],
            Nonce = draft.Nonce,
            FurtherNonces = draft.FurtherNonces,
            RaisesFees = order.RaiseFees,
            IsPrompt =
                order is { CallerSigns: true, Transaction.IsEmpty: true, Sweep: null }
                && terms.Key is not null
                && (
                    order.Expires <= now + PromptOrderLifetime
                    || (order.Expires is null && ScreenedPayments.CallerRequiresScreening(order.Caller, terms))
                ),
            Sweep = order.Sweep?.Sweep,
            PayeePath = order.Sweep?.PayeePath,
            Versions = [version],
            Caller = order.Caller,
            Ordered = now,
            Changed = now,
        };
        var gaps = gapOffers.ChooseFillableNonces([payment], fillerFee, terms);
        if (callerSigns)
            return NonceGapPreapprovals.AttachToPayment(payment, gaps);
        payment = payment with
        {
            Versions = [terms.WithRequest(version, subject, purpose, now, gaps, keepers)],
            NamesGaps = gaps is not null,
        };
        return keepers is null ? payment : payment with { GivesWay = true, Nonce = null };
    }
}
