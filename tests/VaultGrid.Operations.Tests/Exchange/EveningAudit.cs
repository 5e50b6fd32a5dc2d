using System.Globalization;

namespace VaultGrid.Operations.Tests.Exchange;

/// <summary>Holds the sample's ledger and the grid's books against the chains, once the day's business has ended.</summary>
internal sealed class EveningAudit(ExchangeSite site, Customers customers)
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>A silo only logs such a move. Its log outlives its restarts, and the restores of the database.</summary>
    public void NoPaymentMadeAnUnlistedMove() =>
        Assert.All(site.Grid.Silos.SelectMany(silo => File.ReadLines(silo.LogFile)), line =>
            Assert.DoesNotContain("makes an unlisted move", line, StringComparison.Ordinal)
        );

    /// <summary>Gives a sweep that is under way, or a deposit that still waits for one.</summary>
    public async Task<string?> UnsweptAsync()
    {
        foreach (var chain in site.Chains)
        {
            var sweeps = await AllAsync(after => site.Wallet.ListSweepsAsync(chain.Name, new PageQuery { After = after }, Token));
            if (sweeps.Find(sweep => sweep.State is not ("final" or "failed")) is { } underWay)
                return $"sweep {underWay.Id} is {underWay.State}: {underWay.Detail}; {underWay.TopUp?.Detail}; {underWay.Transfer?.Detail}";
            var swept = sweeps.Where(sweep => sweep.State == "final").SelectMany(sweep => sweep.Deposits).ToHashSet();
            var deposits = (await DepositsAsync(chain)).Where(deposit =>
                deposit is { State: not DepositStates.Lost, Reference: { } customer } && !customers.Tainted.Contains(customer)
            );
            foreach (var waiting in deposits.Where(deposit => chain.Withdrawn.Contains(deposit.Asset) && !swept.Contains(deposit.Id)))
            {
                // A sweep that a restore has forgotten is not listed again, so only the chain shows it.
                var amount = decimal.Parse(waiting.Amount, CultureInfo.InvariantCulture);
                if (waiting.Block > site.RestoredAt[chain] || await chain.HeldAsync([waiting.Address], waiting.Asset) >= amount)
                    return $"not swept: {waiting}";
            }
        }

        return null;
    }

    public async Task EachCustomerHasWhatWasDepositedAndNotWithdrawnAsync(List<Withdrawal> paid)
    {
        var expected = (await Task.WhenAll(site.Chains.Select(chain => chain.CreditsAsync())))
            .SelectMany(credits => credits)
            .Concat(paid.Select(withdrawal => new Credit(withdrawal.Customer, withdrawal.Asset, -withdrawal.Amount)))
            .ToLookup(credit => (credit.Customer, credit.Asset), credit => credit.Amount);
        foreach (var customer in customers.Active)
        {
            foreach (var asset in site.Chains.SelectMany(chain => chain.Settings.Assets()).Select(asset => asset.Symbol))
                Assert.Equal(
                    (customer, asset, expected[(customer, asset)].Sum()),
                    (customer, asset, await customers.BalanceAsync(customer, asset))
                );
        }
    }

    public async Task WhatListedAddressesPaidIsHeldWhereItCameAsync()
    {
        foreach (var chain in site.Chains)
        {
            var paid = (await chain.CreditsAsync()).Where(credit => customers.Tainted.Contains(credit.Customer)).ToList();
            var deposits = await DepositsAsync(chain);
            Assert.NotEmpty(paid);
            foreach (var (customer, asset, amount) in paid)
            {
                Assert.Equal(amount, await chain.HeldAsync([customers.AddressOf(customer, chain)], asset));
                Assert.Equal(0, await customers.BalanceAsync(customer, asset));
                var deposit = Assert.Single(deposits, one => one.Reference == customer && one.State != DepositStates.Lost);
                Assert.Equal((DepositStates.Held, ScreeningStates.Refused), (deposit.State, deposit.Screening!.State));
            }
        }
    }

    /// <summary>Holds at any time of the day.</summary>
    public async Task NothingIsPaidTwiceOrPaidAndRefundedAsync()
    {
        foreach (var withdrawal in customers.Withdrawals)
        {
            var (state, held) = await LookAsync(withdrawal);
            var isRight = state switch
            {
                _ when withdrawal.IsListed => held == 0,
                "paid" => held == withdrawal.Amount,
                "refunded" => held == 0,
                _ => held == 0 || held == withdrawal.Amount,
            };
            Assert.True(isRight, $"{withdrawal.Id} of {withdrawal.Amount} {withdrawal.Asset} is {state}, and its payee has {held}");
        }
    }

    /// <summary>Gives those that were paid.</summary>
    public async Task<List<Withdrawal>> EachPayeeWasPaidOnceOrRefundedAsync()
    {
        var paid = new List<Withdrawal>();
        foreach (var withdrawal in customers.Withdrawals)
        {
            var (state, held) = await LookAsync(withdrawal);
            Assert.Equal(
                state == "refunded" ? (withdrawal.Id, state, 0) : (withdrawal.Id, "paid", withdrawal.Amount),
                (withdrawal.Id, state, held)
            );
            if (held > 0)
                paid.Add(withdrawal);
        }

        return paid;
    }

    /// <summary>Gives an asset whose sum in the ledger isn't the chain's. The ledger may be a few events behind.</summary>
    public async Task<string?> LedgerDifferenceAsync()
    {
        var books = (await site.Sample.GetAsync("books")).AsArray();
        foreach (var chain in site.Chains)
        {
            var addresses = await AddressesAsync(chain);
            foreach (var asset in chain.Settings.Assets().Select(asset => asset.Symbol))
            {
                var booked = books
                    .Where(total => (string?)total!["asset"] == asset)
                    .Sum(total => Customers.Number(total!["customers"]) + Customers.Number(total["house"]));
                if (await chain.HeldAsync(addresses, asset) is var held && held != booked)
                    return $"the ledger has {booked} {asset}, and the chain {held}";
            }
        }

        return null;
    }

    /// <summary>All of the day's reconciliations are balanced, follow each other, and end with the chains' balances.</summary>
    public async Task<int> TheGridsBooksBalanceAsync()
    {
        var (count, closing) = (0, new List<AssetReconciliation>());
        var heights = (await Task.WhenAll(site.Chains.Select(chain => chain.MineAsync()))).ToList();
        foreach (var (name, account) in site.Accounts)
        {
            var all = await ListAsync();
            Assert.True(all.Count > 0, $"no reconciliation of {name} has begun by itself");
            var height = account.ExtendedPublicKey is null ? heights[0] : heights[1];
            await site.UntilAsync(async () =>
            {
                all = [.. (await ListAsync()).Where(one => one.Finished is not null)];
                return all is [var last, ..] && last.Block >= height
                    ? null
                    : (await ExchangeSite.AskAsync(() => site.Wallet.ReconcileAsync(name, Token))).ToString();
            });
            Assert.All(all, one => Assert.True(one.State == ReconciliationStates.Balanced, $"{one}: {string.Join(", ", one.Assets)}"));
            Assert.All(all.Zip(all.Skip(1)), pair => Assert.Equal(pair.Second.Block + 1, pair.First.FromBlock));
            Assert.All(all[^1].Assets, first => Assert.Equal("0", first.Opening));
            closing.AddRange(all[0].Assets);
            count += all.Count;

            Task<List<ReconciliationStatus>> ListAsync() =>
                AllAsync(after => site.Wallet.ListReconciliationsAsync(name, new PageQuery { After = after }, Token));
        }

        foreach (var total in (await site.Sample.GetAsync("books")).AsArray())
        {
            var figures = closing.Where(figure => figure.Asset == (string?)total!["asset"]);
            Assert.Equal(
                Customers.Number(total!["customers"]) + Customers.Number(total["house"]),
                figures.Sum(figure => Customers.Number(figure.Closing) - Customers.Number(figure.Held ?? "0"))
            );
        }

        return count;
    }

    /// <summary>Gives a number of final deposits that the webhook's receiver hasn't been told of exactly once.</summary>
    public async Task<string?> UnnoticedAsync()
    {
        var notices = (await site.Sample.GetAsync("notices?limit=1000000")).AsArray();
        await site.Staff.CheckAlarmsAsync();
        var told = notices.Count(notice => (string?)notice!["type"] == EventTypes.DepositFinal && (string?)notice["customer"] != "");
        var final = 0;
        foreach (var chain in site.Chains)
            final += (await DepositsAsync(chain)).Count(deposit => deposit is { State: DepositStates.Final, Reference: not null });
        if (told == final)
            return null;
        await ExchangeSite.AskAsync(() => site.Grid.Client.Webhooks.ResendAsync(ExchangeSite.Webhook, new WebhookResend(), Token));
        return $"the receiver knows of {told} final deposits, not of {final}";
    }

    public Task<List<DepositStatus>> DepositsAsync(IDayChain chain) =>
        AllAsync(after => site.Wallet.ListDepositsAsync(chain.Name, new DepositQuery { After = after, Limit = PageQuery.LimitMax }, Token));

    private static async Task<List<T>> AllAsync<T>(Func<string?, Task<Outcome<Page<T>>>> list)
    {
        var (all, after) = (new List<T>(), default(string));
        do
        {
            var page = await ExchangeSite.AskAsync(() => list(after));
            all.AddRange(page.Items);
            after = page.Next;
        } while (after is not null);
        return all;
    }

    private async Task<(string State, decimal Held)> LookAsync(Withdrawal withdrawal) =>
        (await customers.StateOfAsync(withdrawal.Id), await withdrawal.Chain.HeldAsync([withdrawal.To], withdrawal.Asset));

    // Those that the customers remember, and those of the load test, which only the grid knows. What is held is in no ledger.
    private async Task<HashSet<string>> AddressesAsync(IDayChain chain) =>
        [
            .. site.Accounts.Values.Where(account => account.Chain == site.Accounts[chain.Name].Chain).SelectMany(chain.OwnAddresses),
            .. customers.Active.Select(customer => customers.AddressOf(customer, chain)),
            .. (await DepositsAsync(chain))
                .Where(deposit => !customers.Tainted.Contains(deposit.Reference ?? ""))
                .Select(deposit => deposit.Address),
        ];
}
