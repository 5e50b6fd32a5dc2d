namespace VaultGrid;

/// <summary>Why a call is refused or a payment waits. Each kind has a row in <see cref="ReasonKinds"/>.</summary>
public enum ReasonKind
{
    /// <summary>A server that the call needs is down or busy.</summary>
    Outage,

    /// <summary>The blockchain nodes don't answer, or disagree.</summary>
    ChainUnavailable,

    /// <summary>Another payment took the same nonce, coins or room in a total at the same moment.</summary>
    Contention,

    /// <summary>The account's replicated log had entries that this server had not read yet.</summary>
    LedgerOvertaken,

    /// <summary>The account is still being compared with its ledger, or restored from the ledger.</summary>
    LedgerCatchingUp,

    /// <summary>Too few of the nodes that replicate the account's ledger answer. The account goes on when they are back.</summary>
    LedgerWithoutMajority,

    /// <summary>The database has forgotten the account, and an operator must open it again.</summary>
    AccountForgotten,

    /// <summary>The wallet is still reading the transactions that the address sent without the wallet.</summary>
    HistoryUnread,

    /// <summary>An outside transaction may have paid the order, so don't refund. Fact: <c>transaction</c> or <c>nonce</c>.</summary>
    PossiblyPaid,

    /// <summary>The request needs more approvals.</summary>
    ApprovalsMissing,

    /// <summary>The request is approved, and the key's policy demands a delay before signing. Fact: <c>until</c>.</summary>
    Delay,

    /// <summary>A compliance screener has given no verdict yet. Fact: <c>screeners</c>.</summary>
    ScreeningPending,

    /// <summary>The key's deposits are screened, and the wallet can't tell yet which funds are cleared.</summary>
    DepositsUnread,

    /// <summary>The key or the client is frozen, until the key's quorum lifts the freeze.</summary>
    Frozen,

    /// <summary>
    /// The key's rules don't permit this. A caller who may not see the key also gets this for an exhausted spending limit.
    /// </summary>
    NotPermitted,

    /// <summary>A spending limit of the key has too little left in this period. Facts: <c>total</c>, <c>until</c>.</summary>
    TotalExhausted,

    /// <summary>A spending limit can't cover the amount, however long the caller waits. Fact: <c>total</c>.</summary>
    TotalTooSmall,

    /// <summary>The payment expires before a spending limit has room again. Facts: <c>total</c>, <c>until</c>.</summary>
    TotalFreesTooLate,

    /// <summary>The transaction could spend deposits that are frozen or not cleared.</summary>
    FundsHeld,

    /// <summary>The policy rule that allowed the transaction has expired, so no approval helps.</summary>
    PermitEnded,

    /// <summary>A screener or a reviewer refused the transaction.</summary>
    ScreeningRefused,

    /// <summary>The key's policy doesn't let this client use the key directly, on its own authority.</summary>
    OwnCallDenied,

    /// <summary>The submitted transaction is not the one that the payment waits for.</summary>
    TransactionMismatch,

    /// <summary>The account can't cover the amount and the fee.</summary>
    InsufficientFunds,

    /// <summary>The chain's fees are above the allowed ceiling, or the blockchain nodes have no estimate.</summary>
    FeeAboveCeiling,

    /// <summary>The account has as many payments under way as the wallet allows.</summary>
    TooManyPayments,

    /// <summary>A payout of the batch can't be ordered or cancelled. Its id may be paid already. Fact: <c>payout</c>.</summary>
    PayoutRefused,

    /// <summary>One of the nodes that must take part in signing this payment is down.</summary>
    KeeperUnavailable,

    /// <summary>The payment waits for its caller to repeat the order or bring the signature.</summary>
    CallerSignature,

    /// <summary>Another payment must go first, for its lower nonce or its change. Facts: <c>payment</c>, <c>nonce</c>.</summary>
    EarlierPayment,

    /// <summary>A lower nonce is still unused. The account's next payment takes that nonce. Fact: <c>nonce</c>.</summary>
    NonceGap,

    /// <summary>The signed transaction offers a lower fee than blocks demand now. A speed-up ends the wait sooner.</summary>
    Underpriced,

    /// <summary>The blockchain nodes have refused or lost the signed transaction, and the wallet sends it again.</summary>
    BroadcastFailed,

    /// <summary>A speed-up or cancellation failed, and the earlier transaction still waits for a block.</summary>
    NotReplaced,

    /// <summary>Another transaction has spent the payment's nonce or coins, in a block that is not final yet.</summary>
    Displaced,

    /// <summary>The payment spends a coin whose transaction has lost its block. Somebody must send that transaction again.</summary>
    InputReorged,

    /// <summary>Nothing holds the payment up on its way into a final block.</summary>
    InProgress,

    /// <summary>The payment waits for a reason that has no code of its own. The message text explains it.</summary>
    Other,

    /// <summary>The cluster belongs to another site, which the caller must ask.</summary>
    OtherSite,

    /// <summary>Another site lacks the newest revocation list of the Admin CA.</summary>
    SiteRevocationsStale,

    /// <summary>The relay refused the caller's certificate. Fact: <c>cause</c>.</summary>
    CertificateRefused,

    /// <summary>The known CAs give a certificate no path to the pinned root.</summary>
    NoCertificatePath,

    /// <summary>The backup holds a share of another version of the key.</summary>
    BackupOutdated,

    /// <summary>Several keys have the given name.</summary>
    AmbiguousKeyName,

    /// <summary>The private key file of a CA is not in the CA directory.</summary>
    CaKeyMissing,

    /// <summary>The administrators' policy doesn't descend from the pinned policy.</summary>
    AdminsNotPinned,

    /// <summary>
    /// Too few of the nodes that hold the key gave a recent signed statement about it, as when the caller's clock is wrong.
    /// </summary>
    TooFewStatements,

    /// <summary>A compliance screener's address list is damaged, empty or too old.</summary>
    SanctionsListUnfit,
}
