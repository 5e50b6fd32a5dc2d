using System.Diagnostics;
using System.Security.Cryptography;
using System.Text.Json.Nodes;

namespace VaultGrid.LoadTest;

/// <summary>
/// Customers of the sample exchange (VaultGrid.Exchange). Each gets an address, deposits 0.01 ETH from anvil's second account, waits for
/// the credit, withdraws it, and waits until that is paid. So a call's latency includes twice the chain's finality.
/// </summary>
internal sealed class ExchangeCalls(Uri exchange, string token, string account, Uri anvil) : ICalls
{
    private const string Depositor = "0x70997970C51812dc3A010C7d01b50e0d17dc79C8";
    private const string Amount = "0.01";
    private const string Wei = "0x2386f26fc10000";

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    private readonly HttpClient _api = new(new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false })
    {
        BaseAddress = exchange,
        DefaultRequestHeaders = { Authorization = new("Bearer", token) },
    };
    private readonly HttpClient _chain = new(new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false })
    {
        BaseAddress = anvil,
    };
    private readonly SemaphoreSlim _depositor = new(1);
    private readonly string _run = RandomNumberGenerator.GetHexString(8, lowercase: true);
    private long _customers;

    public ValueTask<Call?> NextAsync(long call, CancellationToken stop)
    {
        var customer = $"load-{_run}-{Interlocked.Increment(ref _customers)}";
        return new(new Call(Operation.Exchange, async () => await TryAsync(customer) is { } code ? new Failure(code) : null));
    }

    public ValueTask DisposeAsync()
    {
        _api.Dispose();
        _chain.Dispose();
        _depositor.Dispose();
        return default;
    }

    private static async Task<JsonNode> PostAsync<T>(HttpClient http, string path, T body)
    {
        using var answer = await http.PostAsJsonAsync(path, body);
        return (await answer.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonNode>())!;
    }

    private async Task<string?> TryAsync(string customer)
    {
        try
        {
            var address = (string)(await PostAsync(_api, "customers", new[] { customer }))[0]!["addresses"]![account]!;
            if (!await DepositAsync(address))
                return "deposit.refused";
            if (!await UntilAsync($"customers/{customer}", found => found["balances"]!.AsArray().Count > 0))
                return "deposit.late";

            var withdrawal = new
            {
                id = customer,
                customer,
                account,
                asset = "ETH",
                amount = Amount,
                to = Depositor,
            };
            await PostAsync(_api, "withdrawals", withdrawal);
            return await UntilAsync($"withdrawals/{customer}", found => (string?)found["state"] == "paid") ? null : "withdrawal.late";
        }
        catch (HttpRequestException failure)
        {
            return failure.StatusCode is { } status ? $"http.{(int)status}" : "http.unreachable";
        }
    }

    // anvil gives the same nonce to calls that arrive together.
    private async Task<bool> DepositAsync(string address)
    {
        await _depositor.WaitAsync();
        try
        {
            object[] transaction =
            [
                new
                {
                    from = Depositor,
                    to = address,
                    value = Wei,
                },
            ];
            var sent = await PostAsync(
                _chain,
                "",
                new
                {
                    jsonrpc = "2.0",
                    id = 1,
                    method = "eth_sendTransaction",
                    @params = transaction,
                }
            );
            return sent["result"] is not null;
        }
        finally
        {
            _depositor.Release();
        }
    }

    private async Task<bool> UntilAsync(string path, Func<JsonNode, bool> isSo)
    {
        for (var started = Stopwatch.GetTimestamp(); Stopwatch.GetElapsedTime(started) < Patience; await Task.Delay(Pause))
        {
            if (isSo((await _api.GetFromJsonAsync<JsonNode>(path))!))
                return true;
        }

        return false;
    }
}
