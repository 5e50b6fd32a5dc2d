using System.Text;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Clusters.Synchronisation;
using VaultGrid.Model.Json;
using VaultGrid.Model.Wire;

namespace VaultGrid.Grains.Wallets;

/// <summary>A batch and its payouts, before they are stored.</summary>
internal sealed record WrittenBatch(PayoutBatch Batch, IReadOnlyList<Payment> Payouts);

/// <summary>Builds the payouts of a batch from its order. Stores nothing.</summary>
internal sealed class BatchWriter(
    IGrainFactory grains,
    MemberList members,
    ChainLink chain,
    IChainAccount onChain,
    AccountState state,
    AccountPolicyReader accountTerms,
    ScreeningHolds held,
    NonceGapPreapprovals gapOffers,
    PaymentBuilder writer
)
{
    /// <summary>Hashes a batch as the caller spelt it, to recognise a retry.</summary>
    public static Hash256 HashOf(OrderBatch batch) =>
        Hash256.Of(
            "batch-order",
            new WireWriter()
                .List(batch.Payouts, (to, payout) =>
                    to.Bytes(Encoding.UTF8.GetBytes(payout.Id)).Hash(PaymentBuilder.HashOrder(OrderOf(batch, payout)))
                )
                .Written
        );

    /// <summary>Like <see cref="PaymentBuilder.ValidateAndDraftAsync"/>, for a batch. One refused payout refuses the whole batch.</summary>
    public async Task<Outcome<Func<Outcome<WrittenBatch>>>> PrepareAsync(OrderBatch batch, CancellationToken cancellationToken)
    {
        batch = batch with { Purpose = PlainText.Tidy(batch.Purpose ?? $"batch {batch.Id} of {state.Account.Name}") };
        if (Validate(batch) is { } wrong)
            return wrong;
        if (!(await accountTerms.ReadAsync(cancellationToken)).Is(out var terms, out var refusal))
            return refusal;
        if (terms.Key is null)
            return new Refusal(RefusalCode.InputUnsupported, "administrators approve a batch, so its account needs a key of the grid");

        var lines = new List<PayoutLine>();
        foreach (var payout in batch.Payouts)
        {
            if (!LineOf(OrderOf(batch, payout), terms).Is(out var line, out refusal))
                return refusal.ForPayout(payout.Id);
            if (await held.CheckOrdinaryAsync(payout.Id, terms, cancellationToken) is { } kept)
                return kept;
            lines.Add(line);
        }

        await held.RefreshAsync(terms, cancellationToken);
        var drafted = await (
            onChain is INonceAccount account
                ? DraftEachAsync(account, batch, terms, lines, cancellationToken)
                : DraftTogetherAsync(batch, terms, lines, cancellationToken)
        );
        if (!drafted.Is(out var build, out refusal) || terms.Rules is null)
            return drafted;

        // Spending limits don't depend on nonces or coins, so they are checked on a trial batch, outside the account's lock.
        if (!build().Is(out var trial, out refusal))
            return refusal;
        return CheckLimits(trial, terms, await LimitRoom.OfAsync(grains, members, terms.Key, cancellationToken)) is { } exceeded
            ? exceeded
            : drafted;
    }

    public static OrderPayment OrderOf(OrderBatch batch, OrderPayout payout) =>
        new(
            payout.Id,
            payout.To,
            payout.Amount ?? "",
            batch.Caller,
            payout.Asset,
            Purpose: payout.Purpose is { } own ? PlainText.Tidy(own) : batch.Purpose,
            FeeCeiling: batch.FeeCeiling,
            Expires: batch.Expires,
            // The batch's request is written once all its transactions are known.
            CallerSigns: true,
            Unlisted: batch.Unlisted
        )
        {
            RaiseFees = batch.RaiseFees,
        };

    private Refusal? Validate(OrderBatch batch)
    {
        if (batch.Payouts.Length is 0 or > BatchDocument.Limit)
            return new Refusal(RefusalCode.InputMalformed, $"a batch has 1 to {BatchDocument.Limit} payouts, not {batch.Payouts.Length}");
        var ids = new HashSet<string>(WalletNames.Same);
        foreach (var (index, payout) in batch.Payouts.Index())
        {
            if (WalletNames.CheckId(payout.Id, $"the id of payout {index + 1}") is { } misnamed)
                return misnamed;
            if (!ids.Add(payout.Id))
                return new Refusal(RefusalCode.InputMalformed, "another payout of the batch has this id").ForPayout(payout.Id);
        }

        return writer.ValidateOrder(OrderOf(batch, batch.Payouts[0] with { Purpose = null }));
    }

    private Outcome<PayoutLine> LineOf(OrderPayment order, PaymentTerms terms)
    {
        if (writer.ValidateOrder(order) is { } wrong)
            return wrong;
        if (!terms.Book.Find(order.To).Is(out var payee, out var refusal))
            return refusal;
        if (!writer.ParseTransfer(order, payee.Address, terms).Is(out var transfer, out refusal))
            return refusal;
        if (transfer.Amount is { IsZero: true })
            return new Refusal(RefusalCode.InputMalformed, "its amount is 0: leave it out");
        if (terms.Book.Exists && payee.Lists.IsEmpty && payee.Address != state.Account.Address && !order.Unlisted)
            return WalletRefusals.Unlisted([$"{payee.Address} is not in the address book"]);
        return new PayoutLine(order, transfer with { Caller = order.Caller }, payee.Name);
    }

    private async Task<Outcome<Func<Outcome<WrittenBatch>>>> DraftEachAsync(
        INonceAccount account,
        OrderBatch batch,
        PaymentTerms terms,
        List<PayoutLine> lines,
        CancellationToken cancellationToken
    )
    {
        var drafted = await account.DraftAllAsync([.. lines.Select(line => (line.Order.Id, line.Transfer))], cancellationToken);
        if (!drafted.Is(out var draftNow, out var refusal))
            return refusal;
        if (!(await gapOffers.EstimateFillerFeeAsync(batch.FillGaps, terms, cancellationToken)).Is(out var fillerFee, out refusal))
            return refusal;
        return new Func<Outcome<WrittenBatch>>(() =>
            draftNow().Then(drafts => WriteEach(account.Algorithm, batch, terms, lines, drafts, fillerFee))
        );
    }

    private Outcome<WrittenBatch> WriteEach(
        SigningAlgorithm algorithm,
        OrderBatch batch,
        PaymentTerms terms,
        List<PayoutLine> lines,
        List<Draft> drafts,
        UInt256 fillerFee
    )
    {
        var payments = new List<Payment>();
        foreach (var (line, draft) in lines.Zip(drafts))
        {
            if (!writer.Build(line.Order, terms, line.Transfer, line.Payee, draft).Is(out var payment, out var refusal))
                return refusal.ForPayout(line.Order.Id);
            payments.Add(payment);
        }

        var (first, expires) = (payments[0], payments[0].Versions[0].Expires);
        var items = new BatchDocument(payments.Select(one => new BatchItem(one.Versions[0].Transaction, one.Versions[0].FeeCeiling)));
        var subject = items.SubjectFor(algorithm);
        var gaps = gapOffers.ChooseFillableNonces(payments, fillerFee, terms);
        var request = terms.RequestFor(subject, batch.Purpose!, expires, feeCeiling: null, gaps, first.Ordered);
        var record = RecordOf(batch, first, request.Request.Id) with { Request = request.Utf8, Document = items.ToBytes() };
        return new WrittenBatch(record, [.. payments.Select(AsItem)]);

        Payment AsItem(Payment payment, int index) =>
            payment with
            {
                Number = first.Number + index,
                Detail = PaymentDecisions.WaitsForApprovals,
                Reason = ReasonKind.ApprovalsMissing,
                NamesGaps = gaps is not null,
                Batch = new BatchPlace(batch.Id, record.RequestId, Carrier: null),
                Versions =
                [
                    payment.Versions[0] with
                    {
                        RequestId = BatchItemDocument.IdOf(request.Hash, index),
                        Request = items.ItemAt(request.Utf8, index).ToBytes(),
                        Policy = terms.Key!.Policy.Number,
                        Expires = expires,
                    },
                ],
            };
    }

    private async Task<Outcome<Func<Outcome<WrittenBatch>>>> DraftTogetherAsync(
        OrderBatch batch,
        PaymentTerms terms,
        List<PayoutLine> lines,
        CancellationToken cancellationToken
    )
    {
        var all = lines[0].Transfer with { Others = [.. lines.Skip(1).Select(line => line.Transfer)] };
        if (!(await onChain.DraftAsync(all, cancellationToken)).Is(out var draftNow, out var refusal))
            return refusal;
        var order = lines[0].Order with { Purpose = batch.Purpose, CallerSigns = false };
        return new Func<Outcome<WrittenBatch>>(() =>
            draftNow()
                .Then(draft => writer.Build(order, terms, all, lines[0].Payee, draft))
                .Then<WrittenBatch>(whole => Split(batch, lines, whole))
        );
    }

    private WrittenBatch Split(OrderBatch batch, List<PayoutLine> lines, Payment whole)
    {
        var record = RecordOf(batch, whole, whole.Versions[0].RequestId!.Value);
        return new WrittenBatch(record, [.. lines.Select(PayoutOf)]);

        Payment PayoutOf(PayoutLine line, int index)
        {
            var (transfer, amount) = (line.Transfer, line.Transfer.Amount!.Value);
            var payout = whole with
            {
                Id = line.Order.Id,
                Number = whole.Number + index,
                Order = PaymentBuilder.HashOrder(line.Order),
                To = transfer.To,
                Payee = line.Payee,
                Amount = amount,
                Purpose = line.Order.Purpose!,
                Effects = [$"pays {chain.Coin.Words(amount)} to {transfer.To}"],
                Batch = new BatchPlace(batch.Id, record.RequestId, Carrier: whole.Id),
            };
            return index == 0 ? payout : payout.Mirroring(whole) with { Warnings = [], ListedPayees = null };
        }
    }

    private static PayoutBatch RecordOf(OrderBatch batch, Payment first, RequestId request) =>
        new()
        {
            Account = first.Account,
            Id = batch.Id,
            Order = HashOf(batch),
            First = first.Number,
            Count = batch.Payouts.Length,
            Purpose = batch.Purpose!,
            RequestId = request,
            Coin = first.Coin,
            Caller = batch.Caller,
            Ordered = first.Ordered,
        };

    private Refusal? CheckLimits(WrittenBatch batch, PaymentTerms terms, LimitRoom room)
    {
        foreach (var payout in batch.Payouts.Where(payout => !payout.IsCarried()))
        {
            var transaction = payout.Versions[0].Transaction;
            var reading = terms.Explain(onChain.SubjectOf(transaction), transaction).Value;
            if (room.Take(reading, state.Account.Address, payout.Ordered) is { } exceeded)
                return payout.Batch!.Carrier is null ? exceeded.ForPayout(payout.Id) : exceeded;
        }

        return null;
    }

    private sealed record PayoutLine(OrderPayment Order, Transfer Transfer, string? Payee);
}
