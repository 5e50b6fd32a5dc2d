using VaultGrid.Grains.Events;

namespace VaultGrid.Grains.Wallets;

/// <summary>The reconciliations of accounts, and the payments that they sum.</summary>
public interface IReconciliationStore
{
    /// <summary>Adds one that has begun, unless its number is taken.</summary>
    Task AddAsync(Reconciliation begun);

    /// <summary>Stores its progress or its end, with events. False where it has finished already.</summary>
    Task<bool> CommitAsync(Reconciliation changed, IReadOnlyList<NewEvent> events);

    /// <summary>An account's reconciliations below a number, newest first.</summary>
    Task<IReadOnlyList<Reconciliation>> ListAsync(string account, long below, int limit, CancellationToken cancellationToken);

    /// <summary>Of all accounts: those that are under way, and the last finished one where it has a difference.</summary>
    Task<IReadOnlyList<Reconciliation>> ListOpenAsync(CancellationToken cancellationToken);

    /// <summary>The watched accounts of a chain that have begun no reconciliation since a time.</summary>
    Task<IReadOnlyList<string>> ListDueAsync(string chain, DateTimeOffset since, CancellationToken cancellationToken);

    /// <summary>
    /// The payments of an account and of its deposit addresses that are under way, or are in these blocks. They are read at one instant,
    /// and have no bytes.
    /// </summary>
    Task<IReadOnlyList<Payment>> ListPaymentsAsync(
        string account,
        ulong fromBlock,
        ulong throughBlock,
        CancellationToken cancellationToken
    );

    /// <summary>
    /// The payments of an account's deposit addresses that follow one of them, by account and number. They have no bytes.
    /// </summary>
    Task<IReadOnlyList<Payment>> ListAddressPaymentsAsync(
        string account,
        (string Account, long Number) after,
        int limit,
        CancellationToken cancellationToken
    );
}
