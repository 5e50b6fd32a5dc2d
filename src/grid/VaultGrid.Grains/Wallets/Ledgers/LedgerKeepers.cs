using Orleans.Storage;

namespace VaultGrid.Grains.Wallets;

/// <summary>Puts an account's <see cref="LedgerKeeper"/> together.</summary>
internal sealed class LedgerKeepers(
    IGrainFactory grains,
    IWalletStore store,
    IDepositStore deposits,
    LedgerHolders holders,
    IGrainStorageSerializer serializer,
    TimeProvider time
)
{
    public LedgerKeeper For(AccountLedger row, ChainLink chain, NoteIntake.OwnIntake takeOwn)
    {
        var home = new LedgerHome(grains, store, holders, row);
        var intake = new NoteIntake(grains, store, deposits, chain, row, takeOwn, time);
        var journal = new AccountJournal(grains, store, row, intake, serializer, time);
        var check = new NoteCheck(store, deposits, row);
        var refill = new LedgerRefill(row, intake, check, journal, new LedgerSeed(store, deposits));
        return new LedgerKeeper(row, draft => new LedgerLog(home, draft, serializer, time), holders, refill, check, journal, time);
    }
}
