using VaultGrid.Chain;

namespace VaultGrid.Grains.Wallets;

/// <summary>All senders of a deposit in one transaction, by what the blockchain nodes have told of it.</summary>
internal delegate IEnumerable<string> TransactionSenders(Movement deposit);

/// <summary>Who paid a deposit. Its block tells a part, and the nodes are asked for the rest only where a screener will judge it.</summary>
internal sealed class DepositSenders(ChainLink chain)
{
    /// <summary>Stands for the senders that nobody can tell.</summary>
    public const string Untold = "";

    /// <summary>Each deposit of a transaction stores them.</summary>
    public const int MostSenders = 100;

    private readonly Dictionary<string, TransactionSenders> _read = [];

    /// <summary>Each sender once, and <see cref="Untold"/> for those that find no room.</summary>
    /// <param name="senders">All of them, in the order that is kept.</param>
    /// <param name="nearest">Those of them that get room first: anybody can hire a crowd of payers to hide behind.</param>
    public static ImmutableList<string> Bounded(IEnumerable<string> senders, IEnumerable<string>? nearest = null)
    {
        var all = senders.Distinct().ToList();
        var kept = all.Intersect((nearest ?? []).Union(all).Where(sender => sender != Untold).Take(MostSenders)).ToImmutableList();
        return kept.Count < all.Count ? kept.Add(Untold) : kept;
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

        // A trace doesn't tell the payers who found no room, so they stay untold.
        var all = deposit is { Coin: null, Senders.Count: > MostSenders } ? senders(deposit).Append(Untold) : senders(deposit);

        // The payer comes first and the signer last, with any number of contracts between them.
        var callers = senders(deposit with { Senders = null }).ToList();
        return deposit with { Senders = Bounded(all, [.. callers.Take(1), .. callers.TakeLast(1), .. callers]) };
    }

    private static bool IsSettled(Movement deposit) =>
        deposit switch
        {
            // Its case is named by a hash over its senders, so others would give it a second case.
            { State: MovementState.Final, Screening: not null } => true,

            // A Bitcoin block's hash doesn't cover its witnesses, so what they show is one node's word.
            { Coin: not null, Screening: null } => false,
            _ => deposit.Senders?.Contains(Untold) is false,
        };
}
