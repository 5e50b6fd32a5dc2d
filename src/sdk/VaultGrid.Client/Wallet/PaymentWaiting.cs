namespace VaultGrid.Client;

/// <summary>Waiting for a payment. It goes on whether anybody waits or not.</summary>
public static class PaymentWaiting
{
    private static readonly string[] Way =
    [
        PaymentStates.Unsigned,
        PaymentStates.Signed,
        PaymentStates.Sent,
        PaymentStates.Included,
        PaymentStates.Final,
    ];
    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(25);
    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Asks until a payment has come as far as a state, has ended, or is <c>unknown</c>. A grid that is away meanwhile is waited for.
    /// </summary>
    /// <param name="wallet">The wallet.</param>
    /// <param name="payment">The payment as it was seen last.</param>
    /// <param name="until"><c>signed</c>, <c>sent</c>, <c>included</c> or <c>final</c>.</param>
    /// <param name="progress">Told of each change.</param>
    /// <param name="cancellationToken">Ends the wait, not the payment.</param>
    /// <returns>The payment: look at its <see cref="PaymentStatus.State"/>.</returns>
    public static async Task<Outcome<PaymentStatus>> WaitAsync(
        this IWallet wallet,
        PaymentStatus payment,
        string until,
        IProgress<PaymentStatus>? progress,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(wallet);
        ArgumentNullException.ThrowIfNull(payment);
        var earlier = StatesBefore(until);
        for (
            var pause = FirstPause;
            earlier.Contains(payment.State);
            pause = TimeSpan.FromTicks(Math.Min(pause.Ticks * 3 / 2, LongestPause.Ticks))
        )
        {
            await Task.Delay(pause, cancellationToken).ConfigureAwait(false);
            if (
                !(await wallet.GetPaymentAsync(payment.Account, payment.Id, cancellationToken).ConfigureAwait(false)).Is(
                    out var now,
                    out var refusal
                )
            )
            {
                if (refusal.Code.IsRetriable())
                    continue;
                return refusal;
            }

            if ((now.State, now.Detail, now.Hash) != (payment.State, payment.Detail, payment.Hash))
                progress?.Report(now);
            payment = now;
        }

        return payment;
    }

    internal static string[] StatesBefore(string until) =>
        Array.IndexOf(Way, until) is >= 0 and var aim
            ? Way[..aim]
            : throw new ArgumentOutOfRangeException(nameof(until), until, "Not a state on the way to 'final'.");
}
