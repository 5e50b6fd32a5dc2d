using VaultGrid.Client.Operations;

namespace VaultGrid.Agent.Wallets;

/// <summary>Gives orders the recommended defaults, and has those signed that the relay would leave to its caller.</summary>
internal sealed class WalletTransport(VerifyingTransport verifying, OwnCalls ownCalls, Action<string> log) : IOperationTransport
{
    private readonly WalletClient _wallet = new(verifying);

    public async Task<Outcome<TAnswer>> SendAsync<TArguments, TAnswer>(
        Operation<TArguments, TAnswer> operation,
        TArguments arguments,
        CancellationToken cancellationToken
    )
        where TArguments : notnull
        where TAnswer : notnull
    {
        var special = (Task<Outcome<TAnswer>>?)Begin(operation, arguments, cancellationToken);
        var outcome = await (special ?? verifying.SendAsync(operation, arguments, cancellationToken));
        if (outcome.Refusal is { Code: RefusalCode.GridUnverified or RefusalCode.WalletSignature } lie)
            log($"warning: wallet: {operation.Id}: {lie}");
        return outcome;
    }

    // The verifier adds that it gives way.
    private static PaymentOrder Recommended(PaymentOrder order) => order with { FillGaps = order.FillGaps ?? true };

    private static BatchOrder Recommended(BatchOrder order) => order with { FillGaps = order.FillGaps ?? true };

    // Null for an operation that is only verified.
    private object? Begin(IOperation operation, object arguments, CancellationToken cancellationToken) =>
        arguments switch
        {
            (string account, PaymentOrder { CallerSigns: true } order) when operation == WalletOperations.SendPayment => ownCalls.PayAsync(
                account,
                order,
                cancellationToken
            ),
            (string account, PaymentOrder { CallerSigns: true } order) when operation == WalletOperations.PreviewPayment =>
                ownCalls.PreviewAsync(account, order, cancellationToken),
            (string account, PaymentOrder order) when operation == WalletOperations.SendPayment => _wallet.SendAsync(
                account,
                Recommended(order),
                cancellationToken
            ),
            (string account, BatchOrder order) when operation == BatchOperations.SendBatch => _wallet.SendBatchAsync(
                account,
                Recommended(order),
                cancellationToken
            ),
            (string account, string id, ReplacementOrder order) when operation == WalletOperations.CancelPayment => CancelAsync(
                account,
                id,
                order,
                cancellationToken
            ),
            (string account, SweepOrder order) => ownCalls.SweepAsync(account, order, cancellationToken),
            string account when operation == WalletOperations.GetAddressBook => ownCalls.GetBookAsync(account, cancellationToken),
            _ => null,
        };

    private async Task<Outcome<PaymentStatus>> CancelAsync(
        string account,
        string id,
        ReplacementOrder order,
        CancellationToken cancellationToken
    ) =>
        (await _wallet.CancelAsync(account, id, order, cancellationToken)).Is(out var payment, out var refusal)
            ? await ownCalls.SignCancellationAsync(account, payment, cancellationToken)
            : refusal;
}
