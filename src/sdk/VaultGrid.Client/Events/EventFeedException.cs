namespace VaultGrid.Client;

/// <summary>The grid refuses to go on with the feed, and asking again won't help.</summary>
/// <param name="refusal">The grid's answer.</param>
#pragma warning disable CA1032 // It has no meaning without its refusal.
public sealed class EventFeedException(Refusal refusal) : Exception(refusal?.ToString())
#pragma warning restore CA1032
{
    /// <summary>The grid's answer, such as <c>cursor.unknown</c> or <c>caller.refused</c>.</summary>
    public Refusal Refusal { get; } = refusal ?? throw new ArgumentNullException(nameof(refusal));
}
