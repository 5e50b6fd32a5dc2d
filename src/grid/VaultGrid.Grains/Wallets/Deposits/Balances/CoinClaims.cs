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
    private const string InBlock = "balance in block ",
        OverSpan = "unexplained balance ";

    public WatchedAddress Place => place;

    /// <summary>All that it is said to get and to spend.</summary>
    public Tally Said { get; } = Tally.Of(found) with { Went = Larger(Tally.Of(found).Went, Tally.Of(stored).Went) };

    /// <summary>The deposits that are not recorded yet. Coin that was credited by the balance isn't counted again by a trace.</summary>
    public List<Movement> Fresh { get; } =
    [
        .. NewOf(found, stored)
            .Where(one => one.Kind == MovementKind.Deposit && (IsFirm(one) || !stored.Exists(other => Is(other, InBlock)))),
    ];

    /// <summary>What is new and no deposit, such as fees and sweeps. Nobody is credited with it, so it is recorded in any case.</summary>
    public Tally Others { get; } = Tally.Of(NewOf(found, stored).Where(one => one.Kind != MovementKind.Deposit));

    /// <summary>What has come in without the fresh deposits.</summary>
    public UInt256 Counted => Tally.Of(stored.Where(one => !IsWholeSpan(one))).Came.Plus(Others.Came);

    /// <summary>True for the deposit of all that an address had more than its books at the end of a span.</summary>
    public static bool IsWholeSpan(Movement movement) => Is(movement, OverSpan);

    /// <summary>The position names no block, so that the deposit has the same id if a restored database finds it again.</summary>
    public static Movement OverSpanOf(WatchedAddress place, BlockActivity block, AssetUnit coin, UInt256 amount, int ordinal) =>
        MovementFinder.MovementOf(block, new(null, $"{OverSpan}{ordinal}", null, place.Address, amount), place, coin);

    public Movement ByBalance(BlockActivity block, AssetUnit coin, UInt256 amount) =>
        MovementFinder.MovementOf(block, new(null, $"{InBlock}{block.Number}", null, place.Address, amount), place, coin);

    /// <summary>
    /// The deposits that fit into some room, and one by the balance for the rest of it, where that is given. What traces say fits whole or
    /// not at all: one false call renumbers the true ones behind it.
    /// </summary>
    public static List<Movement> Offer(List<Movement> deposits, UInt256 room, bool believesTraces, Func<UInt256, Movement>? byBalance)
    {
        var fitting = new List<Movement>();
        foreach (var deposit in deposits.Where(IsFirm))
            Fit([deposit]);
        if (believesTraces)
            Fit(deposits.FindAll(deposit => !IsFirm(deposit)));
        return byBalance is null || room.IsZero ? fitting : [.. fitting, byBalance(room)];

        void Fit(List<Movement> together)
        {
            if (!room.TrySubtract(Tally.Of(together).Came, out var left))
                return;
            fitting.AddRange(together);
            room = left;
        }
    }

    // A transaction's own value has its receipt behind it.
    private static bool IsFirm(Movement movement) => movement.Position == "value";

    private static bool Is(Movement movement, string position) => movement.Position.StartsWith(position, StringComparison.Ordinal);

    private static UInt256 Larger(UInt256 one, UInt256 other) => one > other ? one : other;

    // Not by id: a deposit that was taken back returns under another.
    private static IEnumerable<Movement> NewOf(List<Movement> found, List<Movement> stored) => found.ExceptBy(stored.Select(KeyOf), KeyOf);

    private static (string?, string, UInt256) KeyOf(Movement movement) => (movement.Transaction, movement.Position, movement.Amount);
}
