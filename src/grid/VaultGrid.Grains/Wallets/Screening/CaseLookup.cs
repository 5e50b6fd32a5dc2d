using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Screenings;

/// <summary>Finds a case by what people know it by, without reading a key's others.</summary>
internal sealed class CaseLookup(IScreeningStore cases, IDepositStore deposits, IWalletStore accounts)
{
    /// <inheritdoc cref="IScreeningBridgeGrain.FindAsync"/>
    public async Task<IReadOnlyList<ScreeningCase>> FindAsync(Hash256 key, string name, CancellationToken cancellationToken) =>
        await SheetOfAsync(name, cancellationToken) is { } sheet
            ? [.. (await cases.FindAsync([sheet], cancellationToken)).Where(found => found.Key == key)]
            : [];

    private async Task<Hash256?> SheetOfAsync(string name, CancellationToken cancellationToken)
    {
        if (Hash256.TryParse(name, out var sheet))
            return sheet;
        if (name.Any(char.IsControl))
            return null;
        if (name.Split('/') is [var account, var payment])
            return (await accounts.FindPaymentAsync(account, payment, cancellationToken))?.Screening?.Id;
        return (await deposits.FindMovementsAsync([name], cancellationToken)).SingleOrDefault()?.Screening?.Id;
    }
}
