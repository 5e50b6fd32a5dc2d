namespace VaultGrid.Client;

/// <summary>The ledgers of a site's accounts.</summary>
/// <param name="Accounts">One for each account, in order of name.</param>
/// <param name="Lacks">Accounts that the database has forgotten and can't open again, each with its way out.</param>
public sealed record WalletLedgers(IReadOnlyList<LedgerStatus> Accounts, IReadOnlyList<string> Lacks);

/// <summary>How an account's ledger stands: the nodes' record of the ids that it paid and the addresses that it gave out.</summary>
/// <param name="Account">The account.</param>
/// <param name="Holders">The nodes that hold the ledger, or are to. None while most of their enclaves are of 0.4.0.</param>
/// <param name="Lagging">Those of them that don't answer, or lack notes.</param>
/// <param name="IsHandedOver">False while the ledger counts on other nodes or disks than those that hold the key now.</param>
public sealed record LedgerStatus(string Account, IReadOnlyList<NodeId> Holders, IReadOnlyList<NodeId> Lagging, bool IsHandedOver)
{
    /// <summary>Why the account pays nothing now, with the way out; absent if it goes on.</summary>
    public string? Waits { get; init; }

    /// <summary>Set while the database takes back what it has forgotten.</summary>
    public LedgerRefill? Refill { get; init; }
}

/// <summary>How far a database has come in taking a ledger back.</summary>
/// <param name="Taken">The notes that it has.</param>
/// <param name="Total">The notes that were found so far.</param>
public sealed record LedgerRefill(long Taken, long Total);
