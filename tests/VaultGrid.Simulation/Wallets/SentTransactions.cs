using System.Text.Json;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Simulation;

/// <summary>Every transaction that has left a silo for a blockchain node, whether it was ever mined or not.</summary>
internal sealed class SentTransactions
{
    private readonly List<(string? Payee, string[] Places)> _sent = [];
    private readonly HashSet<string> _seen = [];

    /// <summary>The nonce or the coins of each that pays an address.</summary>
    public List<string[]> PlacesOf(string payee) => [.. _sent.Where(one => one.Payee == payee).Select(one => one.Places)];

    public HttpMessageHandler Before(HttpMessageHandler nodes) => new Tap(this) { InnerHandler = nodes };

    private void Record(JsonElement call)
    {
        var method = call.GetProperty("method").GetString();
        if (method is not ("eth_sendRawTransaction" or "sendrawtransaction"))
            return;
        var hex = call.GetProperty("params")[0].GetString()!;
        if (!_seen.Add(hex))
            return;
        if (method == "eth_sendRawTransaction")
        {
            var transfer = EthereumTransaction.DecodeSigned(Convert.FromHexString(hex[2..])).Value.Transaction;
            _sent.Add((transfer.To?.ToString(), [$"nonce {transfer.Nonce}"]));
            return;
        }

        var spend = BitcoinTransaction.Parse(Convert.FromHexString(hex)).Value;
        string[] coins = [.. spend.Inputs.Select(input => input.Spends.ToString())];
        foreach (var output in spend.Outputs)
            _sent.Add((BitcoinAddress.Of(LockingScript.Of(output.Script), BitcoinNetwork.Regtest)?.ToString(), coins));
    }

    private sealed class Tap(SentTransactions sent) : DelegatingHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            using var body = JsonDocument.Parse(await request.Content!.ReadAsByteArrayAsync(cancellationToken));
            List<JsonElement> calls =
                body.RootElement.ValueKind == JsonValueKind.Array ? [.. body.RootElement.EnumerateArray()] : [body.RootElement];
            calls.ForEach(sent.Record);
            return await base.SendAsync(request, cancellationToken);
        }
    }
}
