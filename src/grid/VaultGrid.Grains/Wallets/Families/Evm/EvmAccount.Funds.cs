using VaultGrid.Chain;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <content>What is the same for all orders of a block: nonce, balances and fees.</content>
internal sealed partial class EvmAccount
{
    private readonly Freshness _orderFreshness = Freshness.NoOlderThanUnderLoad(link.PollInterval, time);
    private readonly SharedCall<Outcome<GasFees>> _fees = new();
    private readonly SharedCall<Outcome<UInt256>> _fillerFee = new();

    // By the token's contract, and the coin's under the empty text.
    private readonly Dictionary<string, SharedCall<Outcome<Funds>>> _funds = [];

    public Task<Outcome<UInt256>> FillerFeeAsync(CancellationToken cancellationToken) =>
        _fillerFee.RunAsync(ReadFillerFeeAsync, _orderFreshness, reuseIf: fee => fee.Refusal is null).WaitAsync(cancellationToken);

    public async Task<Refusal?> CheckFundsAsync(Payment payment, PaymentVersion version, CancellationToken cancellationToken)
    {
        var (symbol, decimals, contract) = payment.Asset;
        var asset = contract is null ? Coin : new Asset(symbol, decimals, EthereumAddress.Parse(contract).Value);
        if (!(await FundsAsync(asset, cancellationToken)).Is(out var funds, out var refusal))
            return refusal;
        List<Payment> earlier = [.. state.PaymentsFromNonce(funds.Mined, payment.Caller)];
        if (contract is null)
            return Lack(Coin, payment.Amount.Plus(version.MaxFee), funds.Coins, earlier);
        return Lack(Coin, version.MaxFee, funds.Coins, earlier) ?? Lack(asset, payment.Amount, funds.Held, earlier);
    }

    private async Task<Outcome<UInt256>> ReadFillerFeeAsync()
    {
        var simulated = await SimulateAsync(EvmCall.Transfer(_address, _address, Coin, 0), CancellationToken.None);
        return simulated.Then<UInt256>(filler => filler.MostFee);
    }

    private Task<Outcome<GasFees>> SharedFeesAsync() =>
        _fees.RunAsync(() => chain.FeesAsync(), _orderFreshness, reuseIf: fees => fees.Refusal is null);

    private async Task<Outcome<PreparedTransaction>> SimulateAsync(EvmCall call, CancellationToken cancellationToken) =>
        (await SharedFeesAsync().WaitAsync(cancellationToken)).Is(out var fees, out var refusal)
            ? await chain.SimulateAsync(call, fees, cancellationToken)
            : refusal;

    private Task<Outcome<Funds>> FundsAsync(Asset asset, CancellationToken cancellationToken)
    {
        if (!_funds.TryGetValue(asset.ContractAddress ?? "", out var shared))
            _funds[asset.ContractAddress ?? ""] = shared = new();
        return shared.RunAsync(() => ReadFundsAsync(asset), _orderFreshness, reuseIf: IsCurrent).WaitAsync(cancellationToken);

        bool IsCurrent(Outcome<Funds> read) => read.Is(out var funds, out _) && funds.Mined == Math.Max(_mined, state.Account.FinalNonces);
    }

    // Whoever is refused for a lack, or takes all, may just have been paid.
    private void ForgetFunds()
    {
        foreach (var shared in _funds.Values)
            shared.Invalidate();
    }

    // The count before the balances: a payment that is mined between the two is taken off twice, never forgotten.
    private async Task<Outcome<Funds>> ReadFundsAsync(Asset asset)
    {
        if (!(await MinedAsync(CancellationToken.None)).Is(out var mined, out var refusal))
            return refusal;
        if (!(await chain.BalanceAsync(_address)).Is(out var coins, out refusal))
            return refusal;
        if (asset.Contract is null)
            return new Funds(mined, coins, coins);
        if (!(await chain.BalanceAsync(_address, asset)).Is(out var held, out refusal))
            return refusal with { Detail = $"the balance of {asset.Symbol} can't be read: {refusal.Detail}" };
        return await chain.CheckDecimalsAsync(asset) is { } doubt ? doubt : new Funds(mined, coins, held);
    }

    private static UInt256 Promised(Asset asset, List<Payment> unmined)
    {
        var contract = asset.ContractAddress;
        var amounts = unmined.Where(payment => payment.Asset.Contract == contract).Select(payment => payment.Amount).Total();
        return contract is null
            ? amounts.Plus(unmined.Select(payment => payment.Versions.Max(version => version.MaxFee)).Total())
            : amounts;
    }

    private Refusal? Lack(Asset asset, UInt256 needed, UInt256 held, List<Payment> unmined)
    {
        var promised = Promised(asset, unmined);
        if (held.Minus(promised) >= needed)
            return null;
        ForgetFunds();
        var taken = promised.IsZero ? "" : $", of which payments under way take {asset.Words(promised)}";
        return new Refusal(RefusalCode.ChainFunds, $"the payment takes {asset.Words(needed)}; the account has {asset.Words(held)}{taken}");
    }

    // What the account had of the coin and of an asset, after so many of its transactions at least.
    private sealed record Funds(ulong Mined, UInt256 Coins, UInt256 Held);
}
