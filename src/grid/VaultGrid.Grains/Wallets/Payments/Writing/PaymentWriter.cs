using System.Text;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Authorities;
using VaultGrid.Grains.Clusters.Synchronisation;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Json;
using VaultGrid.Model.Wire;

namespace VaultGrid.Grains.Wallets;

/// <summary>Makes an account's payments of orders, and their replacements. It stores nothing.</summary>
internal sealed partial class PaymentWriter(
    IGrainFactory grains,
    MemberList members,
    TotalsPreview totals,
    AuthoritiesView authorities,
    ChainLink chain,
    IChainAccount onChain,
    AccountState ledger,
    HeldFunds held,
    TimeProvider time
)
{
    // Room for a dozen of the smallest raises that nodes take.
    private const ulong CeilingFactor = 4;

    // Room for a speed-up and a cancellation, even where each adds the whole fee of the first cancellation.
    private const ulong CancelFactor = 3;

    // The SDKs' payers give an order ten minutes, by their own clocks. Whoever carries a transaction to a signer needs longer.
    private static readonly TimeSpan PromptLife = TimeSpan.FromMinutes(11);

    private PaymentTerms? _terms;

    /// <summary>True where an order asks for this very payment, however it spells payee, amount and asset.</summary>
    public async Task<bool> RepeatsAsync(OrderPayment order, Payment payment, CancellationToken cancellationToken)
    {
        if (payment.Order == HashOf(order))
            return true;
        if (payment.Order is null || (await TermsAsync(cancellationToken)).Refusal is not null || Understand(order) is not { } transfer)
            return false;
        if (Ordered(order.Id, transfer).WasAdoptedAs(payment))
            return true;
        return order.Transaction.IsEmpty
            && (transfer.To, transfer.Amount, transfer.Asset.ContractAddress) == (payment.To, payment.Amount, payment.Asset.Contract)
            && onChain.HasCallData(payment, order.Data.Span);
    }

    /// <summary>What orders would pay under the terms that were last looked up, without those that can't be understood.</summary>
    public IEnumerable<OrderedTerms> Ordered(params IEnumerable<OrderPayment> orders) =>
        from order in orders
        let transfer = Understand(order)
        where transfer is not null
        select Ordered(order.Id, transfer);

    /// <summary>For a preview: refuses payments that were just written, if a total has no room for them now.</summary>
    public Task<Refusal?> CheckTotalsAsync(
        IEnumerable<Payment> payments,
        bool callerSigns,
        string caller,
        CancellationToken cancellationToken
    )
    {
        var terms = _terms!;
        var transactions = payments.Where(payment => !payment.IsCarried()).Select(payment => payment.Versions[0].Transaction);
        var readings = transactions.Select(transaction => terms.Explain(onChain.SubjectOf(transaction), transaction).Value);
        return totals.CheckAsync(terms, readings, callerSigns, caller, cancellationToken);
    }

    private OrderedTerms Ordered(string id, Transfer transfer) => new(id, onChain.TermsOf(transfer), TakesAll: transfer.Amount is null);

    private Transfer? Understand(OrderPayment order) =>
        _terms is { } terms
        && terms.Book.Find(order.To).Then(payee => TransferOf(order, payee.Address, terms)).Is(out var transfer, out _)
        && (order.Transaction.IsEmpty || chain.WithBuilt(transfer, order, ledger.Account).Is(out transfer, out _))
            ? transfer
            : null;

    // The order as it was spelt. It still tells a repetition after a payee or a token has been renamed.
    private static Hash256 HashOf(OrderPayment order) =>
        order.Transaction.IsEmpty ? HashOfSpelling(order) : Hash256.Of("payment-transaction", order.Transaction.Span);

    private static Hash256 HashOfSpelling(OrderPayment order) =>
        Hash256.Of(
            "payment-order",
            new[] { order.To, order.Amount, order.Asset }
                .Aggregate(new WireWriter(), (writer, text) => writer.Bytes(Encoding.UTF8.GetBytes(text ?? "")))
                .Bytes(order.Data.Span)
                .ToArray()
        );

    /// <summary>The terms as they were last looked up.</summary>
    public PaymentTerms? Terms => _terms;

    /// <summary>The hash of the key's policy when the terms were last looked up.</summary>
    public Hash256? Policy => _terms?.Key?.PolicyHash;

    public async Task<Outcome<PaymentTerms>> TermsAsync(CancellationToken cancellationToken)
    {
        if (ledger.Account.Key is null)
            return _terms ??= new PaymentTerms(ledger.Account, null, new AddressBook(null, chain), 0);
        if (!(await WalletKey.FindAsync(grains, ledger.Account, _terms?.Key, cancellationToken)).Is(out var key, out var refusal))
            return refusal;
        var trusted = await authorities.GetAsync(grains, fresh: false, cancellationToken);
        var book = _terms?.Key?.PolicyHash == key.PolicyHash ? _terms.Book : new AddressBook(key.Policy.Rules, chain);
        return _terms = new PaymentTerms(
            ledger.Account,
            key,
            book,
            trusted?.ListNumber(CertificateRole.AdminCa, null, time.GetUtcNow()) ?? 0
        );
    }

    /// <summary>
    /// Checks an order and asks the nodes. The function that it answers makes the payment of the ledger as it is when it is called.
    /// </summary>
    public async Task<Outcome<Func<Outcome<Payment>>>> PrepareAsync(OrderPayment order, CancellationToken cancellationToken)
    {
        if (order.Purpose is { } written)
            order = order with { Purpose = PlainText.Tidy(written) };
        if (Check(order) is { } wrong)
            return wrong;
        if (
            !(await TermsAsync(cancellationToken)).Is(out var terms, out var refusal)
            || !terms.Book.Find(order.To).Is(out var payee, out refusal)
        )
            return refusal;
        if (!TransferOf(order, payee.Address, terms).Is(out var transfer, out refusal))
            return refusal;
        if (order is { Transaction.IsEmpty: true, Nonce: not null })
            return new Refusal(RefusalCode.InputMalformed, "a nonce is given only with a transaction");
        if (!order.Transaction.IsEmpty && !chain.WithBuilt(transfer, order, ledger.Account).Is(out transfer, out refusal))
            return refusal;
        transfer = transfer with { Caller = order.Caller, Coins = order.Sweep?.Coins ?? [] };
        if (!(await held.AdmitAsync(order, transfer, terms, cancellationToken)).Is(out transfer, out refusal))
            return refusal;
        if (!(await onChain.DraftAsync(transfer, cancellationToken)).Is(out var place, out refusal))
            return held.Explain(refusal);
        if (!(await FillerFeeAsync(order.FillGaps, terms, cancellationToken)).Is(out var fillerFee, out refusal))
            return refusal;
        var keepers = MayGiveWay(order, terms)
            ? await WalletKeepers.ChooseAsync(grains, terms.Key!, time.GetUtcNow(), cancellationToken)
            : null;
        return new Func<Outcome<Payment>>(() =>
            place().Then(draft => Write(order, terms, transfer, payee.Name, draft, fillerFee, keepers))
        );
    }

    /// <summary>
    /// What is to replace a payment's newest signed transaction: under the approvals that it has where they cover that, else or if it
    /// <paramref name="asksAnew"/> with a new request.
    /// </summary>
    public async Task<Outcome<PaymentVersion>> ReplaceAsync(
        Payment payment,
        ReplacePayment command,
        bool asksAnew,
        CancellationToken cancellationToken
    )
    {
        var (last, now) = (payment.LastSigned()!, time.GetUtcNow());
        var cancels = command.Cancels || last.Cancels;
        if (payment.Versions.Count(version => version.Cancels == cancels) >= WalletLimits.Versions)
            return new Refusal(RefusalCode.WalletLimit, $"a payment is sped up at most {WalletLimits.Versions - 1} times");
        if (
            !CeilingOf(command.FeeCeiling, last.FeeCeiling).Is(out var ceiling, out var refusal)
            || !(await TermsAsync(cancellationToken)).Is(out var terms, out refusal)
        )
            return refusal;
        if (!(await onChain.ReplaceAsync(last, cancels, ceiling, cancellationToken)).Is(out var draft, out refusal))
            return refusal;

        var next = new PaymentVersion
        {
            Transaction = draft.Transaction,
            Cancels = cancels,
            MaxFee = draft.MaxFee,
            FeeCeiling = ceiling,
            Expires = terms.Expiry(null, now),
        };
        var approved = ApprovedOf(payment);
        var permit = GapPermit.Of(payment);
        if (!asksAnew && (approved is null ? permit?.Cover(next, terms, now) : terms.UnderApprovalsOf(approved, next, now)) is { } covered)
            return covered;

        var subject = onChain.SubjectOf(draft.Transaction);
        if (!terms.Explain(subject, draft.Transaction, cancels ? null : payment.PayeePath).Is(out var reading, out refusal))
            return refusal;
        if (terms.Screen(reading, now) is { } unpermitted)
            return unpermitted;
        if (approved is null && permit is null)
            return next;
        return terms.WithRequest(next, subject, $"{(cancels ? "cancels" : "speeds up")} payment {payment.Id} of {payment.Account}", now);
    }

    private static Payment Offering(Payment payment, NonceGaps? gaps) =>
        payment with
        {
            OfferedGaps = gaps is null ? null : new OfferedGaps(gaps.Nonces, gaps.Fee, gaps.Until),
        };

    // Only where another payment could be ready first: its keepers must all be there to sign it, and any nodes sign another.
    private bool MayGiveWay(OrderPayment order, PaymentTerms terms) =>
        order is { GivesWay: true, CallerSigns: false, Amount: not null }
        && onChain is INonceAccount
        && terms.Rules?.Rules.Any(rule => !rule.Callers.IsEmpty || rule.Screener is not null) is true;

    // The newest transaction that people have approved. One that was signed with another nonce has their request inside its own.
    private static PaymentVersion? ApprovedOf(Payment payment) =>
        payment.Versions.LastOrDefault(version => version is { RequestId: not null, ApprovedIn: null, Hash: not null })
        ?? (
            payment is { Order: not null, Versions: [{ ApprovedIn: not null } moved, ..] }
                ? moved with
                {
                    Request = ReplacementDocument.Parse(moved.Request.Span).Value.Request,
                }
                : null
        );

    private Refusal? Check(OrderPayment order)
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

    private Outcome<Transfer> TransferOf(OrderPayment order, string to, PaymentTerms terms)
    {
        if (!chain.Assets(terms.Tokens).Find(order.Asset).Is(out var asset, out var refusal))
            return refusal;
        if (!order.Data.IsEmpty && (asset.ContractAddress is not null || order.Amount is null))
            return new Refusal(RefusalCode.InputMalformed, $"a call goes with an exact amount of {chain.Coin.Symbol}, which may be 0");
        return order.Amount is null
            ? new Transfer(to, asset, null, default)
            : asset.ParseAmount(order.Amount).Then<Transfer>(amount => new Transfer(to, asset, amount, order.Data));
    }

    private Outcome<UInt256> CeilingOf(string? wanted, UInt256 otherwise) => wanted is null ? otherwise : chain.Coin.ParseAmount(wanted);

    // At rates of a few wei or satoshi, a multiple of the fee is less than the step that nodes want for a replacement.
    private Outcome<UInt256> CeilingOf(OrderPayment order, Draft draft)
    {
        var usual = new[] { draft.MaxFee.Times(CeilingFactor), draft.CancelFee.Times(CancelFactor) }.Max();
        var least = new[] { draft.MaxFee, draft.CancelFee }.Max();
        return CeilingOf(order.FeeCeiling, usual)
            .Then<UInt256>(ceiling =>
                ceiling >= least
                    ? ceiling
                    : new Refusal(
                        RefusalCode.ChainFee,
                        $"the chain may take {chain.Coin.Words(draft.MaxFee)} now, and the ceiling of {chain.Coin.Words(ceiling)} must also leave room "
                            + $"to cancel: wait, or give a fee ceiling of at least {chain.Coin.Words(least)}"
                    )
            );
    }

    private Outcome<Payment> Write(
        OrderPayment order,
        PaymentTerms terms,
        Transfer transfer,
        string? payee,
        Draft draft,
        UInt256 fillerFee = default,
        NonceKeepers? keepers = null
    )
    {
        var (account, subject, now) = (ledger.Account, onChain.SubjectOf(draft.Transaction), time.GetUtcNow());
        if (!CeilingOf(order, draft).Is(out var ceiling, out var refusal))
            return refusal;
        if (!terms.Explain(subject, draft.Transaction, order.Sweep?.PayeePath).Is(out var reading, out refusal))
            return refusal;

        // Whoever gains by call data counts, not only the contract that is called.
        var stranger = reading
            .Effects.Select(effect => effect.Beneficiary)
            .OfType<string>()
            .Prepend(transfer.To)
            .FirstOrDefault(address => address != account.Address && terms.Book.Lacks(address));
        string[] doubts =
            stranger is null || !terms.Book.Exists || order.Sweep is not null
                ? []
                : [$"{stranger} is not in the address book", .. Lookalikes.Of(reading, terms.Rules!.Addresses)];
        if (doubts.Length > 0 && !order.Unlisted)
            return new Refusal(RefusalCode.WalletPayee, string.Join("; ", doubts));
        if (terms.Screen(reading, now) is { } unpermitted)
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
            Order = HashOf(order),
            Detail = callerSigns ? PaymentDecisions.WaitsForCaller : PaymentDecisions.WaitsForApprovals,
            Chain = account.Chain,
            To = draft.To ?? transfer.To,
            Payee = draft.To is null ? payee : null,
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
                && (order.Expires <= now + PromptLife || (order.Expires is null && PaymentScreening.IsScreenedCaller(order.Caller, terms))),
            Sweep = order.Sweep?.Sweep,
            PayeePath = order.Sweep?.PayeePath,
            Versions = [version],
            Caller = order.Caller,
            Ordered = now,
            Changed = now,
        };
        var gaps = GapsFor([payment], fillerFee, terms);
        if (callerSigns)
            return Offering(payment, gaps);
        payment = payment with
        {
            Versions = [terms.WithRequest(version, subject, purpose, now, gaps, keepers)],
            NamesGaps = gaps is not null,
        };
        return keepers is null ? payment : payment with { GivesWay = true, Nonce = null };
    }
}
