namespace VaultGrid.Chain;

/// <summary>How the <see cref="ValueTransfer.Position"/> of coin begins, by what shows it. They are part of deposits' ids.</summary>
public static class TransferPlaces
{
    /// <summary>A transaction's own value.</summary>
    public const string Value = "value";

    /// <summary>A call in a trace.</summary>
    public const string Call = "call ";

    /// <summary>What an address has gained in one block beyond all that is known.</summary>
    public const string Balance = "balance in block ";

    /// <summary>What it has more than its books after many blocks.</summary>
    public const string Surplus = "unexplained balance ";

    /// <summary>True where a position is of this kind.</summary>
    public static bool Is(string position, string kind) => position?.StartsWith(kind, StringComparison.Ordinal) is true;
}
