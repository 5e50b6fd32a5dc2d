using System.Collections.Concurrent;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Tests.Drill;

/// <summary>A backend that keeps paying. Each order has a payee of its own, and is repeated until it is sent.</summary>
internal sealed class PayingCallers : IAsyncDisposable
{
    private const int Callers = 2;
    private const ulong Wei = 1_000_000_000_000_000;

    private readonly OwnCallPayer _payer;
    private readonly CancellationTokenSource _end = new();
    private readonly ConcurrentQueue<PaymentOrder> _orders = [];
    private readonly Task _paying;
    private int _numbers;
    private int _sent;

    public PayingCallers(OwnCallPayer payer)
    {
        _payer = payer;
        _paying = Task.WhenAll(Enumerable.Range(0, Callers).Select(_ => Task.Run(KeepPayingAsync)));
    }

    /// <summary>How many orders a blockchain node has taken.</summary>
    public int Sent => _sent;

    /// <summary>The last answer to an order.</summary>
    public string? LastAnswer { get; private set; }

    /// <summary>Stops ordering, repeats every order until it is final, and compares each payee's balance. Answers their number.</summary>
    public async Task<int> SettleAsync(PayingGrid grid, CancellationToken cancellationToken)
    {
        await StopAsync();
        foreach (var order in _orders)
        {
            await Wait.UntilAsync(
                () => $"{order.Id} is final ({LastAnswer})",
                async () => await TryPayAsync(order, cancellationToken) == PaymentStates.Final
            );
            var balance = await grid.Chain.Client.BalanceAsync(EthereumAddress.Parse(order.To).Value, cancellationToken: cancellationToken);
            Assert.True(balance.Value == Wei, $"the payee of {order.Id} has {balance.Value} wei");
        }

        return _orders.Count;
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        _end.Dispose();
    }

    private async Task StopAsync()
    {
        await _end.CancelAsync();
        await _paying.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task KeepPayingAsync()
    {
        while (true)
        {
            var order = PayingGrid.Order($"WD-{Interlocked.Increment(ref _numbers)}");
            _orders.Enqueue(order);
            while (await TryPayAsync(order, _end.Token) is not (PaymentStates.Sent or PaymentStates.Included or PaymentStates.Final))
                await Task.Delay(TimeSpan.FromSeconds(1), _end.Token);
            Interlocked.Increment(ref _sent);
            await Task.Delay(TimeSpan.FromSeconds(2), _end.Token);
        }
    }

    private async Task<string?> TryPayAsync(PaymentOrder order, CancellationToken cancellationToken)
    {
        var answer = await _payer.PayAsync(order, cancellationToken);
        LastAnswer = answer.Is(out var payment, out var refusal) ? $"{payment.State}: {payment.Detail}" : refusal.ToString();
        return payment?.State;
    }
}
