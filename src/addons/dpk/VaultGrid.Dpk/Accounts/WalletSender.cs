using VaultGrid.Client;

namespace VaultGrid.Dpk;

/// <summary>
/// Sends the key manager's calls as payments of the grid's wallet, which chooses nonces and raises fees. The wallet isn't trusted: only the
/// call that was ordered is signed. It can pass off another transaction as the call, so what depends on one reads the registry.
/// </summary>
internal sealed class WalletSender(EvmChain chain, OwnerWallet owner) : ICallSender
{
    // Each signature may count against the rules' daily budget.
    private const int MostReplacements = 4;

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(3);

    private readonly SemaphoreSlim _turn = new(1);

    public async Task<Outcome<Done>> SendAsync(EvmCall call, CancellationToken cancellationToken)
    {
        if (!(await PayAsync(call, cancellationToken)).Is(out var payment, out var refusal))
            return refusal;
        var replacements = 0;
        foreach (var pause in Waiting.Pauses(Timeout))
        {
            if (payment.State is not (PaymentStates.Signed or PaymentStates.Sent))
                break;

            // Where the higher fee is refused, the last one still stands.
            if (payment.Unsigned is { } replacement && Makes(replacement.Span, call) && replacements++ < MostReplacements)
                _ = await owner.Payer.SignAsync(payment, cancellationToken);
            await Task.Delay(pause, cancellationToken);
            if ((await owner.Wallet.GetPaymentAsync(owner.Account, payment.Id, cancellationToken)).Is(out var now, out _))
                payment = now;
        }

        var isCancelled = payment.Transactions.Any(version => version.Cancels && version.Hash == payment.Hash);
        if (payment.Block is not null && !isCancelled && Hash256.TryParse(payment.Hash, out var hash))
            return await chain.ConfirmAsync([hash], cancellationToken);
        return new Refusal(
            RefusalCode.ChainUnavailable,
            $"payment {payment.Id} of the wallet's account '{owner.Account}' is {payment.State} ({payment.Detail ?? "not paid"}); try again later"
        );
    }

    public void Dispose() => _turn.Dispose();

    // The rules permit any arguments, so a silo that chose a replacement's data could have a key of its own stored or approved.
    private static bool Makes(ReadOnlySpan<byte> unsigned, EvmCall call) =>
        EthereumTransaction.DecodeUnsigned(unsigned).Is(out var transaction, out _)
        && transaction.To == call.To
        && transaction.Value == call.Value
        && transaction.Data.Span.SequenceEqual(call.Data.Span);

    // One at a time until it is signed, so that a refusal leaves no gap among the nonces.
    private async Task<Outcome<PaymentStatus>> PayAsync(EvmCall call, CancellationToken cancellationToken)
    {
        await _turn.WaitAsync(cancellationToken);
        try
        {
            if (await ClearQueueAsync(cancellationToken) is { } blocked)
                return blocked;
            if (!(await owner.OrderOfAsync(call, "a call of the key manager", cancellationToken)).Is(out var order, out var refusal))
                return refusal;
            var paid = await owner.Payer.PayAsync(order, cancellationToken);
            if (paid.Refusal is not null)
                await DropIfUnsignedAsync(order.Id, cancellationToken);
            return paid;
        }
        finally
        {
            _turn.Release();
        }
    }

    // Behind an unsigned payment that is then dropped, a call would wait at a gap that the manager's rules don't let it fill.
    private async Task<Refusal?> ClearQueueAsync(CancellationToken cancellationToken)
    {
        var unsigned = new PaymentQuery { State = PaymentStates.Unsigned };
        if (!(await owner.Wallet.ListPaymentsAsync(owner.Account, unsigned, cancellationToken)).Is(out var page, out var refusal))
            return refusal;
        foreach (var leftByCrash in page.Items.Where(IsOfManager))
            await DropIfUnsignedAsync(leftByCrash.Id, cancellationToken);

        // A transfer to the account itself is the wallet's filler of a gap, and gives way to the next order.
        return page.Items.FirstOrDefault(payment => payment.RequestId is not null && payment.To != owner.Address.ToString()) is { } first
            ? new Refusal(
                RefusalCode.ChainUnavailable,
                $"payment {first.Id} of the owner's account '{owner.Account}' waits for approvals; try again once it is approved or cancelled"
            )
            : null;

        static bool IsOfManager(PaymentStatus payment) =>
            payment.RequestId is null && payment.Id.StartsWith(OwnerWallet.IdPrefix, StringComparison.Ordinal);
    }

    private async Task DropIfUnsignedAsync(string id, CancellationToken cancellationToken) =>
        _ = await owner.Wallet.CancelAsync(owner.Account, id, new ReplacementOrder { FreeId = true }, cancellationToken);
}
