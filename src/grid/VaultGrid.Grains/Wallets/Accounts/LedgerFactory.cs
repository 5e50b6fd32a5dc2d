using Orleans.Storage;

namespace VaultGrid.Grains.Wallets;

/// <summary>Puts an account's <see cref="LedgerCoordinator"/> together.</summary>
internal sealed class LedgerFactory(
    IGrainFactory grains,
    IWalletStore store,
    IDepositStore deposits,
    LedgerHolders holders,
    IGrainStorageSerializer serializer,
    TimeProvider time
)
{
    public LedgerCoordinator For(AccountState row, ChainLink chain, EntryApplier.OwnIntake takeOwn)
    {
        var home = new LogHost(grains, store, holders, row);
        var intake = new EntryApplier(grains, store, deposits, chain, row, takeOwn, time);
        var journal = new AccountJournal(grains, store, row, intake, serializer, time);
        var check = new EntryValidator(store, deposits, row);
        var refill = new LedgerReplay(row, intake, check, journal, new LedgerSeed(store, deposits));
        return new LedgerCoordinator(row, draft => new ReplicatedLog(home, draft, serializer, time), holders, refill, check, journal, time);
    }
}
