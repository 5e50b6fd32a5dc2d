namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Stores a transaction that was sent outside the wallet as the payment of an order, and stops the wallet's own attempt to pay it.
/// </summary>
internal sealed class ExternalPaymentImporter(
    ChainLink chain,
    AccountState state,
    AccountPolicyReader accountTerms,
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
        if (!(await accountTerms.ReadAssetsOrRefuseAsync(cancellationToken)).Is(out var assets, out var refusal))
            return refusal;
        var asset = assets.UnitOrContractOf(adopted.Terms.Contract);
        if (stored?.CheckAdoptable(adopted) is { } taken)
            return taken;
        if (await finder.CheckCanPayAsync(adopted.Hash) is { } ruledOut)
            return ruledOut;
        if (stored?.HasEnded() is false)
            await CancelOwnSigningAsync(stored, cancellationToken);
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

    // If one payout of a single-transaction batch was paid outside the wallet, the batch is dropped and the others may be ordered again.
    private async Task CancelOwnSigningAsync(Payment order, CancellationToken cancellationToken)
    {
        var carrier = order.Batch?.Carrier is { } id ? await state.GetAsync(id) : order;
        await dropper.CloseSigningRequestAsync(carrier, PaidOutside, cancellationToken);
        if (order.Batch?.Carrier is not null)
            await state.ChangeAsync(carrier.Id, current =>
                current.Without(current.Versions[0], "a payout of its batch was adopted", freesId: true)
            );
    }
}
