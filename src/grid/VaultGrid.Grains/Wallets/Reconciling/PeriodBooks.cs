using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// An account's books for a run of final blocks. Pure. What came in is taken from the watcher, and what went out from the wallet's own
/// payments. The watcher's outflows are left aside: they would explain away a use of the key outside the wallet.
/// </summary>
internal sealed class PeriodBooks
{
    private readonly WalletAccount _account;
    private readonly List<Payment> _ended;
    private readonly List<Movement> _incoming;
    private readonly List<Movement> _strayed;

    // Sweeps and change: the account's own transactions, and those of its addresses that they paid.
    private readonly HashSet<(string Transaction, string Address)> _kept;

    /// <param name="account">The account.</param>
    /// <param name="payments">Its payments that are under way or in the period's blocks, with those of its deposit addresses.</param>
    /// <param name="movements">What the watcher saw in those blocks.</param>
    /// <param name="lastBlock">The period's last block.</param>
    public PeriodBooks(WalletAccount account, IReadOnlyList<Payment> payments, IReadOnlyList<Movement> movements, ulong lastBlock)
    {
        _account = account;
        _ended = [.. payments.Where(payment => payment.HasEnded() && payment.Receipt is not null)];
        var own = _ended.Select(payment => payment.Receipt!.Hash).ToHashSet();

        // A block's reward is still only seen in a final block.
        var final = movements.Where(movement => movement.IsOnChain()).ToList();
        _strayed = [.. final.Where(movement => !movement.IsIncoming() && !own.Contains(movement.Transaction ?? ""))];
        var incoming = final
            .Where(movement => movement.IsIncoming())
            .ToLookup(movement => movement.Kind == MovementKind.Internal && own.Contains(movement.Transaction ?? ""));
        _incoming = [.. incoming[false]];
        _kept = [.. incoming[true].Select(movement => (movement.Transaction!, movement.Address))];

        var mined = final.Select(movement => movement.Transaction).OfType<string>().ToHashSet();
        Unsettled = payments.FirstOrDefault(payment =>
            !payment.HasEnded()
            && payment.State != PaymentState.Unknown
            && (payment.Receipt?.BlockNumber <= lastBlock || payment.Versions.Any(version => mined.Contains(version.Hash ?? "")))
        );
    }

    /// <summary>A payment in the period's blocks whose end the wallet hasn't recorded yet.</summary>
    public Payment? Unsettled { get; }

    /// <summary>The addresses from which an asset has left in transactions that aren't the wallet's, with how much.</summary>
    public IEnumerable<AddressDifference> SpentOutside(AssetUnit asset) =>
        _strayed
            .Where(movement => movement.Asset.Contract == asset.Contract)
            .GroupBy(movement => (movement.Address, movement.Reference))
            .Select(left => new AddressDifference(left.Key.Address, left.Key.Reference, asset.Contract, 0, Tally.Of(left).Went));

    /// <summary>Compares the books with the chain's balance.</summary>
    /// <param name="held">The balance after the period's last block.</param>
    /// <param name="opening">The balance before its first. Where that isn't known, it is worked back from the closing one.</param>
    /// <param name="uncredited">What deposit addresses hold beyond their books. They open with nothing, so it is in no opening.</param>
    public AssetAccounting Close(AssetHolding held, UInt256? opening, UInt256 uncredited)
    {
        var contract = held.Asset.Contract;
        var (deposits, moved) = (Received(MovementKind.Deposit, contract), Received(MovementKind.Internal, contract));
        var paid = _ended.SelectMany(Outflows).Where(move => move.Asset.Contract == contract).Select(move => move.Amount).Total();
        var fees = contract is null ? _ended.Select(payment => payment.Receipt!.Fee).Total() : UInt256.Zero;

        var period = new Tally(deposits.Plus(moved), paid.Plus(fees));
        var before = opening ?? period.With(uncredited).SurplusOf(held.Amount);
        var books = period.With(before);
        var closing = held.Problem is null ? held.Amount : books.Came.Minus(books.Went);
        return new AssetAccounting
        {
            Asset = held.Asset,
            Opening = before,
            Deposits = deposits,
            Internal = moved,
            Paid = paid,
            Fees = fees,
            Surplus = books.SurplusOf(closing),
            Shortfall = books.ShortfallOf(closing),
            Closing = closing,
            Problem = held.Problem,
        };
    }

    private UInt256 Received(MovementKind kind, string? contract) =>
        _incoming
            .Where(movement => movement.Kind == kind && movement.Asset.Contract == contract)
            .Select(movement => movement.Amount)
            .Total();

    private IEnumerable<AssetMove> Outflows(Payment payment)
    {
        var moves = payment.Moves.Where(move => !move.IsIncoming);
        if (payment.State == PaymentState.Final)
            moves = moves.Prepend(new AssetMove(payment.Asset, payment.To, payment.Amount, IsIncoming: false));

        // A transfer from an address to itself is no movement.
        var payer = payment.Account == _account.Name ? _account.Address : null;
        return moves.Where(move => move.Party != payer && !_kept.Contains((payment.Receipt!.Hash, move.Party)));
    }
}
