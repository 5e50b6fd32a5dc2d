namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Stores an adopted external transaction as the payment of its order, and stops the wallet's own attempt to pay that order.
/// </summary>
internal sealed class AdoptedPaymentWriter(
    ChainLink chain,
    AccountState state,
    AccountTerms accountTerms,
    IExternalTransactionFinder finder,
    PaymentDropper dropper,
    TimeProvider time
)
{
    private const string PaidOutside = "its order was paid outside the wallet";

    public async Task<Outcome<Payment>> StoreAsync(
        Payment? stored,
        Stranger adopted,
        bool hasFee,
        string caller,
        CancellationToken cancellationToken
    )
    {
        if (!(await accountTerms.RequireAssetsAsync(cancellationToken)).Is(out var assets, out var refusal))
            return refusal;
        var asset = assets.UnitOrContractOf(adopted.Terms.Contract);
        if (stored?.CheckAdoptable(adopted) is { } taken)
            return taken;
        if (await finder.CheckCanPayAsync(adopted.Hash) is { } ruledOut)
            return ruledOut;
        if (stored?.HasEnded() is false)
            await StopSigningAsync(stored, cancellationToken);
        return await state.UpsertAsync(adopted.PaidId!, current =>
        {
            if (current is not { FreesId: false })
                return AdoptedPayments
                    .Unordered(adopted, state.Account, asset, chain.Coin.Unit(), caller, time.GetUtcNow())
                    .PaidBy(adopted, hasFee);
            if (current.Number != stored?.Number)
                return new Refusal(RefusalCode.GridUnavailable, $"'{current.Id}' has just been ordered; repeat the call");
            return current.CheckAdoptable(adopted) is { } signed ? signed : current.PaidBy(adopted, hasFee);
        });
    }

    // Payouts that share a transaction end together, so adopting one drops its batch and frees the other payouts' ids.
    private async Task StopSigningAsync(Payment order, CancellationToken cancellationToken)
    {
        var carrier = order.Batch?.Carrier is { } id ? await state.GetAsync(id) : order;
        await dropper.CloseRequestAsync(carrier, PaidOutside, cancellationToken);
        if (order.Batch?.Carrier is not null)
            await state.ChangeAsync(carrier.Id, current =>
                current.Without(current.Versions[0], "a payout of its batch was adopted", freesId: true)
            );
    }
}
