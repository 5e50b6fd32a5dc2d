namespace VaultGrid.Chain;

/// <summary>How soon a transaction should be in a block.</summary>
public enum Urgency
{
    /// <summary>The median tip of recent blocks; on Bitcoin, within 6 blocks.</summary>
    Normal,

    /// <summary>The 20th percentile of tips; on Bitcoin, within 72 blocks.</summary>
    Slow,

    /// <summary>The 80th percentile of tips; on Bitcoin, within 2 blocks.</summary>
    Fast,
}
