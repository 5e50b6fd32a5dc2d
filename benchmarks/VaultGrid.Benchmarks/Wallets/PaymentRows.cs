using System.Diagnostics;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Benchmarks;

/// <summary>
/// From sending the last approval over REST until anvil counts the payment in its pool. Between the two, the approval, the enclave's audit
/// entry, the request's result and the signed bytes are each written to the disk. The peer is the node alone, watched in the same way.
/// </summary>
internal static class PaymentRows
{
    private const string NodeAlone = "anvil takes a signed transaction, p50";
    private const string Approved = "payment, last approval to the node's acceptance";
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    public static async Task MeasureAsync(Report report, Effort effort, CancellationToken cancellationToken)
    {
        Progress.Say("wallet: bringing up one cluster of three nodes and a chain");
        var name = KeyId.Parse("treasury");
        await using var grid = await LocalVaultGrid.BringUpAsync(
            new LocalGridOptions { Chain = new(), OneCallerForMany = true },
            name,
            TimeProvider.System,
            cancellationToken
        );
        var (chain, account) = (grid.Chain!, await grid.OpenFundedAccountAsync(new ClusterId(1), name, cancellationToken));
        using var key = PrivateKey.Generate();
        var payee = EthereumAddress.Of(key.PublicKey);
        await chain.FundAsync(payee, EtherAmount.WeiPerEther, cancellationToken);
        await chain.AutomineAsync(false, cancellationToken);

        var (rounds, count, nonce) = (new List<(double[] Alone, double[] Paid)>(), effort.Count(100), 0ul);
        for (var round = 0; round <= effort.Rounds; round++)
        {
            var (alone, paid) = (new double[count], new double[count]);
            for (var at = 0; at < count; at++, nonce++)
            {
                var own = (
                    await chain.Client.PrepareAsync(new EvmCall(payee) { From = payee }, nonce, cancellationToken: cancellationToken)
                )
                    .Value
                    .Transaction;
                var signed = EthereumTransaction.DecodeSigned(own.EncodeSigned(key.Sign(own.SigningHash.ToArray()))).Value;
                alone[at] = await UntilPooledAsync(chain, () => chain.Client.SendAsync(signed, cancellationToken), cancellationToken);

                var order = new PaymentOrder
                {
                    Id = $"payment-{nonce}",
                    To = payee.ToString(),
                    Amount = "0.01",
                };
                var request = (await grid.Client.Wallet.SendAsync(account.Name, order, cancellationToken)).Value.RequestId!.Value;
                var approvals = await grid.Requests.ApproveFiledAsync(request, 2, cancellationToken);
                await grid.Client.ApproveAsync(request, approvals[0], cancellationToken);
                paid[at] = await UntilPooledAsync(
                    chain,
                    () => grid.Client.ApproveAsync(request, approvals[1], cancellationToken),
                    cancellationToken
                );
            }

            if (round > 0)
                rounds.Add((alone, paid));
        }

        report.Add(NodeAlone, "ms", Sample.Of(rounds.Select(round => Sample.Percentile(round.Alone, 0.5))));
        report.Add($"{Approved}, p50", "ms", Sample.Of(rounds.Select(round => Sample.Percentile(round.Paid, 0.5))), NodeAlone);
        report.Add($"{Approved}, p95", "ms", Sample.Of(rounds.Select(round => Sample.Percentile(round.Paid, 0.95))));
    }

    private static async Task<double> UntilPooledAsync(LocalChain chain, Func<Task> cause, CancellationToken cancellationToken)
    {
        var started = Stopwatch.GetTimestamp();
        await cause();
        while ((await chain.CallAsync("txpool_status")).GetProperty("pending").ValueEquals("0x0"))
        {
            if (Stopwatch.GetElapsedTime(started) > Patience)
                throw new BenchmarkException("a transaction did not reach the node");
        }

        var taken = Stopwatch.GetElapsedTime(started);
        await chain.MineAsync(1, cancellationToken);
        return taken.TotalMilliseconds;
    }
}
