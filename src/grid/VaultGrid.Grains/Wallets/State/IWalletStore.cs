namespace VaultGrid.Grains.Wallets;

/// <summary>Accounts and their payments, in tables of their own: an account's grain holds only those that are under way.</summary>
public interface IWalletStore
{
    /// <summary>Adds an account, unless its name or its place is taken.</summary>
    /// <param name="account">The account.</param>
    /// <param name="place">Its chain, its address and whose it is, with a blank after each of the first two.</param>
    Task AddAsync(WalletAccount account, string place);

    /// <summary>Stores a change, all or nothing. Answers the account with its new version; null where another version is stored.</summary>
    Task<WalletAccount?> CommitAsync(AccountChange change);

    /// <summary>A ledger's notes of one term, from a number on.</summary>
    Task<IReadOnlyList<byte[]>> ListNotesAsync(string ledger, NotePlace from, int limit, CancellationToken cancellationToken);

    /// <summary>How far a cluster's audit log was searched for notes of 0.4.0.</summary>
    Task<long> FindJournalEndAsync(ClusterId cluster, CancellationToken cancellationToken);

    /// <summary>Stores such notes and how far the search has come. False unless it had come to <paramref name="before"/>.</summary>
    Task<bool> AddJournalAsync(ClusterId cluster, long before, long after, IReadOnlyList<StoredNote> notes);

    /// <summary>One batch, whatever the case of its id.</summary>
    Task<PayoutBatch?> FindBatchAsync(string account, string id, CancellationToken cancellationToken);

    /// <summary>One account.</summary>
    Task<WalletAccount?> FindAccountAsync(string name, CancellationToken cancellationToken);

    /// <summary>Its version alone.</summary>
    Task<long?> FindVersionAsync(string name, CancellationToken cancellationToken);

    /// <summary>Accounts in order of name, without the hidden ones of deposit addresses.</summary>
    Task<IReadOnlyList<WalletAccount>> ListAccountsAsync(string after, int limit, CancellationToken cancellationToken);

    /// <summary>The accounts of an address.</summary>
    Task<IReadOnlyList<WalletAccount>> ListAtAsync(string chain, string address, CancellationToken cancellationToken);

    /// <summary>The other accounts of the same address on the same chain.</summary>
    Task<IReadOnlyList<WalletAccount>> ListSiblingsAsync(WalletAccount account, CancellationToken cancellationToken);

    /// <summary>
    /// Records a transaction as an account's. False where another account was first. A commit records those that are to be sent.
    /// </summary>
    Task<bool> ClaimAsync(WalletAccount account, string hash);

    /// <summary>The accounts that have payments under way, a final block to watch, a drop to tell, or an alarm.</summary>
    Task<IReadOnlyList<WalletAccount>> ListBusyAsync(CancellationToken cancellationToken);

    /// <summary>One payment.</summary>
    Task<Payment?> FindPaymentAsync(string account, string id, CancellationToken cancellationToken);

    /// <summary>The payment that has this id, or one that differs from it only in case.</summary>
    Task<Payment?> FindPaymentInAnyCaseAsync(string account, string id, CancellationToken cancellationToken);

    /// <summary>The payment that a request was written for.</summary>
    Task<Payment?> FindPaymentAsync(RequestId request, CancellationToken cancellationToken);

    /// <summary>An account's payments below a number, newest first.</summary>
    Task<IReadOnlyList<Payment>> ListPaymentsAsync(string account, long below, int limit, CancellationToken cancellationToken);

    /// <summary>The same, of those in one state.</summary>
    Task<IReadOnlyList<Payment>> ListPaymentsAsync(
        string account,
        PaymentState state,
        long below,
        int limit,
        CancellationToken cancellationToken
    );

    /// <summary>An account's payments that have ended in this block or a later one.</summary>
    Task<IReadOnlyList<Payment>> ListEndedFromAsync(string account, ulong block, CancellationToken cancellationToken);

    /// <summary>Counts all accounts' payments that have not ended, by state.</summary>
    Task<IReadOnlyDictionary<PaymentState, long>> CountUnderWayAsync(CancellationToken cancellationToken);

    /// <summary>The payments that have not ended. Of those that only wait for finality, just each account's first.</summary>
    Task<IReadOnlyList<Payment>> ListWaitingAsync(IEnumerable<string> exceptAccounts, CancellationToken cancellationToken);

    /// <summary>The accounts that have at least so many payments which have not ended and are in no block.</summary>
    Task<IReadOnlyList<WalletAccount>> ListBackloggedAsync(int payments, CancellationToken cancellationToken);

    /// <summary>An account's payments that have not ended.</summary>
    Task<IReadOnlyList<Payment>> ListUnderWayAsync(string account, CancellationToken cancellationToken);
}
