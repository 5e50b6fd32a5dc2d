namespace VaultGrid.Client;

/// <summary>What the grid's checks of itself find now. It is the grid's word: nobody signs it.</summary>
/// <param name="Findings">For a caller who doesn't see the whole grid, only those about its accounts and their chains.</param>
public sealed record GridChecks(IReadOnlyList<CheckStatus> Findings);

/// <summary>One thing that a check saw, or could not see.</summary>
/// <param name="Check">The check's name, such as <c>payments</c>. Later releases add names.</param>
/// <param name="Status"><c>ok</c>, <c>unchecked</c>, <c>warning</c> or <c>failed</c>.</param>
/// <param name="Subject">What it is about, such as <c>account hot</c>.</param>
/// <param name="Cause">What was found.</param>
public sealed record CheckStatus(string Check, string Status, string Subject, string Cause)
{
    /// <summary>What to do; left out where all is well.</summary>
    public string? WayOut { get; init; }

    /// <summary>The wallet account that it is about, or by which its chain is reached.</summary>
    public string? Account { get; init; }

    /// <summary>Set where it is about all accounts of this chain.</summary>
    public string? Chain { get; init; }
}
