namespace VaultGrid.Client;

/// <summary>The values of <see cref="PaymentStatus.State"/>.</summary>
public static class PaymentStates
{
    /// <summary>It waits for approvals, or for the caller's signature.</summary>
    public const string Unsigned = "unsigned";

    /// <summary>It is signed and stored. No node is known to have it, though one may.</summary>
    public const string Signed = "signed";

    /// <summary>A node has accepted it.</summary>
    public const string Sent = "sent";

    /// <summary>It is in a block that the chain may still lose.</summary>
    public const string Included = "included";

    /// <summary>Its nonce or its coins are spent, and the nodes show none of its transactions. It may have been paid.</summary>
    public const string Unknown = "unknown";

    /// <summary>It is paid for good.</summary>
    public const string Final = "final";

    /// <summary>It is in a final block and did not pay what was ordered. The fee is spent.</summary>
    public const string Reverted = "reverted";

    /// <summary>Its cancellation is final. The fee is spent.</summary>
    public const string Cancelled = "cancelled";

    /// <summary>It was given up.</summary>
    public const string Dropped = "dropped";

    /// <summary>True where a state changes no more, unless the chain loses a final block.</summary>
    public static bool IsEnd(string state) => state is Final or Reverted or Cancelled or Dropped;
}
