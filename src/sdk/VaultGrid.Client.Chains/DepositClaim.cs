namespace VaultGrid.Client;

/// <summary>A deposit that agrees with the backend's books and settings, and names a final block.</summary>
/// <param name="Deposit">The grid's word.</param>
/// <param name="Expected">The backend's.</param>
/// <param name="Asset">Its asset, as the backend's settings have it.</param>
/// <param name="Units">Its amount, by the backend's decimals.</param>
internal sealed record DepositClaim(DepositStatus Deposit, ExpectedDeposit Expected, Asset Asset, UInt256 Units)
{
    public ulong Block => (ulong)Deposit.Block;

    public static async Task<Verdict> VerifyAsync(
        OwnChain chain,
        DepositStatus deposit,
        ExpectedDeposit expected,
        Func<string, Task<bool>> isBooked,
        CancellationToken cancellationToken
    )
    {
        if (deposit.Chain != chain.Name)
            return Contradicted($"it is not on {chain.Name}");
        if (deposit.State != DepositStates.Final)
            return Unprovable("it doesn't claim to be final");
        if (!chain.IsSame(deposit.Address, expected.Address))
            return Contradicted($"it names another address than {expected.Address}");

        var asset = chain.Assets.FirstOrDefault(known => chain.HasContract(known, deposit.Contract));
        var named = chain.AssetOf(deposit.Asset);
        if (asset is null && named is null)
            return Unprovable("your settings don't have its token");
        if (asset is null || asset != named)
            return Contradicted("its asset and its contract don't belong together in your settings");
        if (
            !asset.ParseAmount(deposit.Amount).Is(out var units, out _)
            || (deposit.Units ?? units.ToString()) != units.ToString()
            || (deposit.Decimals ?? asset.Decimals) != asset.Decimals
        )
            return Contradicted($"its amount and its units don't fit the {asset.Decimals} decimals of {asset.Symbol}");

        if (await chain.RefuteAsync(new(deposit.Block, deposit.BlockHash), cancellationToken) is { } refuted)
            return refuted;
        var verdict = await chain.FindAsync(new DepositClaim(deposit, expected, asset, units), cancellationToken);
        foreach (var transfer in verdict.Transfers)
        {
            if (await isBooked(transfer))
                return Contradicted($"you have booked {transfer} as another deposit");
        }

        return verdict;
    }
}
