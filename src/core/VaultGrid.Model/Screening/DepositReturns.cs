namespace VaultGrid.Model;

/// <summary>
/// The ids of the payments that return a refused deposit. The id says what a payment is for, so the account's ledger knows it too.
/// </summary>
public static class DepositReturns
{
    private const string Prefix = "return-";
    private const int DepositLength = 32,
        Tries = 9;

    /// <summary>In the order in which they are taken: a return that was rejected, or has expired, keeps its id.</summary>
    public static IEnumerable<string> IdsOf(string deposit) =>
        Enumerable.Range(1, Tries).Select(number => FormattableString.Invariant($"{Prefix}{deposit}-{number}"));

    /// <summary>The deposit that a payment's id names; null for any other id.</summary>
    public static string? DepositOf(string payment) =>
        payment?.Split('-') is [_, { Length: DepositLength } deposit, _] && IdsOf(deposit).Contains(payment) ? deposit : null;
}
