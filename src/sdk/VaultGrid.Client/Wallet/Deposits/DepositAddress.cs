namespace VaultGrid.Client;

/// <summary>The address to which one customer of an account pays.</summary>
public sealed record DepositAddress
{
    /// <summary>The account.</summary>
    public required string Account { get; init; }

    /// <summary>Your name for the customer.</summary>
    public required string Reference { get; init; }

    /// <summary>The address.</summary>
    public required string Address { get; init; }

    /// <summary>Its path below the account's key. The last step follows from the reference.</summary>
    public required string Path { get; init; }

    /// <summary>The block from which it is watched.</summary>
    public required long FirstBlock { get; init; }
}

/// <summary>The customers whose deposit addresses are wanted.</summary>
public sealed record AddressOrder
{
    /// <summary>The most references in one order.</summary>
    public const int MostReferences = 500;

    /// <summary>Each is 1 to 64 letters, digits and the marks <c>- _ . : @</c>. Capitals count.</summary>
    public required IReadOnlyList<string> References { get; init; }
}

/// <summary>Which deposit addresses are wanted.</summary>
public sealed record AddressQuery : PageQuery
{
    /// <summary>Only that of this customer.</summary>
    public string? Reference { get; init; }

    /// <summary>Only this address.</summary>
    public string? Address { get; init; }
}
