using VaultGrid.Crypto.Ethereum;
using VaultGrid.LocalGrid;
using VaultGrid.Model.Rules;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>
/// One account under load: over REST, on two silos with PostgreSQL, each in a process of its own. A soak makes 1,000 payments and kills
/// both silos halfway.
/// </summary>
public sealed class ManyPaymentsTests
{
    private const int Callers = 16,
        KilledAt = 500;
    private const string Payee = "0x52908400098527886E0F7030069857D2E4169EE7";

    private static readonly int Payments = Soak.IsOn ? 1000 : 100;

    [Fact]
    public async Task Payments_by_sixteen_callers_leave_no_gap_and_no_double()
    {
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(VaultSite.Cancellation);
        patience.CancelAfter(TimeSpan.FromMinutes(8));
        var token = patience.Token;
        var options = new LocalGridOptions
        {
            Nodes = 1,
            Silos = 2,
            Database = await SharedPostgres.CreateDatabaseAsync(),
            OneCallerForMany = true,
            Chain = new(),
            StepTimeout = TimeSpan.FromMinutes(3),
            Settings = PatientSilos.Settings,
        };
        await using var grid = await LocalVaultGrid.BringUpAsync(options, null, TimeProvider.System, token);
        var (chain, wallet) = (grid.Chain!, grid.Client.Wallet);
        var gold = await chain.DeployTokenAsync("GOLD", 6, token);
        var account = await OpenAsync(grid, gold.Contract!.Value, token);
        await chain.MintAsync(gold, EthereumAddress.Parse(account.Address).Value, 1_000_000, token);
        var payer = (await OwnCallPayer.OpenAsync(grid.Client, grid.Identity, account.Name, token)).Value;
        await chain.AutomineAsync(false, token);

        // Payment n is of n wei: a double and a loss can't make up for each other unseen.
        await Parallel.ForAsync(
            1,
            Payments + 1,
            new ParallelOptions { MaxDegreeOfParallelism = Callers, CancellationToken = token },
            async (n, _) =>
            {
                if (n % 100 == 0)
                    await chain.MineAsync(3, token);
                if (n == KilledAt)
                    await RestartAsync(grid, token);
                var order = new PaymentOrder
                {
                    Id = $"payout-{n}",
                    To = Payee,
                    Amount = EtherAmount.ToEther((ulong)n),
                };
                while ((await payer.PayAsync(order, token)).Refusal is { } refusal)
                {
                    Assert.True(refusal.Code.IsRetriable(), refusal.ToString());
                    await Task.Delay(500, token);
                }
            }
        );

        await chain.CallAsync("evm_setIntervalMining", 1);
        var newest = (await wallet.ListPaymentsAsync(account.Name, new PageQuery { Limit = 1 }, token)).Value.Items[0];
        await wallet.WaitAsync(newest, PaymentStates.Final, null, token);
        var newer = (await wallet.ListPaymentsAsync(account.Name, new PageQuery { Limit = Payments / 2 }, token)).Value;
        var older = (await wallet.ListPaymentsAsync(account.Name, new PageQuery { Limit = Payments / 2, After = newer.Next }, token)).Value;
        List<PaymentStatus> all = [.. newer.Items, .. older.Items];
        Assert.Null(older.Next);
        foreach (var payment in all)
            Assert.Equal(PaymentStates.Final, (await wallet.WaitAsync(payment, PaymentStates.Final, null, token)).Value.State);
        Assert.Equal(Enumerable.Range(0, Payments), all.Select(payment => (int)payment.Nonce!).Order());
        Assert.Equal(
            (ulong)Payments,
            (await chain.Client.NonceAsync(EthereumAddress.Parse(account.Address).Value, cancellationToken: token)).Value
        );
        Assert.Equal(
            (UInt256)(ulong)(Payments * (Payments + 1) / 2),
            (await chain.Client.BalanceAsync(EthereumAddress.Parse(Payee).Value, cancellationToken: token)).Value
        );

        // What the enclave refuses holds up nobody, and burns no id.
        var large = new PaymentOrder
        {
            Id = "large",
            To = Payee,
            Amount = "2",
        };
        Assert.Equal(RefusalCode.PolicyRules, (await payer.PayAsync(large, token)).Code());
        Assert.Equal(Payments, (await payer.PayAsync(large with { Amount = "1.0" }, token)).Value.Nonce);

        // The caller's own check reads a token's contract and an amount as the silo does.
        var byContract = large with
        {
            Id = "gold",
            Amount = ".50",
            Asset = $"0x{gold.Contract!.Value.ToString()[2..].ToUpperInvariant()}",
        };
        Assert.NotNull((await payer.PayAsync(byContract, token)).Value.Hash);

        // A silo that builds something else than it says gets no signature.
        var built = (await wallet.PreviewAsync(account.Name, large with { Amount = "1" }, token)).Value;
        PaymentStatus[] lies =
        [
            built with
            {
                Amount = "0.1",
            },
            built with
            {
                To = account.Address,
            },
            built with
            {
                FeeCeiling = "0.0000000000001",
            },
            built with
            {
                Asset = "USDC",
                Coin = "USDC",
            },
            built with
            {
                Transactions = [new(Cancels: true, "0")],
            },
        ];
        foreach (var said in lies)
            Assert.StartsWith("the wallet built another", (await payer.SignAsync(said, token)).Refusal!.Detail, StringComparison.Ordinal);
    }

    private static async Task<WalletAccountStatus> OpenAsync(LocalVaultGrid grid, EthereumAddress gold, CancellationToken token)
    {
        var client = grid.Identity.Certificate;
        var terms = $"fee 0.01 ETH by {client.Identity.Uri.Split('/')[^1]}";
        string[] rules = [$"permit transfer each 1 ETH {terms}", $"permit transfer each 1 GOLD {terms}", "permit transfer"];
        PolicyToken[] tokens = [new("eip155:31337", "coin", "ETH", 18), new("eip155:31337", gold.ToString(), "GOLD", 6)];
        var policy = grid.DefaultPolicy(KeyId.Parse("payouts")) with
        {
            Algorithms = [SigningAlgorithm.EthereumTransaction],
            Permissions = [KeyGrant.For(client, KeyOperations.Sign)],
            Rules = PolicyRules.Create(rules.Select(rule => PolicyRule.Understand(rule).Value), tokens, [], []).Value,
        };
        await grid.CreateKeyAsync(VaultSite.Cluster, policy, token);
        return await grid.OpenFundedAccountAsync(VaultSite.Cluster, policy.KeyId, token);
    }

    private static async Task RestartAsync(LocalVaultGrid grid, CancellationToken token)
    {
        foreach (var silo in grid.Silos)
        {
            await silo.KillAsync();
            await grid.StartSiloAsync(silo, token);
        }
    }
}
