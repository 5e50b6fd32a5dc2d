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
    public LedgerCoordinator For(AccountState row, ChainLink chain, EntryApplier.ReplayPayments replayPayments)
    {
        var host = new LogHost(grains, store, holders, row);
        var depositReplay = new DepositReplay(grains, store, deposits, chain, row);
        var applier = new EntryApplier(grains, depositReplay, row, replayPayments, time);
        var journal = new AccountJournal(grains, store, row, applier, serializer, time);
        var validator = new EntryValidator(store, depositReplay, row);
        var replay = new LedgerReplay(row, applier, validator, journal, new LedgerSeed(store, depositReplay));
        return new LedgerCoordinator(row, replica => new(host, replica, serializer, time), holders, replay, validator, journal, time);
    }
}
