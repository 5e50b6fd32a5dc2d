namespace VaultGrid;

/// <summary>Where the cause of a refusal lies, which decides whether another node or another try can help.</summary>
public enum RefusalCause
{
    /// <summary>A fault, a misbehaving party, or anything else that the code alone doesn't place.</summary>
    Other,

    /// <summary>The request's own bytes are at fault, or the policy that it names is gone. Nothing cures that.</summary>
    Request,

    /// <summary>The call as it was made: its approvals, certificates, time or input. The request may pass in another call.</summary>
    Call,

    /// <summary>The state contradicts what was asked. A node that lags behind the others may say so wrongly.</summary>
    Conflict,

    /// <summary>A limit or a delay that each node keeps for itself. Another node may have room.</summary>
    Limit,

    /// <summary>The node is down, busy or not ready. That passes, and another node may answer now.</summary>
    NodeUnavailable,

    /// <summary>The node lacks the key, the membership or the news that the call needs. Another node may have them.</summary>
    NodeUnfit,
}
