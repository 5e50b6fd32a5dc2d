namespace VaultGrid.Node;

/// <summary>What an order came to: the answer, what it counts as, and what the audit log says of it.</summary>
internal sealed record Served(byte[] Answer, Meter Meter = default, string Remark = "")
{
    /// <summary>No answer yet: after a commit, the order is served again as <see cref="AdmittedOrder.IsCommitted"/>.</summary>
    public static Served AfterCommit { get; } = new([]) { IsDeferred = true };

    public bool IsDeferred { get; private init; }
}
