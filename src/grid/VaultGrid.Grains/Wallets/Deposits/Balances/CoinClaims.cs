using VaultGrid.Chain;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>The coin that a block is said to move on one address of one account, and how much of it a balance lets through. Pure.</summary>
/// <param name="place">The address.</param>
/// <param name="found">Its movements of the coin, as the block was just read.</param>
/// <param name="stored">Those that earlier readings have recorded.</param>
internal sealed class CoinClaims(WatchedAddress place, List<Movement> found, List<Movement> stored)
{
    public WatchedAddress Place => place;

    /// <summary>All that it is said to get and to spend.</summary>
    public Tally Said { get; } = Tally.Of(found) with { Went = new[] { Tally.Of(found).Went, Tally.Of(stored).Went }.Max() };

    /// <summary>The deposits that are not recorded yet. Coin that was credited by the balance isn't counted again by a trace.</summary>
    public List<Movement> Fresh { get; } =
    [.. NewOf(found, stored).Where(one => one.Kind == MovementKind.Deposit).Where(one => IsFirm(one) || !stored.Exists(IsByBalance))];

    /// <summary>What is new and no deposit, such as fees and sweeps. Nobody is credited with it, so it is recorded in any case.</summary>
    public Tally Others { get; } = Tally.Of(NewOf(found, stored).Where(one => one.Kind != MovementKind.Deposit));

    /// <summary>What has come in without the fresh deposits.</summary>
    public UInt256 Counted => Tally.Of(stored.Where(one => !IsSurplus(one))).Came.Plus(Others.Came);

    public static bool IsCoinDeposit(Movement movement) => movement is { Kind: MovementKind.Deposit, Asset.Contract: null };

    /// <summary>True for the deposit of what an address has gained in one block beyond all that is known.</summary>
    public static bool IsByBalance(Movement movement) => TransferPlaces.Is(movement.Position, TransferPlaces.Balance);

    /// <summary>True for the deposit of all that an address had more than its books at the end of a span.</summary>
    public static bool IsSurplus(Movement movement) => TransferPlaces.Is(movement.Position, TransferPlaces.Surplus);

    /// <summary>True for a transaction's own value, which has its receipt behind it.</summary>
    public static bool IsFirm(Movement movement) => movement.Position == TransferPlaces.Value;

    /// <summary>
    /// The deposits that fit into some room, and what is left of it. What traces say fits whole or not at all: one false call renumbers
    /// the true ones behind it.
    /// </summary>
    public static (List<Movement> Fitting, UInt256 Left) Fit(List<Movement> deposits, UInt256 room, bool believesTraces)
    {
        var (fitting, traced) = (new List<Movement>(), deposits.FindAll(deposit => believesTraces && !IsFirm(deposit)));
        foreach (var together in deposits.Where(IsFirm).Select(deposit => new List<Movement> { deposit }).Append(traced))
        {
            if (!room.TrySubtract(Tally.Of(together).Came, out var left))
                continue;
            fitting.AddRange(together);
            room = left;
        }

        return (fitting, room);
    }

    // Not by id: a deposit that was taken back returns under another.
    private static IEnumerable<Movement> NewOf(List<Movement> found, List<Movement> stored) => found.ExceptBy(stored.Select(KeyOf), KeyOf);

    private static (string?, string, UInt256) KeyOf(Movement movement) => (movement.Transaction, movement.Position, movement.Amount);
}
