namespace VaultGrid.Client;

/// <summary>Asks for the repair of a wallet whose database went back.</summary>
public sealed record WalletRepairOrder
{
    /// <summary>True lets accounts go on whose holders are mostly lost for good. Only the chain then shows what those knew.</summary>
    public bool? AcceptLacks { get; init; }
}

/// <summary>What the repair of the wallet has found.</summary>
/// <param name="IsHeld">True while an account waits.</param>
/// <param name="Accounts">The accounts of which enclaves have noted something since the backup.</param>
/// <param name="Lacks">What could not be read or taken back, each with its way out.</param>
public sealed record WalletRepairStatus(bool IsHeld, IReadOnlyList<RecoveredAccount> Accounts, IReadOnlyList<string> Lacks)
{
    /// <summary>When the database was found to have gone back; absent where it has not.</summary>
    public DateTimeOffset? Noticed { get; init; }
}

/// <summary>What enclaves have noted of an account since a backup.</summary>
/// <param name="Name">The account.</param>
/// <param name="Sent">How many payments were sent, those of its sweeps among them.</param>
/// <param name="Dropped">How many were dropped, freed or abandoned.</param>
/// <param name="Addresses">How many deposit addresses were given out.</param>
public sealed record RecoveredAccount(string Name, int Sent, int Dropped, int Addresses);
