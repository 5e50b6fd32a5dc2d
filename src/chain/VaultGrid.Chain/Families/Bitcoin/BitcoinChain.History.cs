using VaultGrid.Model.Effects;

namespace VaultGrid.Chain.Bitcoin;

// What an account has sent, by the nodes' wallets.
public sealed partial class BitcoinChain
{
    /// <summary>The transactions that a quorum has seen spend an account's coins, mined or not, unless a block rules them out.</summary>
    /// <param name="account">The account.</param>
    /// <param name="afterBlock">The hash of a block up to which they are left out. A node that lacks it leaves out none.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public async Task<Outcome<IReadOnlyList<AccountSpend>>> SpendsAsync(
        BitcoinAccount account,
        string? afterBlock,
        CancellationToken cancellationToken = default
    )
    {
        if (!Watched(account).Is(out var watched, out var refusal))
            return refusal;
        if (!(await _nodes.GatherAsync(node => SpendsOfAsync(node, watched, afterBlock), cancellationToken)).Is(out var poll, out refusal))
            return refusal;
        return poll
            .Values.SelectMany(spends => spends)
            .GroupBy(spend => spend.Id)
            .SelectMany(sightings => sightings.OrderByDescending(spend => spend.Fee).Skip(_nodes.Quorum - 1).Take(1))
            .ToList();
    }

    /// <summary>What such a transaction pays, without the account's change. Any node may supply it: its id proves it.</summary>
    public async Task<Outcome<IReadOnlyList<ValueTransfer>>> PayoutsAsync(
        BitcoinAccount account,
        TransactionId id,
        CancellationToken cancellationToken = default
    )
    {
        if (!Watched(account).Is(out var watched, out var refusal))
            return refusal;
        return await _nodes.AnyAsync(PayoutsOfAsync, cancellationToken);

        async Task<IReadOnlyList<ValueTransfer>> PayoutsOfAsync(RpcNode node)
        {
            var transaction = await PreviousTransactions.FetchAsync(node, watched, id);
            return [.. OutputsOf(transaction, id.ToString()).Where(paid => !IsChange(transaction.Outputs[paid.Output!.Value]))];
        }

        bool IsChange(NBitcoin.TxOut output) => watched.Scripts.PlaceOf(output.ScriptPubKey, Settings.Addresses)?.Branch == Place.Change;
    }

    /// <summary>The coins that a transaction from or to an account spends; none where no node has it. Its id proves them.</summary>
    public async Task<Outcome<Outpoint[]>> InputsAsync(
        BitcoinAccount account,
        TransactionId id,
        CancellationToken cancellationToken = default
    )
    {
        if (!Watched(account).Is(out var watched, out var refusal))
            return refusal;
        var poll = await _nodes.PollAsync(
            InputsAtAsync,
            (heard, open) => Found(heard) is not null || heard.IsAllHeard(open),
            cancellationToken
        );
        if (Found(poll) is { } found)
            return found;
        return poll.HasQuorum ? Array.Empty<Outpoint>() : poll.Failure(inputs => inputs.Length);

        static Outpoint[]? Found(Poll<Outpoint[]> poll) => poll.Values.FirstOrDefault(inputs => inputs.Length > 0);

        async Task<Outpoint[]> InputsAtAsync(RpcNode node)
        {
            try
            {
                return (await PreviousTransactions.FetchAsync(node, watched, id)).SpentCoins();
            }
            catch (NodeException failure) when (failure.Error?.Code == CoreErrors.NoSuchTransaction)
            {
                return [];
            }
        }
    }

    private static async Task<ValueList<AccountSpend>> SpendsOfAsync(RpcNode node, WatchedAccount watched, string? afterBlock)
    {
        var coins = watched.CoinsAt(node);
        var listed = await CoreErrors.IfKnownAsync(coins.ListSinceAsync(watched, afterBlock ?? ""))
            ?? await coins.ListSinceAsync(watched, "");
        var spends =
            from entry in listed.GetProperty("transactions").EnumerateArray()
            where entry.Text("category") == "send" && entry.GetProperty("confirmations").GetInt64() >= 0
            let fee = Math.Max(0, -entry.GetProperty("fee").GetDecimal())
            select new AccountSpend(entry.Id("txid"), (ulong)(fee * BitcoinAmount.SatoshiPerBitcoin));
        return new(spends.DistinctBy(spend => spend.Id));
    }
}
