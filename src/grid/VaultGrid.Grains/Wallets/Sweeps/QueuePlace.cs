using System.Globalization;

namespace VaultGrid.Grains.Wallets;

/// <summary>A place in the queue of deposits that wait for a sweep.</summary>
/// <param name="Address">The deposit address.</param>
/// <param name="Number">The <see cref="Movement.Number"/> of one of its deposits, or more than any.</param>
public readonly record struct QueuePlace(string Address, long Number)
{
    /// <summary>The place of a cursor: of <see cref="CursorAfter"/>, or an address alone for its end. None is the beginning.</summary>
    public static QueuePlace Of(string? cursor) =>
        cursor?.Split('/') is [var address, var digits] && long.TryParse(digits, CultureInfo.InvariantCulture, out var number)
            ? new(address, number)
            : new(cursor ?? "", long.MaxValue);

    internal static string CursorAfter(Movement deposit) => FormattableString.Invariant($"{deposit.Address}/{deposit.Number}");
}
