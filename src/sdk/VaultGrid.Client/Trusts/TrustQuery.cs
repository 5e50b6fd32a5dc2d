namespace VaultGrid.Client;

/// <summary>Which Trusts are wanted.</summary>
public sealed record TrustQuery : PageQuery
{
    /// <summary>Only this lineage's.</summary>
    public TrustId? Chain { get; init; }

    /// <summary>Only those in this state: <c>unsigned</c>, <c>signed</c>, <c>passed</c>.</summary>
    public string? State { get; init; }

    /// <summary>Only those that name this Trust operator (identity): a Trust operator's own.</summary>
    public string? Operator { get; init; }
}
