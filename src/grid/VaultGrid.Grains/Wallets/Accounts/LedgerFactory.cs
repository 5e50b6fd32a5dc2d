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
    public LedgerCoordinator Create(AccountState row, ChainLink chain, LedgerEntryApplier.ReplayPayments replayPayments)
    {
        var host = new LogHost(grains, store, holders, row);
        var depositReplay = new DepositReplay(grains, store, deposits, chain, row);
        var applier = new LedgerEntryApplier(grains, depositReplay, row, replayPayments, time);
        var journal = new LegacyJournal(grains, store, row, applier, serializer, time);
        var validator = new LedgerEntryValidator(store, depositReplay, row);
        var replay = new LedgerReplay(row, applier, validator, journal, new LedgerSeed(store, depositReplay), time);
        return new LedgerCoordinator(row, replica => new(host, replica, serializer, time), holders, replay, validator, journal, time);
    }
}
