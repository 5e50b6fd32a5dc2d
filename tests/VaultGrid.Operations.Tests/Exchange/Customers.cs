using System.Globalization;
using System.Net;
using System.Text.Json.Nodes;

namespace VaultGrid.Operations.Tests.Exchange;

/// <summary>The exchange's customers and its front end, and what they remember of the day.</summary>
internal sealed class Customers(ExchangeSite site, Random random)
{
    private readonly Dictionary<string, JsonNode> _addresses = [];
    private readonly HashSet<string> _ended = [];
    private int _orders;
    private JsonNode? _lastAnswer;

    /// <summary>Those who have deposited, or seemed to.</summary>
    public List<string> Active { get; } = [];

    /// <summary>Those whom only a listed address has paid.</summary>
    public List<string> Tainted { get; } = [];

    /// <summary>Those who withdraw all day, one for each asset.</summary>
    public List<Regular> Regulars { get; } = [];

    /// <summary>The withdrawals that the exchange has accepted, each to a payee of its own.</summary>
    public List<Withdrawal> Withdrawals { get; } = [];

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public static decimal Number(JsonNode? text) => decimal.Parse((string)text!, CultureInfo.InvariantCulture);

    public string AddressOf(string customer, IDayChain chain) => (string)_addresses[customer][chain.Name]!;

    public async Task SignUpAsync(int count)
    {
        count += _addresses.Count;
        foreach (var names in Enumerable.Range(0, count).Skip(_addresses.Count).Select(number => $"customer-{number}").Chunk(500).ToList())
        {
            var (status, added) = await site.Sample.PostAsync("customers", names);
            Assert.True(status == HttpStatusCode.OK, added?.ToString());
            foreach (var customer in added!.AsArray())
                _addresses.Add((string)customer!["name"]!, customer["addresses"]!);
        }

        Assert.Equal(2 * count, _addresses.Keys.SelectMany(name => site.Chains.Select(chain => AddressOf(name, chain))).Distinct().Count());
    }

    /// <summary>Half of the deposits go to an address that has had one.</summary>
    public async Task<string> DepositAsync(IDayChain chain, int kind)
    {
        var customer = Active.Count > 0 && random.Next(2) == 0 ? Active[random.Next(Active.Count)] : Anybody();
        if (!Active.Contains(customer))
            Active.Add(customer);
        await chain.DepositAsync(customer, AddressOf(customer, chain), kind);
        return customer;
    }

    /// <summary>A new customer, of whose addresses no backup knows yet, deposits on each chain.</summary>
    public async Task WelcomeAsync()
    {
        var customer = $"customer-{_addresses.Count}";
        await SignUpAsync(1);
        Active.Add(customer);
        foreach (var chain in site.Chains)
            await chain.DepositAsync(customer, AddressOf(customer, chain), kind: 0);
    }

    /// <summary>A listed address pays a new customer on each chain.</summary>
    public async Task TaintAsync()
    {
        Tainted.Add($"customer-{_addresses.Count}");
        await SignUpAsync(1);
        foreach (var chain in site.Chains)
            await chain.DepositListedAsync(Tainted[^1], AddressOf(Tainted[^1], chain));
    }

    public async Task<decimal> BalanceAsync(string customer, string asset) =>
        (await site.Sample.GetAsync($"customers/{customer}"))["balances"]!
            .AsArray()
            .Where(balance => (string?)balance!["asset"] == asset)
            .Sum(balance => Number(balance!["amount"]));

    /// <summary>False where the exchange refuses.</summary>
    public async Task<bool> WithdrawAsync(Regular regular, decimal amount, bool inBatch, bool isListed = false)
    {
        var (customer, chain, asset) = regular;
        var withdrawal = new Withdrawal($"WD-{++_orders}", customer, chain, asset, amount, chain.NewPayee(), inBatch, isListed);
        if (isListed)
            site.Screener.List(withdrawal.To);
        if (!await AskAsync(withdrawal))
            return false;
        Withdrawals.Add(withdrawal);
        return true;
    }

    /// <summary>A small part of the balance.</summary>
    public async Task<Withdrawal> WithdrawSomeAsync(Regular regular, bool inBatch, bool isListed = false)
    {
        var amount = decimal.Round(await BalanceAsync(regular.Customer, regular.Asset) * random.Next(10, 30) / 1000, 6);

        // A restored database has forgotten verdicts: the exchange's funds are held until they are read and cleared again.
        await site.UntilAsync(async () =>
        {
            if (await WithdrawAsync(regular, amount, inBatch, isListed))
                return null;
            var fault = $"{regular.Customer} can't withdraw {amount} {regular.Asset}: {_lastAnswer}";
            Assert.True((string?)_lastAnswer?["title"] == RefusalCode.ChainFunds.Name(), fault);
            return fault;
        });
        return Withdrawals[^1];
    }

    /// <summary>Asks twice at once, as after a double click. False where the exchange refuses.</summary>
    public async Task<bool> AskAsync(Withdrawal withdrawal)
    {
        var form = new
        {
            withdrawal.Id,
            withdrawal.Customer,
            Account = withdrawal.Chain.Name,
            withdrawal.Asset,
            Amount = withdrawal.Amount.ToString(CultureInfo.InvariantCulture),
            withdrawal.To,
            withdrawal.InBatch,
        };
        var answers = await Task.WhenAll(site.Sample.PostAsync("withdrawals", form), site.Sample.PostAsync("withdrawals", form));
        _lastAnswer = answers[0].Body;
        return answers.Any(answer => answer.Status == HttpStatusCode.OK);
    }

    public async Task<string> StateOfAsync(string id) => (string)(await site.Sample.GetAsync($"withdrawals/{id}"))["state"]!;

    /// <summary>True if it was seen to be paid or refunded.</summary>
    public bool HasEnded(Withdrawal withdrawal) => _ended.Contains(withdrawal.Id);

    /// <summary>Closes the batches, and has those approved that are ordered. Gives a withdrawal that hasn't ended.</summary>
    public async Task<string?> ApproveAsync()
    {
        foreach (var chain in site.Chains)
            await site.Sample.PostAsync($"batches/{chain.Name}");
        await site.Staff.ApproveInboxAsync();
        string? open = null;
        foreach (var (id, _, chain, _, _, _, _, _) in Withdrawals.Where(withdrawal => !HasEnded(withdrawal)))
        {
            var withdrawal = await site.Sample.GetAsync($"withdrawals/{id}");
            if ((string?)withdrawal["state"] is "paid" or "refunded")
                _ended.Add(id);
            else
                open ??= $"{withdrawal.ToJsonString()}: {await PaymentAsync(chain.Name, id)}";
        }

        return open;
    }

    private string Anybody() => $"customer-{random.Next(_addresses.Count)}" is var drawn && !Tainted.Contains(drawn) ? drawn : Anybody();

    private async Task<string> PaymentAsync(string account, string id) =>
        (await site.Wallet.GetPaymentAsync(account, id, Token)).Is(out var payment, out var refusal)
            ? $"{payment.State}, {payment.Detail}"
            : refusal.ToString();
}

internal sealed record Regular(string Customer, IDayChain Chain, string Asset);

internal sealed record Withdrawal(
    string Id,
    string Customer,
    IDayChain Chain,
    string Asset,
    decimal Amount,
    string To,
    bool InBatch,
    bool IsListed
);
