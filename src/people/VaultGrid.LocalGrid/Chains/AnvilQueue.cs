using System.Globalization;
using System.Text.Json;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.LocalGrid;

/// <summary>
/// Frees what anvil strands. A transaction that arrives while the one before it is being mined can stay queued for good, and sending it
/// again is answered with "already imported".
/// </summary>
internal sealed class AnvilQueue : IAsyncDisposable
{
    private readonly PeriodicTimer _timer = new(TimeSpan.FromSeconds(3));
    private readonly EvmChain _anvil;
    private readonly Task _watching;

    public AnvilQueue(EvmChain anvil)
    {
        _anvil = anvil;
        _watching = WatchAsync();
    }

    public async ValueTask DisposeAsync()
    {
        _timer.Dispose();
        await _watching.ConfigureAwait(false);
    }

    private static ulong NonceOf(JsonProperty queued) => ulong.Parse(queued.Name, CultureInfo.InvariantCulture);

    private async Task WatchAsync()
    {
        while (await _timer.WaitForNextTickAsync().ConfigureAwait(false))
        {
            foreach (var sender in await SendersAsync().ConfigureAwait(false))
                await FreeAsync(sender.Name, [.. sender.Value.EnumerateObject().OrderBy(NonceOf)]).ConfigureAwait(false);
        }
    }

    // The pool's content may be large, and there is seldom a queue.
    private async Task<List<JsonProperty>> SendersAsync()
    {
        var status = await _anvil.AskAsync("txpool_status", []).ConfigureAwait(false);
        if (!status.Is(out var counts, out _) || counts.GetProperty("queued").ValueEquals("0x0"))
            return [];
        var content = await _anvil.AskAsync("txpool_content", []).ConfigureAwait(false);
        return content.Is(out var pool, out _) ? [.. pool.GetProperty("queued").EnumerateObject()] : [];
    }

    private async Task FreeAsync(string sender, List<JsonProperty> queue)
    {
        var nonce = await _anvil.NonceAsync(EthereumAddress.Parse(sender).Value, BlockTag.Latest).ConfigureAwait(false);
        if (!nonce.Is(out var next, out _) || !queue.Exists(queued => NonceOf(queued) == next))
            return;

        var transactions = new List<string?>();
        foreach (var hash in queue.Select(queued => queued.Value.GetProperty("hash").GetString()))
        {
            if (!(await _anvil.AskAsync("eth_getRawTransactionByHash", [hash]).ConfigureAwait(false)).Is(out var raw, out _))
                return;
            transactions.Add(raw.GetString());
        }

        // anvil_dropTransaction doesn't reach the queue.
        _ = await _anvil.AskAsync("anvil_removePoolTransactions", [sender]).ConfigureAwait(false);
        foreach (var transaction in transactions)
            _ = await _anvil.AskAsync("eth_sendRawTransaction", [transaction]).ConfigureAwait(false);
    }
}
