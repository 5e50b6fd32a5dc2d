namespace VaultGrid.Client;

/// <summary>A payment's end that agrees with the backend's order. Unless it is dropped, it names a final block.</summary>
/// <param name="Payment">The grid's word.</param>
/// <param name="Ordered">The backend's.</param>
/// <param name="Asset">The ordered asset, as the backend's settings have it.</param>
/// <param name="Units">The ordered amount.</param>
/// <param name="IsBooked">Asks the backend whether a transfer has ended another payment.</param>
internal sealed record PaymentClaim(
    PaymentStatus Payment,
    OrderedPayment Ordered,
    Asset Asset,
    UInt256 Units,
    Func<string, Task<bool>> IsBooked
)
{
    public ulong Block => (ulong)Payment.Block!.Number;

    public static async Task<Verdict> VerifyAsync(
        OwnChain chain,
        PaymentStatus payment,
        OrderedPayment ordered,
        Func<string, Task<bool>> isBooked,
        CancellationToken cancellationToken
    )
    {
        if (payment.Chain != chain.Name)
            return Contradicted($"it is not on {chain.Name}");
        if (!PaymentStates.IsEnd(payment.State))
            return Unprovable("it doesn't claim to have ended");
        if (chain.Family.PlaceOf(ordered.To) is null)
            return Unprovable($"your order's payee '{ordered.To}' is no address");
        if (chain.AssetOf(ordered.Asset) is not { } asset)
            return Unprovable($"your settings don't have the token {ordered.Asset}");
        if (!asset.ParseAmount(ordered.Amount).Is(out var units, out _))
            return Unprovable($"your order's '{ordered.Amount}' is no amount of {asset.Symbol}");
        if (
            !chain.IsSame(payment.To, ordered.To)
            || !chain.HasContract(asset, payment.Contract)
            || !asset.ParseAmount(payment.Amount).Is(out var told, out _)
            || told != units
        )
            return Contradicted($"it tells of another payment than {ordered.Amount} {asset.Symbol} to {ordered.To}");

        var claim = new PaymentClaim(payment, ordered, asset, units, isBooked);
        if (payment.State == PaymentStates.Dropped)
            return await chain.VerifyDroppedAsync(claim, cancellationToken);
        if (payment is not { Hash: not null, Block: { } block })
            return Contradicted("it names no transaction in a block");
        return await chain.RefuteAsync(block, cancellationToken) ?? await chain.VerifyMinedAsync(claim, cancellationToken);
    }

    /// <summary>Confirms it with the first of some transfers that has ended no other payment.</summary>
    public async Task<Verdict> ConfirmAsync(string reason, params IReadOnlyList<string> candidates)
    {
        foreach (var transfer in candidates)
        {
            if (!await IsBooked(transfer))
                return Confirmed(reason, transfer);
        }

        return Contradicted($"you have booked {candidates[0]} for another payment");
    }
}
