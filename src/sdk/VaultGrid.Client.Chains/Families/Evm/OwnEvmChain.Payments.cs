using VaultGrid.Chain.Evm;

namespace VaultGrid.Client;

// All transactions of a payment have one nonce, so the final transaction with that nonce decides how the payment has ended.
internal sealed partial class OwnEvmChain
{
    private enum Delivery
    {
        Nothing,
        Part,
        All,
    }

    public override async Task<Verdict> VerifyMinedAsync(PaymentClaim claim, CancellationToken cancellationToken)
    {
        var (payment, ordered) = (claim.Payment, claim.Ordered);
        var mined = await _nodes.TransactionsAsync(claim.Block, cancellationToken).Answer();
        if (mined.FirstOrDefault(one => IsHash(one.Hash.ToString(), payment.Hash)) is not { } transaction)
            return Contradicted($"block {claim.Block} doesn't have its transaction");
        if (!IsSame(transaction.From.ToString(), ordered.From))
            return Contradicted($"its transaction is not from {ordered.From}");
        if (ordered.Nonce is { } nonce && transaction.Nonce != (ulong)nonce)
            return Contradicted($"its transaction has the nonce {transaction.Nonce}, and your order {nonce}");

        var cancels = payment.State == PaymentStates.Cancelled;
        if (cancels && (transaction.To != transaction.From || !transaction.Value.IsZero || transaction.Data != "0x"))
            return Contradicted("its transaction is no cancellation");
        if (!cancels && !IsOrdered(claim, transaction))
            return Contradicted("its transaction is not the one that you ordered");
        var receipt = await ReceiptOfAsync(transaction, cancellationToken);
        if (!Assets[0].ParseAmount(payment.Fee).Is(out var fee, out _) || fee != receipt.Fee)
            return Contradicted($"its transaction's fee is {Assets[0].Format(receipt.Fee)}");

        var (delivery, key) = (cancels ? Delivery.Nothing : DeliveryOf(claim, transaction, receipt), PaymentKey($"{transaction.Hash}"));
        if (payment.State == PaymentStates.Final)
        {
            return delivery == Delivery.All
                ? await claim.ConfirmAsync($"block {claim.Block} pays it", key)
                : Contradicted("its transaction has failed to pay your order");
        }

        if (delivery != Delivery.Nothing)
            return Delivered(delivery, transaction);
        return ordered.Nonce is null
            ? Unprovable("without your order's nonce, its transaction may be another payment's")
            : await claim.ConfirmAsync($"block {claim.Block} uses its nonce without paying it", key);
    }

    public override async Task<Verdict> VerifyDroppedAsync(PaymentClaim claim, CancellationToken cancellationToken)
    {
        if (claim.Ordered.Nonce is not (>= 0 and long stored) || Family.PlaceOf(claim.Ordered.From) is null)
            return Unprovable("without your account's address and your order's nonce, the chain shows nothing of it");
        var (from, nonce) = (AddressOf(claim.Ordered.From), (ulong)stored);
        var final = await FinalHeightAsync(cancellationToken);
        if (await _nodes.NonceAsync(from, BlockTag.Latest, cancellationToken).Answer() <= nonce)
            return Unprovable($"its nonce {nonce} is unused: it is not paid, but a transaction that was signed could still pay it");

        if (!(await _nodes.BlockOfNonceAsync(from, nonce, final, cancellationToken)).Is(out var number, out var refusal))
        {
            return refusal.Code switch
            {
                RefusalCode.ChainUnknown => Pending($"the block that uses its nonce {nonce} is not final"),
                RefusalCode.ChainRefused => Unprovable(
                    $"your blockchain node can't tell what has used its nonce {nonce}: {refusal.Detail}"
                ),
                _ => throw new UnansweredException(refusal),
            };
        }

        var mined = await _nodes.TransactionsAsync(number, cancellationToken).Answer();
        if (mined.FirstOrDefault(one => one.From == from && one.Nonce == nonce) is not { } transaction)
            return Unprovable($"block {number} uses its nonce {nonce} without a transaction of the account");

        // A nonce that was given back goes to the next order, which may pay the same.
        var delivery =
            IsOrdered(claim, transaction) && !await claim.IsBooked(PaymentKey($"{transaction.Hash}"))
                ? DeliveryOf(claim, transaction, await ReceiptOfAsync(transaction, cancellationToken))
                : Delivery.Nothing;
        return delivery == Delivery.Nothing
            ? Confirmed($"block {number} uses its nonce without paying it")
            : Delivered(delivery, transaction);
    }

    private static Verdict Delivered(Delivery delivery, MinedTransaction transaction) =>
        delivery == Delivery.All
            ? Contradicted($"the transaction {transaction.Hash} has paid your order")
            : Unprovable($"the transaction {transaction.Hash} has paid a part of your order");

    private static string Hex(ReadOnlySpan<byte> data) => $"0x{Convert.ToHexStringLower(data)}";

    private bool IsOrdered(PaymentClaim claim, MinedTransaction transaction)
    {
        var payee = AddressOf(claim.Ordered.To);
        return claim.Asset.Contract is { } token
            ? transaction.To == token && transaction.Data == Hex(Erc20.Transfer(payee, claim.Units))
            : transaction.To == payee
                && transaction.Value == claim.Units
                && (claim.Ordered.Data is not { } data || transaction.Data == Hex(data.Span));
    }

    // Some tokens answer false and move nothing, and others keep a fee: their events count.
    private Delivery DeliveryOf(PaymentClaim claim, MinedTransaction ordered, Receipt receipt)
    {
        if (!receipt.Succeeded)
            return Delivery.Nothing;
        var paid = claim.Asset.Contract is { } token
            ? Erc20.Paid(receipt, token, ordered.From, AddressOf(claim.Ordered.To))
            : ordered.Value;
        if (paid >= claim.Units)
            return Delivery.All;
        return paid.IsZero ? Delivery.Nothing : Delivery.Part;
    }

    private async Task<Receipt> ReceiptOfAsync(MinedTransaction transaction, CancellationToken cancellationToken) =>
        (await _nodes.ReceiptAsync(transaction.Hash, cancellationToken).Answer()).Receipt
        ?? throw new UnansweredException(new(RefusalCode.ChainUnavailable, $"it has no receipt of {transaction.Hash}"));
}
