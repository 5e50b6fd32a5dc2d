namespace VaultGrid;

/// <summary>The stable codes of all refusals. Additions only: callers decide by them (names in <see cref="RefusalCodes"/>).</summary>
public enum RefusalCode
{
    /// <summary>A file, message or value isn't in the expected format.</summary>
    InputMalformed,

    /// <summary>The input exceeds a size limit.</summary>
    InputTooLarge,

    /// <summary>The input is well formed, but this key or this version doesn't support such input.</summary>
    InputUnsupported,

    /// <summary>A message at an enclave's socket is damaged or incomplete.</summary>
    FrameMalformed,

    /// <summary>A message at an enclave's socket exceeds the size limit.</summary>
    FrameTooLarge,

    /// <summary>Silo and enclave speak different versions of the socket protocol.</summary>
    FrameVersion,

    /// <summary>The request isn't valid canonical JSON, or the document isn't the document that the request names.</summary>
    RequestMalformed,

    /// <summary>The request has expired.</summary>
    RequestExpired,

    /// <summary>The request expires more than seven days from now.</summary>
    RequestExpiryTooFar,

    /// <summary>The request is for another cluster.</summary>
    RequestCluster,

    /// <summary>A different request was filed under the same id.</summary>
    RequestConflict,

    /// <summary>No request has this id.</summary>
    RequestUnknown,

    /// <summary>The request's action doesn't fit this command.</summary>
    RequestAction,

    /// <summary>An approval can't be read, or there are too many.</summary>
    ApprovalMalformed,

    /// <summary>An approval's signature isn't over this request.</summary>
    ApprovalInvalid,

    /// <summary>The same administrator, or the same key, approved twice.</summary>
    ApprovalDuplicate,

    /// <summary>The policy doesn't list this approver with this key.</summary>
    ApprovalStranger,

    /// <summary>Too few administrators approved.</summary>
    ApprovalQuorum,

    /// <summary>A certificate, certificate request or identity can't be read, or isn't one of VaultGrid's.</summary>
    CertificateMalformed,

    /// <summary>The certificate has no path to the pinned Root CA, or doesn't name the relay's host.</summary>
    CertificateUntrusted,

    /// <summary>The certificate has the wrong role for this use.</summary>
    CertificateRole,

    /// <summary>A certificate has expired or isn't valid yet.</summary>
    CertificateExpired,

    /// <summary>A certificate was revoked.</summary>
    CertificateRevoked,

    /// <summary>A key or signature algorithm is too weak.</summary>
    CertificateWeak,

    /// <summary>The key doesn't match the certificate, or is certified for somebody else.</summary>
    CertificateKey,

    /// <summary>No revocation list is known for one of the CAs.</summary>
    RevocationsMissing,

    /// <summary>A revocation list has expired. No key signs until a newer list is published.</summary>
    RevocationsOverdue,

    /// <summary>The lists are older than the known lists, reuse a number, or drop a revocation.</summary>
    RevocationsStale,

    /// <summary>A revocation list can't be read, or no known CA signed the list.</summary>
    RevocationsMalformed,

    /// <summary>A policy or one of its rules is invalid.</summary>
    PolicyMalformed,

    /// <summary>The request names a policy that has been replaced.</summary>
    PolicySuperseded,

    /// <summary>The key's policy doesn't allow this derivation path.</summary>
    PolicyPath,

    /// <summary>The key's policy or kind doesn't allow this kind of signature.</summary>
    PolicyAlgorithm,

    /// <summary>The transaction, PSBT or typed data can't be decoded, or could mislead approvers.</summary>
    TransactionMalformed,

    /// <summary>The enclave doesn't yet know a policy, list or record that the call depends on.</summary>
    StateStale,

    /// <summary>The state has changed, or contradicts what was asked.</summary>
    StateConflict,

    /// <summary>The node doesn't do this in the current phase.</summary>
    PhaseRefused,

    /// <summary>An enclave's store or a CA directory is damaged.</summary>
    StoreTampered,

    /// <summary>An enclave's store is incomplete or missing.</summary>
    StoreTruncated,

    /// <summary>A key file or store doesn't open with this passphrase, key file, token or TPM.</summary>
    StoreSealed,

    /// <summary>The store has a newer format than the program, or doesn't match the version guard.</summary>
    StoreVersion,

    /// <summary>There is no such key here, or the key was deleted.</summary>
    KeyUnknown,

    /// <summary>The name is taken, possibly by a deleted key.</summary>
    KeyExists,

    /// <summary>The wrap key was made for a key of another name.</summary>
    KeyForeign,

    /// <summary>No silo has an enclave for this node.</summary>
    NodeUnknown,

    /// <summary>The request or certificate belongs to another node.</summary>
    NodeForeign,

    /// <summary>The enclave uses another adapter than the adapter required.</summary>
    NodeAdapter,

    /// <summary>The cluster's membership record doesn't name this node.</summary>
    NodeNotMember,

    /// <summary>The grid or the CA directory has no such cluster.</summary>
    ClusterUnknown,

    /// <summary>A copy of a key arrived unasked, twice or too late.</summary>
    JoinReplayed,

    /// <summary>An answer, or a key's evidence, doesn't match what was asked.</summary>
    JoinMismatch,

    /// <summary>The node's enclave doesn't answer.</summary>
    EnclaveDetached,

    /// <summary>The enclave failed internally, or the answer didn't verify.</summary>
    EnclaveFault,

    /// <summary>The enclave is at one of its limits, or has just started.</summary>
    EnclaveBusy,

    /// <summary>The message of an audit signature is longer than 8 bytes.</summary>
    AuditTooLong,

    /// <summary>Audit signatures or key checks are requested too often.</summary>
    AuditRate,

    /// <summary>The caller's certificate is missing or not accepted. The detail says why.</summary>
    CallerUnauthenticated,

    /// <summary>The caller lacks the right to do this.</summary>
    CallerRefused,

    /// <summary>The grid has too much work. Nothing was done.</summary>
    GridOverloaded,

    /// <summary>The grid, the database or too many nodes can't be reached. The call may have taken effect, and is safe to repeat.</summary>
    GridUnavailable,

    /// <summary>The route, file or record doesn't exist.</summary>
    ResourceUnknown,

    /// <summary>A listing's limit, filter or page marker is invalid.</summary>
    PageInvalid,

    /// <summary>The caller exceeded its own rate or concurrency limit.</summary>
    CallerRate,

    /// <summary>The HTTP request didn't arrive in time.</summary>
    InputTimeout,

    /// <summary>The file isn't a file that VaultGrid encrypted.</summary>
    FileMalformed,

    /// <summary>The encrypted file was changed, or belongs to another Domain.</summary>
    FileTampered,

    /// <summary>The encrypted file is incomplete.</summary>
    FileTruncated,

    /// <summary>A Trust can't be read.</summary>
    TrustMalformed,

    /// <summary>A signature in a Trust doesn't verify.</summary>
    TrustSignature,

    /// <summary>A Trust has the same Trust operator, node or key twice.</summary>
    TrustDuplicate,

    /// <summary>The Trust doesn't name this Trust operator or node.</summary>
    TrustStranger,

    /// <summary>Too few Trust operators signed, or the quorum isn't a majority.</summary>
    TrustQuorum,

    /// <summary>The document belongs to another lineage of Trusts, or doesn't follow its predecessor.</summary>
    TrustChain,

    /// <summary>Two successors of the same Trust were sealed, which ends the lineage.</summary>
    TrustForked,

    /// <summary>A newer Trust has replaced this Trust, or no longer names this node.</summary>
    TrustSuperseded,

    /// <summary>A Bootstrap Trust can't be used this way, or lacks the administrators' approval.</summary>
    TrustBootstrap,

    /// <summary>The node has wiped the wrap key for this lineage.</summary>
    TrustRetired,

    /// <summary>The grid or the enclave doesn't have this Trust.</summary>
    TrustUnknown,

    /// <summary>A Domain can't be read.</summary>
    DomainMalformed,

    /// <summary>A Domain's seal or keys don't verify.</summary>
    DomainInvalid,

    /// <summary>The Domain isn't wrapped for any node that can answer.</summary>
    DomainForeign,

    /// <summary>The Domain is retired, or has no master key of this kind or version.</summary>
    DomainUse,

    /// <summary>A client's signed call can't be read.</summary>
    CallMalformed,

    /// <summary>A call's signature, parameters or lifetime are invalid.</summary>
    CallInvalid,

    /// <summary>A call, session key or channel message has expired.</summary>
    CallExpired,

    /// <summary>The call was answered before.</summary>
    CallReplayed,

    /// <summary>Neither the key's policy nor the certificate's claims permit this call.</summary>
    CallDenied,

    /// <summary>The grid or the enclave doesn't have this Domain.</summary>
    DomainUnknown,

    /// <summary>The session or ceremony is unknown or has ended.</summary>
    SessionUnknown,

    /// <summary>Another session or ceremony has this id.</summary>
    SessionConflict,

    /// <summary>A message or proof doesn't belong to this session or key version.</summary>
    SessionMismatch,

    /// <summary>Repeated failed checks have blocked these nodes from signing together.</summary>
    SessionAlarmed,

    /// <summary>Too few participants did their part in time.</summary>
    SessionAborted,

    /// <summary>The audit log doesn't match its signatures or hashes.</summary>
    AuditTampered,

    /// <summary>Entries are missing at the end of an audit log.</summary>
    AuditTruncated,

    /// <summary>The audit log has no such entry, or no longer has the entry.</summary>
    AuditUnknown,

    /// <summary>The node's attestation is invalid, or shows another adapter or program than required.</summary>
    NodeUnattested,

    /// <summary>The call is waiting to be carried across an air gap.</summary>
    ChannelWaiting,

    /// <summary>The change is stored, and takes effect once other nodes have recorded the change.</summary>
    WitnessPending,

    /// <summary>A node's copy or share of a key failed a check.</summary>
    KeyBroken,

    /// <summary>The cluster holds as many keys as the customer may have.</summary>
    KeyLimit,

    /// <summary>The key's rules don't permit this signature.</summary>
    PolicyRules,

    /// <summary>The request is approved, but a rule delays the signature.</summary>
    PolicyWaiting,

    /// <summary>Too few blockchain nodes answered, or a transaction isn't as far yet as was waited for.</summary>
    ChainUnavailable,

    /// <summary>Blockchain nodes gave different answers, and none has a quorum.</summary>
    ChainDisputed,

    /// <summary>A blockchain node, a token, an account or a transaction doesn't fit the chain's settings.</summary>
    ChainMismatch,

    /// <summary>Blockchain nodes answered with an error of their own.</summary>
    ChainRefused,

    /// <summary>The call fails when the transaction is simulated; the message has the contract's reason.</summary>
    ChainReverted,

    /// <summary>A header, a state proof or a coin from a blockchain node doesn't verify.</summary>
    ChainProof,

    /// <summary>The account can't pay the amount and the fee.</summary>
    ChainFunds,

    /// <summary>The fee would be above the approved ceiling or the chain's MaxFeeRate, or can't be estimated.</summary>
    ChainFee,

    /// <summary>There is no such chain, asset, contract or block.</summary>
    ChainUnknown,

    /// <summary>The key registry lists no key for this identity.</summary>
    DpkUnknown,

    /// <summary>The device's entry in the key registry was revoked.</summary>
    DpkRevoked,

    /// <summary>The identity is listed already.</summary>
    DpkTaken,

    /// <summary>A token, registration or ticket is not signed by whoever has to sign.</summary>
    DpkForged,

    /// <summary>A key is not the key that the registry lists for the identity.</summary>
    DpkReplaced,

    /// <summary>A token or ticket was used before, or is another device's.</summary>
    DpkReplayed,

    /// <summary>A token or ticket has run out.</summary>
    DpkExpired,

    /// <summary>The registration fee is not paid.</summary>
    DpkUnpaid,

    /// <summary>Control of the domain, address or SIM card is not proven.</summary>
    DpkControl,

    /// <summary>The peer did not prove that it is the device that was asked for.</summary>
    DpkHandshake,

    /// <summary>The registry doesn't let this gateway speak for the device.</summary>
    DpkGateway,

    /// <summary>A device or the key manager doesn't answer.</summary>
    DpkUnreachable,

    /// <summary>The name or id belongs to another account or payment, or the payment's state doesn't allow this.</summary>
    WalletConflict,

    /// <summary>The payee is no address, or the address book lacks that name.</summary>
    WalletPayee,

    /// <summary>What was signed, or was to be signed, is not the payment's transaction.</summary>
    WalletSignature,

    /// <summary>An account has too many payments under way, or a payment too many replacements.</summary>
    WalletLimit,

    /// <summary>The client has pins, and no enclave that the administrators named has signed what the grid says.</summary>
    GridUnverified,

    /// <summary>The feed never had the cursor's event: the database was restored from a backup, or this is another grid.</summary>
    CursorUnknown,

    /// <summary>The cursor's event is older than the feed keeps events.</summary>
    CursorExpired,

    /// <summary>The webhook's name is taken, there are too many webhooks, or the webhook was changed meanwhile.</summary>
    WebhookConflict,

    /// <summary>A delivery is not signed with the webhook's secret, or the timestamp is not recent.</summary>
    WebhookSignature,

    /// <summary>Administrators have rejected the request. No approval makes up for that.</summary>
    RequestRejected,

    /// <summary>The rules permit the request only with a screener's clearance.</summary>
    ScreeningWaits,

    /// <summary>A screener has refused the request.</summary>
    ScreeningRefused,

    /// <summary>An administrator has frozen the key, or this client's permits. The key's quorum lifts that.</summary>
    KeyFrozen,

    /// <summary>The key's deposits are screened, and the signature could spend funds that are held, or that nobody has judged.</summary>
    ScreeningHeld,

    /// <summary>Whoever asked for the change has withdrawn it.</summary>
    RequestWithdrawn,
}
