using System.Text.Json.Nodes;
using VaultGrid.Chain;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Tests.Wallets;

namespace VaultGrid.Grains.Tests.Reasons;

/// <summary>A backend with plain HTTP and JSON, since the SDK could recover a reason from the sentence.</summary>
public sealed class RestReasonTests
{
    private const string Payee = "0x52908400098527886E0F7030069857D2E4169EE7";

    private static CancellationToken Cancellation => VaultSite.Cancellation;

    [Fact]
    public async Task A_backend_tells_five_causes_apart_without_reading_a_sentence()
    {
        await using var site = new SweepSite();
        await site.InitializeAsync();
        using var http = site.ConnectPlainly();
        var key = await site.MakeKeyAsync(KeyCustody.Copied, site.PolicyOf(KeyCustody.Copied, ["permit transfer total 3 ETH in 1h"]));
        var account = await site.OpenAsync(key, "hot", SweepSite.ChainName, "m/44'/60'/0'/0/0");
        await site.Chain.FundAsync(EthereumAddress.Parse(account.Address).Value, 10 * EtherAmount.WeiPerEther);

        var hash = await PayOutsideAsync(site, account.Address, "0.5");
        var doubted = await OrderAsync("doubted", "0.5");
        Assert.Equal("grid.unavailable: possibly-paid, person", Gist(doubted));
        Assert.Equal(hash, (string?)doubted["reason"]!["transaction"]);

        await ApproveAndWaitAsync("first", "2", "in-progress");
        var full = await ApproveAndWaitAsync("second", "2", "total-exhausted");
        Assert.Equal("unsigned: total-exhausted, time", Gist(full));
        Assert.Equal("3", (string?)full["reason"]!["total"]!["limit"]);
        Assert.True((DateTimeOffset)full["reason"]!["until"]! > TestClock.Now.AddMinutes(30));

        var freeze = FreezeSubmission.Of(site.Grid.Admins.Admins[2].Freeze(account.Key!.Value));
        Assert.Null((await site.Client.FreezeKeyAsync(VaultSite.Cluster, account.Key.Value, freeze, Cancellation)).Refusal);
        Assert.Equal("unsigned: frozen, person", Gist(await ApproveAndWaitAsync("third", "0.1", "frozen")));

        foreach (var enclave in site.Grid.Enclaves)
            await enclave.KillAsync();
        Assert.Equal("grid.unavailable: ledger-without-majority, time", Gist(await OrderAsync("fourth", "1000")));

        using var down = await http.GetAsync($"/v1/clusters/1/keys/{key}/accounts?path=m/44'/60'/0'/0/7", Cancellation);
        Assert.EndsWith(": outage, retry", Gist(await ReadAsync(down)), StringComparison.Ordinal);

        async Task<JsonNode> OrderAsync(string id, string amount)
        {
            var order = new JsonObject
            {
                ["id"] = id,
                ["to"] = Payee,
                ["amount"] = amount,
            };
            using var response = await http.PostAsJsonAsync($"/v1/wallet/accounts/{account.Name}/payments", order, Cancellation);
            return await ReadAsync(response);
        }

        async Task<JsonNode> ApproveAndWaitAsync(string id, string amount, string reason)
        {
            var payment = await OrderAsync(id, amount);
            Assert.Equal("unsigned: approvals-missing, person", Gist(payment));
            await ApproveAsync(site, RequestId.Parse((string)payment["requestId"]!));
            await VaultSite.UntilAsync($"{id} has the reason {reason}", async () =>
            {
                payment = await OrderAsync(id, amount);
                return (string?)payment["reason"]?["name"] == reason;
            });
            return payment;
        }
    }

    private static string Gist(JsonNode answer) =>
        $"{answer["code"] ?? answer["state"]}: {answer["reason"]?["name"]}, {answer["reason"]?["remedy"]}";

    private static async Task<JsonNode> ReadAsync(HttpResponseMessage response) =>
        JsonNode.Parse(await response.Content.ReadAsStringAsync(Cancellation))!;

    private static async Task ApproveAsync(SweepSite site, RequestId id)
    {
        var filed = (await site.Client.GetRequestAsync(id, Cancellation)).Value;
        var request = RequestDocument.Parse(filed.Request!.Value.Span).Value;
        for (var admin = 0; admin < 2; admin++)
            Assert.Null((await site.Client.ApproveAsync(id, site.Grid.Approve(request, admin), Cancellation)).Refusal);
    }

    private static async Task<string> PayOutsideAsync(SweepSite site, string from, string amount)
    {
        var ether = Asset.Of("ETH", 18, null);
        await site.Chain.CallAsync("anvil_impersonateAccount", from);
        var call = EvmCall.Transfer(
            EthereumAddress.Parse(from).Value,
            EthereumAddress.Parse(Payee).Value,
            ether,
            ether.ParseAmount(amount).Value
        );
        return (await site.Chain.TransactAsync(call)).Transaction.ToString();
    }
}
