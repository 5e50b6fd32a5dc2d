namespace VaultGrid.Client;

/// <summary>The values of <see cref="GridEvent.Type"/>.</summary>
public static class EventTypes
{
    /// <summary>A deposit is in a block that the chain may still lose.</summary>
    public const string DepositSeen = "deposit.seen";

    /// <summary>A deposit is in a final block. Credit it on this event, and on no other.</summary>
    public const string DepositFinal = "deposit.final";

    /// <summary>The chain has lost a deposit's block.</summary>
    public const string DepositLost = "deposit.lost";

    /// <summary>A deposit is in a final block, and waits for its screener. <see cref="DepositFinal"/> follows once it is cleared.</summary>
    public const string DepositHeld = "deposit.held";

    /// <summary>The screener has refused a deposit. It stays held.</summary>
    public const string DepositRefused = "deposit.refused";

    /// <summary>An approved payment has paid a refused deposit back.</summary>
    public const string DepositReturned = "deposit.returned";

    /// <summary>A refused deposit is left where it is. Don't credit it.</summary>
    public const string DepositBlocked = "deposit.blocked";

    /// <summary>A deposit that was final is held again. Lock its credit.</summary>
    public const string DepositFrozen = "deposit.frozen";

    /// <summary>A frozen deposit is free again. Unlock its credit, and don't credit it again.</summary>
    public const string DepositUnfrozen = "deposit.unfrozen";

    /// <summary>A payment's screeners have cleared it. A caller who signs it repeats the order now.</summary>
    public const string PaymentCleared = "payment.cleared";

    /// <summary>A payment was ordered, and waits for its signature.</summary>
    public const string PaymentUnsigned = "payment.unsigned";

    /// <summary>A payment or its replacement was signed.</summary>
    public const string PaymentSigned = "payment.signed";

    /// <summary>A node has accepted a payment.</summary>
    public const string PaymentSent = "payment.sent";

    /// <summary>A payment is in a block that the chain may still lose.</summary>
    public const string PaymentIncluded = "payment.included";

    /// <summary>A payment's nonce or coins are spent, and the nodes show none of its transactions.</summary>
    public const string PaymentUnknown = "payment.unknown";

    /// <summary>A payment is paid for good.</summary>
    public const string PaymentFinal = "payment.final";

    /// <summary>A payment is in a final block, and did not pay what was ordered.</summary>
    public const string PaymentReverted = "payment.reverted";

    /// <summary>A payment's cancellation is final.</summary>
    public const string PaymentCancelled = "payment.cancelled";

    /// <summary>A payment has ended unsigned, and its id is never paid.</summary>
    public const string PaymentDropped = "payment.dropped";

    /// <summary>A payment has ended unsigned, and its id may be ordered again. Its state is <c>dropped</c>.</summary>
    public const string PaymentFreed = "payment.freed";

    /// <summary>A payment was given up, and may have been paid. Its state is <c>dropped</c>.</summary>
    public const string PaymentAbandoned = "payment.abandoned";

    /// <summary>The chain has lost the final block in which a payment had ended. It is under way again.</summary>
    public const string PaymentLost = "payment.lost";

    /// <summary>A request waits for approvals.</summary>
    public const string RequestFiled = "request.filed";

    /// <summary>A request has got further approvals.</summary>
    public const string RequestApproved = "request.approved";

    /// <summary>A request has the approvals that it needs, by the silo's count.</summary>
    public const string RequestComplete = "request.complete";

    /// <summary>An enclave has carried a request out.</summary>
    public const string RequestExecuted = "request.executed";

    /// <summary>Nobody carried a request out in time.</summary>
    public const string RequestExpired = "request.expired";

    /// <summary>A request was refused for good, or withdrawn.</summary>
    public const string RequestFailed = "request.failed";

    /// <summary>Administrators have rejected a request, which closed it.</summary>
    public const string RequestRejected = "request.rejected";

    /// <summary>People must look into something.</summary>
    public const string AlarmRaised = "alarm.raised";

    /// <summary>An alarm has ended.</summary>
    public const string AlarmCleared = "alarm.cleared";

    /// <summary>An account's books were compared with the chain.</summary>
    public const string ReconciliationFinished = "reconciliation.finished";

    /// <summary>A list, certificate or collateral has reached <see cref="ExpiryStages.Soon"/>.</summary>
    public const string ExpirySoon = "expiry.soon";

    /// <summary>It has reached <see cref="ExpiryStages.Urgent"/>.</summary>
    public const string ExpiryUrgent = "expiry.urgent";

    /// <summary>It no longer counts.</summary>
    public const string ExpiryExpired = "expiry.expired";

    /// <summary>It is no longer announced: it was replaced or revoked, or expired long ago.</summary>
    public const string ExpiryCleared = "expiry.cleared";

    /// <summary>A certificate was renewed, and its holder must fetch the new one.</summary>
    public const string ExpiryRenewed = "expiry.renewed";

    /// <summary>A key has become <see cref="KeySafetyStates.Safe"/>, or can lose another number of holders and still is.</summary>
    public const string KeySafe = "key.safe";

    /// <summary>A key has become <see cref="KeySafetyStates.AtRisk"/>, or its holders or its backup have changed and it still is.</summary>
    public const string KeyAtRisk = "key.at-risk";

    /// <summary>A key is <see cref="KeySafetyStates.Missing"/>.</summary>
    public const string KeyMissing = "key.missing";

    /// <summary>A key was deleted, or has left this grid. The event has its last announced state.</summary>
    public const string KeyRemoved = "key.removed";

    /// <summary>An administrator has frozen a key, or a client's permits for it.</summary>
    public const string KeyFrozen = "key.frozen";

    /// <summary>A key's quorum has lifted a freeze. The event has those that stay.</summary>
    public const string KeyUnfrozen = "key.unfrozen";

    /// <summary>Somebody tests a webhook. It is in no feed and passes every filter; its data and its cursor are empty.</summary>
    public const string WebhookTest = "webhook.test";

    /// <summary>All types of the feed. A filter that names another is refused, since it would silently match nothing.</summary>
    public static IReadOnlyList<string> All { get; } =
    [
        DepositSeen,
        DepositFinal,
        DepositLost,
        DepositHeld,
        DepositRefused,
        DepositReturned,
        DepositBlocked,
        DepositFrozen,
        DepositUnfrozen,
        PaymentCleared,
        PaymentUnsigned,
        PaymentSigned,
        PaymentSent,
        PaymentIncluded,
        PaymentUnknown,
        PaymentFinal,
        PaymentReverted,
        PaymentCancelled,
        PaymentDropped,
        PaymentFreed,
        PaymentAbandoned,
        PaymentLost,
        RequestFiled,
        RequestApproved,
        RequestComplete,
        RequestExecuted,
        RequestExpired,
        RequestFailed,
        RequestRejected,
        AlarmRaised,
        AlarmCleared,
        ReconciliationFinished,
        ExpirySoon,
        ExpiryUrgent,
        ExpiryExpired,
        ExpiryCleared,
        ExpiryRenewed,
        KeySafe,
        KeyAtRisk,
        KeyMissing,
        KeyRemoved,
        KeyFrozen,
        KeyUnfrozen,
    ];
}
