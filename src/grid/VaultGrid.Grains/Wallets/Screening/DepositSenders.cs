using VaultGrid.Chain;

namespace VaultGrid.Grains.Wallets;

/// <summary>All senders of a deposit in one transaction, by what the blockchain nodes have told of it.</summary>
internal delegate IEnumerable<string> TransactionSenders(Movement deposit);

/// <summary>Who paid a deposit. Its block tells a part, and the nodes are asked for the rest only where a screener will judge it.</summary>
internal sealed class DepositSenders(ChainLink chain)
{
    /// <summary>Stands for the senders that nobody can tell.</summary>
    public const string Untold = "";

    // Each deposit of a transaction stores them.
    private const int MostSenders = 100;

    private readonly Dictionary<string, TransactionSenders> _read = [];

    /// <summary>What a block tells. Null where there is no more to tell than the transfer's own sender.</summary>
    public static ImmutableList<string>? InBlock(BlockActivity block, ValueTransfer transfer)
    {
        if (transfer is not { Transaction: { } transaction, Position: not TransferPlaces.Value })
            return null;
        var named = block.SendersOf(transaction).ToList();
        if (transfer.Output is not null)
            return Bounded(named);
        var payers = PayersOf(block, transfer);
        return named is [var signer, var callee] && callee == transfer.Contract
            ? Bounded([.. payers, signer])
            : Bounded([.. payers, .. named, Untold]);
    }

    /// <summary>Forgets what the nodes have told. A step asks about each transaction once.</summary>
    public void BeginStep() => _read.Clear();

    /// <summary>The deposit with all senders that the nodes can tell.</summary>
    public async Task<Movement> CompleteAsync(Movement deposit, CancellationToken cancellationToken)
    {
        if (deposit is not { Transaction: { } transaction, Position: not TransferPlaces.Value } || IsSettled(deposit))
            return deposit;
        if (!_read.TryGetValue(transaction, out var senders))
            senders = _read[transaction] = await chain.SendersAsync(transaction, deposit.Block, cancellationToken);
        return deposit with { Senders = Bounded(senders(deposit)) };
    }

    private static bool IsSettled(Movement deposit) =>
        deposit switch
        {
            // Its case is named by a hash over its senders, so others would give it a second case.
            { State: MovementState.Final, Screening: not null } => true,

            // A trace doesn't tell the payers who found no room, so they stay untold.
            { Coin: null, Senders.Count: > MostSenders } => true,

            // A Bitcoin block's hash doesn't cover its witnesses, so what they show is one node's word.
            { Coin: not null, Screening: null } => false,
            _ => deposit.Senders?.Contains(Untold) is false,
        };

    // A router may pass on what it took from somebody who neither signed nor called.
    private static List<string> PayersOf(BlockActivity block, ValueTransfer transfer)
    {
        var payersOf = block
            .Transfers.Where(other => other.Transaction == transfer.Transaction && other.Contract == transfer.Contract)
            .ToLookup(other => other.To, other => other.From);
        List<string> payers = transfer.From is { } last ? [last] : [];
        for (var next = 0; next < payers.Count && payers.Count <= MostSenders; next++)
            payers = [.. payers.Union(payersOf[payers[next]].OfType<string>())];
        return payers;
    }

    private static ImmutableList<string> Bounded(IEnumerable<string> senders)
    {
        var all = senders.Distinct().ToList();
        var kept = all.Where(sender => sender != Untold).Take(MostSenders).ToImmutableList();
        return kept.Count < all.Count ? kept.Add(Untold) : kept;
    }
}
