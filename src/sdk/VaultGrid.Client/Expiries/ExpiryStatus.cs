namespace VaultGrid.Client;

/// <summary>Something that stops counting at a known time.</summary>
public sealed record ExpiryStatus
{
    /// <summary><c>list</c>, <c>certificate</c> or <c>tee-collateral</c>. Newer grids may have more.</summary>
    public required string Kind { get; init; }

    /// <summary>Whose it is, such as <c>vaultgrid://admin/2</c> or <c>vaultgrid://ca/root</c>.</summary>
    public required string Owner { get; init; }

    /// <summary>A certificate's serial number. It tells an administrator's own key from their passkeys.</summary>
    public string? Serial { get; init; }

    /// <summary>Its last moment.</summary>
    public required DateTimeOffset Expires { get; init; }

    /// <summary>One of <see cref="ExpiryStages"/>.</summary>
    public required string Stage { get; init; }

    /// <summary>What expires and when, in one line for people.</summary>
    public required string Summary { get; init; }

    /// <summary>What to do, in one line for people.</summary>
    public required string Remedy { get; init; }
}

/// <summary>The values of <see cref="ExpiryStatus.Stage"/>.</summary>
public static class ExpiryStages
{
    /// <summary>Nobody needs to act yet.</summary>
    public const string Later = "later";

    /// <summary>Its last 35 days have begun, or the last two fifths of its lifetime if that is less.</summary>
    public const string Soon = "soon";

    /// <summary>The last quarter of that time has begun.</summary>
    public const string Urgent = "urgent";

    /// <summary>It no longer counts.</summary>
    public const string Expired = "expired";
}
