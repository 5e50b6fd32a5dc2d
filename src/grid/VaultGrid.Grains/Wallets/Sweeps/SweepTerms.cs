using VaultGrid.Chain;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Wallets;

/// <summary>A sweeper's order, checked against its account and its chain.</summary>
/// <param name="Order">The order.</param>
/// <param name="Account">The account whose deposits are swept.</param>
/// <param name="To">Who gets them, unless the chain gathers them within the account.</param>
/// <param name="Thresholds">The assets that are swept, each with its least amount.</param>
internal sealed record SweepTerms(OrderSweeps Order, WalletAccount Account, string To, IReadOnlyDictionary<Asset, UInt256> Thresholds)
{
    /// <summary>Why a sweep fails that had to wait while fees rose.</summary>
    public const string NotWorth = "it is no longer worth its fee; a later sweep takes its deposits when they are";

    // What is kept for a transfer's fee, as a multiple of its first offer: room for a few raises and a cancellation.
    private const ulong CeilingFactor = 2;

    private const int UsualFeeMultiple = 10,
        LeastFeeMultiple = (int)CeilingFactor + 1;

    public static UInt256 CeilingOf(UInt256 fee) => fee.Times(CeilingFactor);

    public static Outcome<SweepTerms> Of(OrderSweeps order, WalletAccount account, WalletAccount? gas, ChainLink chain, TokenBook tokens)
    {
        if (Fault(order, account, gas, chain) is { } fault)
            return new Refusal(RefusalCode.InputMalformed, fault);
        if (!chain.Spell(order.To ?? account.Address).Is(out var to, out var refusal))
            return new Refusal(RefusalCode.WalletPayee, $"sweeps go to a whole address ({refusal.Detail})");

        var thresholds = new Dictionary<Asset, UInt256>();
        foreach (var written in order.Thresholds)
        {
            if (!chain.Assets(tokens).Find(written.Asset).Is(out var asset, out refusal))
                return refusal;
            if (!asset.ParseAmount(written.Amount).Is(out var least, out refusal))
                return refusal;
            if (!thresholds.TryAdd(asset, least))
                return new Refusal(RefusalCode.InputMalformed, $"{asset.Symbol} has two thresholds; give one");
        }

        thresholds.TryAdd(chain.Coin, UInt256.Zero);
        return new SweepTerms(order, account, to, thresholds);
    }

    /// <summary>The asset of a deposit, unless the order leaves it where it is.</summary>
    public Asset? AssetOf(AssetUnit unit) => Thresholds.Keys.FirstOrDefault(asset => asset.ContractAddress == unit.Contract);

    /// <summary>The least amount of the coin that is worth a fee.</summary>
    public UInt256 WorthOf(UInt256 fee) => fee.Times((ulong)(Order.FeeMultiple ?? UsualFeeMultiple));

    public bool IsWorth(UInt256 amount, UInt256 fee) => amount >= WorthOf(fee);

    private static string? Fault(OrderSweeps order, WalletAccount account, WalletAccount? gas, ChainLink chain)
    {
        if (order.FeeMultiple < LeastFeeMultiple)
            return $"the multiple of the fee is at least {LeastFeeMultiple}, not {order.FeeMultiple}";
        if (chain.SweepFault(order) is { } fault)
            return fault;

        // The caller's rights were checked for the swept account, and so for its key.
        var isApt = gas is { Parent: null } && gas.Name != account.Name && (gas.Key, gas.Chain) == (account.Key, account.Chain);
        return order.GasAccount is null || isApt
            ? null
            : $"the gas account must be another account of the key of '{account.Name}', on the same chain";
    }
}
