using System.Globalization;
using System.Net;
using System.Text.Json.Nodes;

namespace VaultGrid.Operations.Tests.Exchange;

/// <summary>The exchange's customers, its front end and its administrators: all who act on the day, and what they remember of it.</summary>
internal sealed class Customers(ExchangeSite site, Random random)
{
    private readonly Dictionary<string, JsonNode> _addresses = [];
    private readonly HashSet<string> _approved = [];
    private readonly HashSet<string> _paid = [];
    private int _orders;

    /// <summary>Those who have deposited, or seemed to.</summary>
    public List<string> Active { get; } = [];

    /// <summary>The withdrawals that the exchange has accepted, each to a payee of its own.</summary>
    public List<Withdrawal> Withdrawals { get; } = [];

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public static decimal Number(JsonNode? text) => decimal.Parse((string)text!, CultureInfo.InvariantCulture);

    public string AddressOf(string customer, IDayChain chain) => (string)_addresses[customer][chain.Name]!;

    public async Task SignUpAsync(int count)
    {
        foreach (var names in Enumerable.Range(0, count).Select(number => $"customer-{number}").Chunk(500))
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
        var customer =
            Active.Count > 0 && random.Next(2) == 0 ? Active[random.Next(Active.Count)] : $"customer-{random.Next(_addresses.Count)}";
        if (!Active.Contains(customer))
            Active.Add(customer);
        await chain.DepositAsync(customer, AddressOf(customer, chain), kind);
        return customer;
    }

    public async Task<decimal> BalanceAsync(string customer, string asset) =>
        (await site.Sample.GetAsync($"customers/{customer}"))["balances"]!
            .AsArray()
            .Where(balance => (string?)balance!["asset"] == asset)
            .Sum(balance => Number(balance!["amount"]));

    /// <summary>Asks twice at once, as after a double click. False where the exchange refuses.</summary>
    public async Task<bool> WithdrawAsync(string customer, IDayChain chain, string asset, decimal amount, bool inBatch)
    {
        var (id, to) = ($"WD-{++_orders}", chain.NewPayee());
        var form = new
        {
            id,
            customer,
            account = chain.Name,
            asset,
            amount = amount.ToString(CultureInfo.InvariantCulture),
            to,
            inBatch,
        };
        var answers = await Task.WhenAll(site.Sample.PostAsync("withdrawals", form), site.Sample.PostAsync("withdrawals", form));
        if (answers.All(answer => answer.Status != HttpStatusCode.OK))
            return false;
        Withdrawals.Add(new(id, customer, chain, asset, amount, to));
        return true;
    }

    /// <summary>Closes the batches, and approves those that are ordered. Gives a withdrawal that isn't paid yet.</summary>
    public async Task<string?> ApproveAsync()
    {
        foreach (var chain in site.Chains)
            await site.Sample.PostAsync($"batches/{chain.Name}");
        string? unpaid = null;
        foreach (var id in Withdrawals.Select(withdrawal => withdrawal.Id).Except(_paid).ToList())
        {
            var withdrawal = await site.Sample.GetAsync($"withdrawals/{id}");
            if ((string?)withdrawal["state"] == "paid")
                _paid.Add(id);
            else
                unpaid ??= $"{withdrawal.ToJsonString()}: {await StateOfAsync((string)withdrawal["account"]!, id)}";
            if ((string?)withdrawal["request"] is { } request && _approved.Add(request))
                await ApproveAsync(RequestId.Parse(request));
        }

        return unpaid;
    }

    private async Task<string> StateOfAsync(string account, string id) =>
        (await site.Wallet.GetPaymentAsync(account, id, Token)).Is(out var payment, out var refusal)
            ? $"{payment.State}, {payment.Detail}"
            : refusal.ToString();

    private async Task ApproveAsync(RequestId id)
    {
        var filed = await ExchangeSite.AskAsync(() => site.Grid.Client.GetRequestAsync(id, Token));
        foreach (var approval in site.Grid.Requests.Approve(RequestDocument.Parse(filed.Request!.Value.Span).Value, 2))
        {
            await ExchangeSite.AskAsync(async () =>
            {
                var answer = await site.Grid.Client.ApproveAsync(id, new RequestApproval(approval.Certificate, approval.Signature), Token);
                return answer.Refusal?.Code == RefusalCode.ApprovalDuplicate ? filed : answer;
            });
        }
    }
}

internal sealed record Withdrawal(string Id, string Customer, IDayChain Chain, string Asset, decimal Amount, string To);
