using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Traces the frozen deposits of one address and asset through transfers that were no known sweep. The trail is computed at each use, so it
/// follows late transactions, reorganisations and rescans.
/// </summary>
/// <param name="Address">The deposit address.</param>
/// <param name="Staying">The frozen amount that is still at the address.</param>
/// <param name="Moves">The frozen amounts that have left, each with its payee. A fee has no payee.</param>
public sealed record FrozenTrail(string Address, HeldSum Staying, IReadOnlyList<(string? Payee, UInt256 Amount)> Moves)
{
    /// <summary>
    /// Replays an address's history. An outgoing transfer spends unfrozen funds first, and later deposits don't refill frozen ones.
    /// </summary>
    public static FrozenTrail Of(IReadOnlyList<(Movement Movement, bool IsFrozen)> history)
    {
        ArgumentNullException.ThrowIfNull(history);
        var (free, frozen) = (UInt256.Zero, UInt256.Zero);
        var moves = new List<(string?, UInt256)>();
        var inOrder = history.OrderBy(one => (one.Movement.Block.Number, !one.Movement.IsIncoming(), one.Movement.Number));
        foreach (var (movement, isFrozen) in inOrder)
        {
            if (isFrozen)
                frozen = frozen.Plus(movement.Amount);
            else if (movement.IsOnChain() && movement.IsIncoming())
                free = free.Plus(movement.Amount);
            else if (movement.IsOnChain())
                Take(movement);
        }

        var first = history[0].Movement;
        var staying = new HeldSum(first.Account, first.Asset, HoldKind.Frozen, history.Count(one => one.IsFrozen), frozen);
        return new FrozenTrail(first.Address, staying, moves);

        void Take(Movement outgoing)
        {
            var rest = frozen.Minus(outgoing.Amount.Minus(free));
            if (rest < frozen)
                moves.Add((outgoing.Party, frozen.Minus(rest)));
            (free, frozen) = (free.Minus(outgoing.Amount), rest);
        }
    }

    /// <summary>True for the stored sum that still counts these deposits in full, and that this trail corrects.</summary>
    internal bool Replaces(HeldSum sum) =>
        (sum.Account, sum.Asset.Contract, sum.Kind) == (Staying.Account, Staying.Asset.Contract, Staying.Kind);
}
