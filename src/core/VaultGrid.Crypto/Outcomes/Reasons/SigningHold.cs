namespace VaultGrid;

/// <summary>How a key's policy holds up a signature. Decides whether a request or a payment waits, or is given up.</summary>
public enum SigningHold
{
    /// <summary>Signing failed for another cause than the key's policy. After an outage, a signature may even exist.</summary>
    None,

    /// <summary>Approvals are missing. Another attempt with the same approvals is useless.</summary>
    Approvals,

    /// <summary>Nothing speaks against the transaction itself, but a delay, a screening or a freeze must end first.</summary>
    Deferred,

    /// <summary>
    /// The key's rules, its spending limits or a lack of screened funds don't allow the transaction now, though they may change.
    /// </summary>
    Blocked,

    /// <summary>The transaction is refused for good.</summary>
    Final,
}
