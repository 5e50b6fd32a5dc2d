using VaultGrid.Grains.Authorities;
using VaultGrid.Grains.Clusters.Synchronisation;
using VaultGrid.Grains.Freezes;
using VaultGrid.Grains.Screenings;

namespace VaultGrid.Grains.Wallets;

/// <summary>The silo's services that the components of every account share.</summary>
internal sealed record AccountServices(
    IGrainFactory Grains,
    AccountStores Stores,
    KeyViews Keys,
    LedgerFactory Ledgers,
    WalletSigningRequests Requests,
    ScreeningDesk Screenings,
    PaymentCheckFactory Checks,
    TimeProvider Time
);

/// <summary>The database tables that an account uses.</summary>
internal sealed record AccountStores(IWalletStore Wallet, IDepositStore Deposits, IExternalTransactionStore External);

/// <summary>
/// The silo's views of who approves for a key, which nodes hold it, what is left of its spending limits, and its freezes.
/// </summary>
internal sealed record KeyViews(AuthoritiesView Authorities, MemberList Members, TotalsPreview Totals, FreezeView Freezes);
