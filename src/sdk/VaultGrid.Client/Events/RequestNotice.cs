namespace VaultGrid.Client;

/// <summary>
/// A request for a chat message or a mail. Each text is one line without control or invisible characters. It may hold markup, so show it as
/// plain text.
/// </summary>
public sealed record RequestNotice
{
    /// <summary>What it asks, as a silo reads it. Nobody has verified this: approve only what your own tool shows.</summary>
    public required string UnverifiedSummary { get; init; }

    /// <summary>What it is for, in the words of whoever filed it.</summary>
    public required string Purpose { get; init; }

    /// <summary>When it expires.</summary>
    public required DateTimeOffset Expires { get; init; }

    /// <summary>
    /// The administrators who have approved. Left out, like the next two, where the webhook's owner can't see the policy.
    /// </summary>
    public IReadOnlyList<NoticeAdmin>? Approved { get; init; }

    /// <summary>The administrators whose approval it waits for; none once it is closed.</summary>
    public IReadOnlyList<NoticeAdmin>? WaitsFor { get; init; }

    /// <summary>The fewest further approvals that it needs.</summary>
    public int? Missing { get; init; }

    /// <summary>Its page in the web console; left out unless the silos know the console's address.</summary>
    public string? Link { get; init; }
}

/// <summary>An administrator in a <see cref="RequestNotice"/>.</summary>
/// <param name="Identity">Such as <c>vaultgrid://admin/1</c>.</param>
/// <param name="Label">The same for people, with the name that the policy gives.</param>
public sealed record NoticeAdmin(string Identity, string Label);
