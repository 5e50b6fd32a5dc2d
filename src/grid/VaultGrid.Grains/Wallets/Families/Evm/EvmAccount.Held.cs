using VaultGrid.Chain;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <content>The part of a balance that screening keeps from payments.</content>
internal sealed partial class EvmAccount
{
    // What came after the watcher's block may be a deposit, so the balance counts only as far as that block has it.
    private async Task<Outcome<UInt256>> SpendableAsync(
        Asset asset,
        UInt256 balance,
        ulong mined,
        Movement? returned,
        CancellationToken cancellationToken
    )
    {
        var held = screened.Held;
        if (held.ReadThrough is { } read)
        {
            if (
                !(await chain.NonceAsync(_address, BlockTag.At(read), cancellationToken)).Is(out var count, out _)
                || !(await chain.BalanceAsync(_address, asset, BlockTag.At(read), cancellationToken)).Is(out var known, out _)
                || count < state.Account.FinalNonces
            )
                return new Refusal(
                    RefusalCode.GridUnavailable,
                    $"deposits are screened, and the watcher has read only to block {read}: see 'vaultgrid wallet watch', and repeat the order"
                )
                {
                    Reason = ReasonKind.DepositsUnread,
                };
            var left = known.Minus(Promised(asset, [.. state.PaymentsFromNonce(count, null).Where(payment => payment.Nonce < mined)]));
            balance = left < balance ? left : balance;
        }

        return balance.Minus(held.HeldAmountOf(asset.ContractAddress, returned));
    }

    // All of a part of the balance. Coin pays its own fee, with room for a raise: what else the address has belongs to somebody.
    private async Task<Outcome<Transfer>> AllOfAsync(UInt256 amount, Transfer transfer, CancellationToken cancellationToken)
    {
        var to = EthereumAddress.Parse(transfer.To).Value;
        if (transfer.Asset.Contract is not null)
            return transfer with { Amount = amount };
        return (await chain.MostFeeOfTransferAsync(_address, to, Coin, amount, cancellationToken)).Then<Transfer>(fee =>
            amount.Minus(SweepTerms.CeilingOf(fee)) is { IsZero: false } rest
                ? transfer with
                {
                    Amount = rest,
                }
                : new Refusal(
                    RefusalCode.ChainFunds,
                    $"{Coin.Words(amount)} is not worth its fee{(transfer.Returns is null ? "" : ", so it can only be blocked or released")}"
                )
        );
    }
}
