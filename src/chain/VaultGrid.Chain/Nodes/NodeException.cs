namespace VaultGrid.Chain;

/// <summary>One node gave nothing that can be used. Callers of a chain never see it.</summary>
internal sealed class NodeException(RefusalCode code, string message, RpcError? error = null) : Exception(message)
{
    public RefusalCode Code => code;

    /// <summary>The node's own error, where it gave one.</summary>
    public RpcError? Error { get; } = error;

    /// <summary>True where the same call may go through in a moment.</summary>
    public bool IsTransient { get; init; }

    /// <summary>True where the node has the answer, and gives it once it gets fewer calls.</summary>
    public bool IsLimited { get; init; }

    /// <summary>True where the node is in order, but it or its gateway doesn't offer the method.</summary>
    public bool IsForbidden { get; init; }

    /// <summary>True where the answer is larger than the node gives or the client takes, so that asking again can't help.</summary>
    public bool IsTooLarge { get; init; } = error?.Says("too large", "too big", "response size") is true;

    /// <summary>True where the node will never answer this about an old block. Any other error of its own is an outage.</summary>
    public bool IsLasting => Code == RefusalCode.ChainRefused && (IsForbidden || IsTooLarge || Error is null or { IsPruned: true });

    /// <summary>True for an HTTP status that doesn't tell whether the method is barred or the caller.</summary>
    public bool IsDenial { get; init; }
}
