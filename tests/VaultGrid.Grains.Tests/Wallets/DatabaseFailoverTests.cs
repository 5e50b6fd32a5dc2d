using VaultGrid.Crypto.Ethereum;
using VaultGrid.LocalGrid;
using VaultGrid.Testing.Postgres;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Real processes on the recommended set-up, behind PgBouncer. Nobody stops the silo, and nobody runs a repair.</summary>
[Slow]
public sealed class DatabaseFailoverTests
{
    private const int Callers = 32;

    [Fact]
    public async Task Every_payee_has_its_amount_once_after_a_lagging_replica_is_promoted_under_callers_that_retry()
    {
        Assert.SkipWhen(PostgresServer.Programs is null || !PgBouncer.IsInstalled, "PostgreSQL or PgBouncer is missing (eng/setup test)");
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(VaultSite.Cancellation);
        patience.CancelAfter(TimeSpan.FromMinutes(10));
        var token = patience.Token;
        await using var primary = await PostgresServer.StartAsync();
        await primary.CreateDatabaseAsync("grid");
        await using var pooler = await PgBouncer.StartAsync(primary);
        var options = new LocalGridOptions { Database = pooler.UrlOf("grid"), OneCallerForMany = true };
        await using var replica = await primary.StartReplicaAsync();
        await using var grid = await PayingGrid.BringUpAsync(options, token);
        var client = grid.Local.Client;
        var account = await grid.OpenAsync(hasTotal: true, token);
        var payer = await grid.PayerAsync(client, account, token);
        var orders = Enumerable.Range(0, 2 * Callers).Select(number => PayingGrid.Order($"WD-{number}")).ToList();
        var promoted = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await replica.CatchUpAsync(primary);

        await Task.WhenAll([FailOverAsync(), .. orders.Chunk(2).Select(CallAsync)]);

        // A second payment of any id would have an earlier nonce than this one.
        await PayUntilAsync(PayingGrid.Order("last"), PaymentStates.Final);
        foreach (var order in orders)
        {
            var balance = await grid.Chain.Client.BalanceAsync(EthereumAddress.Parse(order.To).Value, cancellationToken: token);
            Assert.Equal((order.Id, order.Amount), (order.Id, EtherAmount.ToEther(balance.Value)));
        }

        var alarms = await client.Events.ListAsync(new EventQuery { Types = [EventTypes.AlarmRaised] }, token);
        Assert.Contains(alarms.Value.Items, alarm => alarm.Data.Alarm!.Kind == "database");
        var log = await AuditSource.AskAsync(client, VaultSite.Cluster, token);
        Assert.Empty((await log.Value.VerifyAsync(grid.Local.Ceremony.Trusted())).Value.Findings);

        // The replica knows some orders half-way, and others not at all.
        async Task FailOverAsync()
        {
            while ((await client.Wallet.GetAccountAsync(account.Name, token)).Value.Payments == 0)
                await Task.Delay(50, token);
            await replica.StopFollowingAsync();
            while (await grid.MinedAsync(account, token) < Callers / 2)
                await Task.Delay(50, token);
            await replica.TakeOverAsync(primary);
            promoted.SetResult();
        }

        async Task CallAsync(PaymentOrder[] own)
        {
            foreach (var order in own)
                await PayUntilAsync(order, PaymentStates.Included, PaymentStates.Final);
            await promoted.Task.WaitAsync(token);
            foreach (var order in own)
                await PayUntilAsync(order, PaymentStates.Final);
        }

        Task PayUntilAsync(PaymentOrder order, params string[] states) =>
            Wait.WhileFaultyAsync(
                $"{order.Id} is {states[0]}",
                async () =>
                {
                    if (!(await payer.PayAsync(order, token)).Is(out var payment, out var refusal))
                        return refusal.ToString();
                    return states.Contains(payment.State) ? null : payment.ToString();
                },
                TimeSpan.FromMinutes(4),
                TimeSpan.FromSeconds(2)
            );
    }
}
