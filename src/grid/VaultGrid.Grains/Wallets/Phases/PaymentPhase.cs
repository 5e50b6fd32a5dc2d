namespace VaultGrid.Grains.Wallets;

/// <summary>What a payment waits for, or how it has ended. Computed by <see cref="PaymentPhases.Phase"/>, and never stored.</summary>
internal enum PaymentPhase
{
    /// <summary>Its caller is to sign it. It gets no nonce until a screener has cleared its order.</summary>
    Inquiring,

    /// <summary>Its order is cleared. It gets a nonce when its caller repeats the order.</summary>
    AwaitsRepetition,

    /// <summary>It has its nonce or coins. Its caller gets the transaction once a screener has cleared that.</summary>
    CallerAwaitsScreening,

    /// <summary>Its caller is to bring the signed transaction.</summary>
    AwaitsCaller,

    /// <summary>It gets no nonce until it is approved and passes all checks, so that it can be signed and mined at once.</summary>
    GivesWay,

    /// <summary>It has its nonce or coins, and is signed once its request has its approvals and verdicts.</summary>
    AwaitsApprovals,

    /// <summary>It is an item of its batch's request, and <see cref="BatchSigning"/> has it signed.</summary>
    AwaitsBatch,

    /// <summary>It gave way, and enclaves are to sign it with another nonce or fee than the approved one.</summary>
    Renumbered,

    /// <summary>A transfer of nothing, which enclaves are to sign under a later payment's permit.</summary>
    FillsGap,

    /// <summary>Its nonce or coins were spent before its caller brought a signature.</summary>
    SpentBeforeCaller,

    /// <summary>Its nonce or coins were spent before its request brought a signature.</summary>
    SpentBeforeRequest,

    /// <summary>It is signed, and no node is known to have it.</summary>
    AwaitsNode,

    /// <summary>A node has it, and it waits for a block.</summary>
    Sent,

    /// <summary>It is signed and in no block, and a speed-up or a cancellation waits for its signature.</summary>
    AwaitsReplacement,

    /// <summary>It waits until its block is final.</summary>
    Included,

    /// <summary>It is signed, and the chain doesn't show whether it was paid.</summary>
    Unknown,

    Final,
    Reverted,
    Cancelled,
    Dropped,
}
