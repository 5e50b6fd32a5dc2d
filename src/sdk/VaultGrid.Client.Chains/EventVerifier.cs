namespace VaultGrid.Client;

/// <summary>
/// Verifies events against blockchain nodes of your own, so that a silo or relay can't have you credit or refund (docs/build/events.md,
/// "Check an event"). Keep one for each chain; any number of threads may use it. A node's fault is <see cref="VerdictKind.Pending"/>, never
/// an exception.
/// </summary>
public sealed class EventVerifier : IDisposable
{
    private readonly OwnChain _chain;

    /// <summary>A verifier; no node is asked yet.</summary>
    /// <param name="settings">Your nodes, when you call a block final, and every token that you book, under the grid's symbol.</param>
    /// <exception cref="ArgumentException">The settings have a <see cref="ChainSettings.Fault"/>.</exception>
    public EventVerifier(ChainSettings settings)
    {
        ArgumentNullException.ThrowIfNull(settings);
        _chain = settings.Fault() is { } fault ? throw new ArgumentException(fault.Detail, nameof(settings)) : OwnChains.Of(settings);
    }

    /// <summary>The chain as events name it, such as <c>eip155:1</c>.</summary>
    public string Chain => _chain.Name;

    /// <summary>Confirms that a final block pays this deposit's amount of its asset to your customer's address.</summary>
    /// <param name="deposit">Of a <c>deposit.final</c>, or of a listing.</param>
    /// <param name="expected">From your books.</param>
    /// <param name="isBooked">True where you have stored one of <see cref="Verdict.Transfers"/> for another deposit id.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public Task<Verdict> VerifyDepositAsync(
        DepositStatus deposit,
        ExpectedDeposit expected,
        Func<string, Task<bool>> isBooked,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(deposit);
        ArgumentNullException.ThrowIfNull(expected);
        ArgumentNullException.ThrowIfNull(isBooked);
        return AskAsync(DepositClaim.VerifyAsync(_chain, deposit, expected, isBooked, cancellationToken));
    }

    /// <summary>Confirms that a <c>final</c> payment paid what you ordered, or that one with another end can't pay it any more.</summary>
    /// <param name="payment">Of an event that ends it, or of a listing.</param>
    /// <param name="ordered">From your books.</param>
    /// <param name="isBooked">True where you have stored one of <see cref="Verdict.Transfers"/> for another payment.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public Task<Verdict> VerifyPaymentAsync(
        PaymentStatus payment,
        OrderedPayment ordered,
        Func<string, Task<bool>> isBooked,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(payment);
        ArgumentNullException.ThrowIfNull(ordered);
        ArgumentNullException.ThrowIfNull(isBooked);
        return AskAsync(PaymentClaim.VerifyAsync(_chain, payment, ordered, isBooked, cancellationToken));
    }

    /// <summary>For <c>deposit.lost</c> and <c>payment.lost</c>: confirms that another final block has taken the place of one.</summary>
    /// <param name="booked">The block that you stored with the booking. One from the event proves nothing.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public Task<Verdict> VerifyLossAsync(PaymentBlock booked, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(booked);
        ArgumentOutOfRangeException.ThrowIfNegative(booked.Number);
        return AskAsync(VerifyAsync());

        async Task<Verdict> VerifyAsync() =>
            await _chain.RefuteAsync(booked, cancellationToken) switch
            {
                null => Contradicted($"the chain still has that block {booked.Number}"),
                { Kind: VerdictKind.Contradicted } lost => Confirmed(lost.Reason),
                var pending => pending,
            };
    }

    /// <summary>The coins that a PSBT spends, for <see cref="OrderedPayment.Coins"/>; empty on a chain that has nonces instead.</summary>
    /// <param name="transaction">The <see cref="VerifiedOrder{T}.Document"/> of the answer to your order; empty gives none.</param>
    public IReadOnlyList<string> CoinsOf(ReadOnlySpan<byte> transaction) => transaction.IsEmpty ? [] : _chain.CoinsOf(transaction);

    /// <summary>Closes the connections.</summary>
    public void Dispose() => _chain.Dispose();

    private static async Task<Verdict> AskAsync(Task<Verdict> verdict)
    {
        try
        {
            return await verdict;
        }
        catch (UnansweredException failure)
        {
            return Pending($"your blockchain node gives no answer: {failure.Message}");
        }
    }
}
