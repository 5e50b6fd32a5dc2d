using System.Collections.Frozen;

namespace VaultGrid;

/// <summary>The wire names of <see cref="RefusalCode"/>, their causes, and which of them a caller may simply try again.</summary>
public static class RefusalCodes
{
    private static readonly FrozenDictionary<string, RefusalCode> ByName = Enum.GetValues<RefusalCode>()
        .ToFrozenDictionary(Name, StringComparer.Ordinal);

    /// <summary>The stable name, such as <c>state.stale</c>.</summary>
    public static string Name(this RefusalCode code) =>
        code switch
        {
            RefusalCode.InputMalformed => "input.malformed",
            RefusalCode.InputTooLarge => "input.too-large",
            RefusalCode.InputUnsupported => "input.unsupported",
            RefusalCode.FrameMalformed => "frame.malformed",
            RefusalCode.FrameTooLarge => "frame.too-large",
            RefusalCode.FrameVersion => "frame.version",
            RefusalCode.RequestMalformed => "request.malformed",
            RefusalCode.RequestExpired => "request.expired",
            RefusalCode.RequestExpiryTooFar => "request.expiry-too-far",
            RefusalCode.RequestCluster => "request.cluster",
            RefusalCode.RequestConflict => "request.conflict",
            RefusalCode.RequestUnknown => "request.unknown",
            RefusalCode.RequestAction => "request.action",
            RefusalCode.RequestRejected => "request.rejected",
            RefusalCode.RequestWithdrawn => "request.withdrawn",
            RefusalCode.ApprovalMalformed => "approval.malformed",
            RefusalCode.ApprovalInvalid => "approval.invalid",
            RefusalCode.ApprovalDuplicate => "approval.duplicate",
            RefusalCode.ApprovalStranger => "approval.stranger",
            RefusalCode.ApprovalQuorum => "approval.quorum",
            RefusalCode.CertificateMalformed => "certificate.malformed",
            RefusalCode.CertificateUntrusted => "certificate.untrusted",
            RefusalCode.CertificateRole => "certificate.role",
            RefusalCode.CertificateExpired => "certificate.expired",
            RefusalCode.CertificateRevoked => "certificate.revoked",
            RefusalCode.CertificateWeak => "certificate.weak",
            RefusalCode.CertificateKey => "certificate.key",
            RefusalCode.RevocationsMissing => "revocations.missing",
            RefusalCode.RevocationsOverdue => "revocations.overdue",
            RefusalCode.RevocationsStale => "revocations.stale",
            RefusalCode.RevocationsMalformed => "revocations.malformed",
            RefusalCode.PolicyMalformed => "policy.malformed",
            RefusalCode.PolicySuperseded => "policy.superseded",
            RefusalCode.PolicyPath => "policy.path",
            RefusalCode.PolicyAlgorithm => "policy.algorithm",
            RefusalCode.TransactionMalformed => "transaction.malformed",
            RefusalCode.StateStale => "state.stale",
            RefusalCode.StateConflict => "state.conflict",
            RefusalCode.PhaseRefused => "phase.refused",
            RefusalCode.StoreTampered => "store.tampered",
            RefusalCode.StoreTruncated => "store.truncated",
            RefusalCode.StoreSealed => "store.sealed",
            RefusalCode.StoreVersion => "store.version",
            RefusalCode.KeyUnknown => "key.unknown",
            RefusalCode.KeyExists => "key.exists",
            RefusalCode.KeyForeign => "key.foreign",
            RefusalCode.NodeUnknown => "node.unknown",
            RefusalCode.NodeForeign => "node.foreign",
            RefusalCode.NodeAdapter => "node.adapter",
            RefusalCode.NodeNotMember => "node.not-member",
            RefusalCode.ClusterUnknown => "cluster.unknown",
            RefusalCode.JoinReplayed => "join.replayed",
            RefusalCode.JoinMismatch => "join.mismatch",
            RefusalCode.EnclaveDetached => "enclave.detached",
            RefusalCode.EnclaveFault => "enclave.fault",
            RefusalCode.EnclaveBusy => "enclave.busy",
            RefusalCode.AuditTooLong => "audit.too-long",
            RefusalCode.AuditRate => "audit.rate",
            RefusalCode.CallerUnauthenticated => "caller.unauthenticated",
            RefusalCode.CallerRefused => "caller.refused",
            RefusalCode.GridOverloaded => "grid.overloaded",
            RefusalCode.GridUnavailable => "grid.unavailable",
            RefusalCode.ResourceUnknown => "resource.unknown",
            RefusalCode.PageInvalid => "page.invalid",
            RefusalCode.CallerRate => "caller.rate",
            RefusalCode.InputTimeout => "input.timeout",
            RefusalCode.FileMalformed => "file.malformed",
            RefusalCode.FileTampered => "file.tampered",
            RefusalCode.FileTruncated => "file.truncated",
            RefusalCode.TrustMalformed => "trust.malformed",
            RefusalCode.TrustSignature => "trust.signature",
            RefusalCode.TrustDuplicate => "trust.duplicate",
            RefusalCode.TrustStranger => "trust.stranger",
            RefusalCode.TrustQuorum => "trust.quorum",
            RefusalCode.TrustChain => "trust.chain",
            RefusalCode.TrustForked => "trust.forked",
            RefusalCode.TrustSuperseded => "trust.superseded",
            RefusalCode.TrustBootstrap => "trust.bootstrap",
            RefusalCode.TrustRetired => "trust.retired",
            RefusalCode.TrustUnknown => "trust.unknown",
            RefusalCode.DomainMalformed => "domain.malformed",
            RefusalCode.DomainInvalid => "domain.invalid",
            RefusalCode.DomainForeign => "domain.foreign",
            RefusalCode.DomainUse => "domain.use",
            RefusalCode.CallMalformed => "call.malformed",
            RefusalCode.CallInvalid => "call.invalid",
            RefusalCode.CallExpired => "call.expired",
            RefusalCode.CallReplayed => "call.replayed",
            RefusalCode.CallDenied => "call.denied",
            RefusalCode.DomainUnknown => "domain.unknown",
            RefusalCode.SessionUnknown => "session.unknown",
            RefusalCode.SessionConflict => "session.conflict",
            RefusalCode.SessionMismatch => "session.mismatch",
            RefusalCode.SessionAlarmed => "session.alarmed",
            RefusalCode.SessionAborted => "session.aborted",
            RefusalCode.AuditTampered => "audit.tampered",
            RefusalCode.AuditTruncated => "audit.truncated",
            RefusalCode.AuditUnknown => "audit.unknown",
            RefusalCode.NodeUnattested => "node.unattested",
            RefusalCode.ChannelWaiting => "channel.waiting",
            RefusalCode.WitnessPending => "witness.pending",
            RefusalCode.KeyBroken => "key.broken",
            RefusalCode.KeyLimit => "key.limit",
            RefusalCode.PolicyRules => "policy.rules",
            RefusalCode.KeyFrozen => "key.frozen",
            RefusalCode.PolicyWaiting => "policy.waiting",
            RefusalCode.ScreeningWaits => "screening.waits",
            RefusalCode.ScreeningRefused => "screening.refused",
            RefusalCode.ScreeningHeld => "screening.held",
            RefusalCode.ChainUnavailable => "chain.unavailable",
            RefusalCode.ChainDisputed => "chain.disputed",
            RefusalCode.ChainMismatch => "chain.mismatch",
            RefusalCode.ChainRefused => "chain.refused",
            RefusalCode.ChainReverted => "chain.reverted",
            RefusalCode.ChainProof => "chain.proof",
            RefusalCode.ChainFunds => "chain.funds",
            RefusalCode.ChainFee => "chain.fee",
            RefusalCode.ChainUnknown => "chain.unknown",
            RefusalCode.DpkUnknown => "dpk.unknown",
            RefusalCode.DpkRevoked => "dpk.revoked",
            RefusalCode.DpkTaken => "dpk.taken",
            RefusalCode.DpkForged => "dpk.forged",
            RefusalCode.DpkReplaced => "dpk.replaced",
            RefusalCode.DpkReplayed => "dpk.replayed",
            RefusalCode.DpkExpired => "dpk.expired",
            RefusalCode.DpkUnpaid => "dpk.unpaid",
            RefusalCode.DpkControl => "dpk.control",
            RefusalCode.DpkHandshake => "dpk.handshake",
            RefusalCode.DpkGateway => "dpk.gateway",
            RefusalCode.DpkUnreachable => "dpk.unreachable",
            RefusalCode.WalletConflict => "wallet.conflict",
            RefusalCode.WalletPayee => "wallet.payee",
            RefusalCode.WalletSignature => "wallet.signature",
            RefusalCode.WalletLimit => "wallet.limit",
            RefusalCode.GridUnverified => "grid.unverified",
            RefusalCode.CursorUnknown => "cursor.unknown",
            RefusalCode.CursorExpired => "cursor.expired",
            RefusalCode.WebhookConflict => "webhook.conflict",
            RefusalCode.WebhookSignature => "webhook.signature",
            _ => throw new ArgumentOutOfRangeException(nameof(code), code, "Not a refusal code."),
        };

    /// <summary>Finds a code by its stable name.</summary>
    public static bool TryParse(string name, out RefusalCode code) => ByName.TryGetValue(name, out code);

    /// <summary>Where the cause lies. Whoever chooses between giving up and asking another node goes by this.</summary>
    public static RefusalCause Cause(this RefusalCode code) =>
        code switch
        {
            RefusalCode.RequestMalformed
            or RefusalCode.RequestAction
            or RefusalCode.RequestCluster
            or RefusalCode.RequestRejected
            or RefusalCode.RequestWithdrawn
            or RefusalCode.ScreeningRefused
            or RefusalCode.PolicySuperseded
            or RefusalCode.PolicyMalformed
            or RefusalCode.PolicyPath
            or RefusalCode.PolicyAlgorithm
            or RefusalCode.TransactionMalformed => RefusalCause.Request,

            RefusalCode.RequestExpired
            or RefusalCode.RequestExpiryTooFar
            or RefusalCode.RequestConflict
            or RefusalCode.RequestUnknown
            or RefusalCode.ApprovalMalformed
            or RefusalCode.ApprovalInvalid
            or RefusalCode.ApprovalDuplicate
            or RefusalCode.ApprovalStranger
            or RefusalCode.ApprovalQuorum
            or RefusalCode.CallMalformed
            or RefusalCode.CallInvalid
            or RefusalCode.CallExpired
            or RefusalCode.CallReplayed
            or RefusalCode.CallDenied
            or RefusalCode.CertificateMalformed
            or RefusalCode.CertificateUntrusted
            or RefusalCode.CertificateRole
            or RefusalCode.CertificateExpired
            or RefusalCode.CertificateRevoked
            or RefusalCode.CertificateWeak
            or RefusalCode.CertificateKey
            or RefusalCode.InputMalformed
            or RefusalCode.InputUnsupported
            or RefusalCode.AuditTooLong => RefusalCause.Call,

            RefusalCode.StateConflict or RefusalCode.KeyExists or RefusalCode.WalletConflict => RefusalCause.Conflict,

            RefusalCode.PolicyRules
            or RefusalCode.PolicyWaiting
            or RefusalCode.ScreeningWaits
            or RefusalCode.ScreeningHeld
            or RefusalCode.AuditRate
            or RefusalCode.KeyFrozen => RefusalCause.Limit,

            RefusalCode.EnclaveDetached
            or RefusalCode.EnclaveBusy
            or RefusalCode.GridUnavailable
            or RefusalCode.PhaseRefused
            or RefusalCode.RevocationsMissing
            or RefusalCode.RevocationsOverdue => RefusalCause.NodeUnavailable,

            RefusalCode.NodeUnknown
            or RefusalCode.NodeNotMember
            or RefusalCode.ClusterUnknown
            or RefusalCode.KeyUnknown
            or RefusalCode.StateStale => RefusalCause.NodeUnfit,

            _ => RefusalCause.Other,
        };

    /// <summary>True where every honest node refuses the same call alike: another try is of no use, and no node is to blame.</summary>
    public static bool IsFinal(this RefusalCode code) => code.Cause() is RefusalCause.Request or RefusalCause.Call;

    /// <summary>True where the node can't serve the call, whatever the call says: another node may.</summary>
    public static bool IsNodeLocal(this RefusalCode code) => code.Cause() is RefusalCause.NodeUnavailable or RefusalCause.NodeUnfit;

    /// <summary>
    /// True for what a signer says while it is silent, has just started, lags a version behind or waits for its share. That passes.
    /// </summary>
    public static bool IsOfUnreadySigner(this RefusalCode code) =>
        code is RefusalCode.EnclaveDetached or RefusalCode.SessionUnknown or RefusalCode.SessionMismatch or RefusalCode.StateConflict;

    /// <summary>True where a certificate is refused. It takes the stable name, so that the codes of a newer peer count too.</summary>
    public static bool IsAboutCertificate(string name)
    {
        ArgumentNullException.ThrowIfNull(name);
        return name.StartsWith("certificate.", StringComparison.Ordinal);
    }

    /// <summary>True where the same call may go through later, or on another node, without any change to it.</summary>
    public static bool IsRetriable(this RefusalCode code) =>
        code
            is RefusalCode.EnclaveDetached
                or RefusalCode.EnclaveBusy
                or RefusalCode.WitnessPending
                or RefusalCode.AuditRate
                or RefusalCode.GridOverloaded
                or RefusalCode.GridUnavailable
                or RefusalCode.CallerRate
                or RefusalCode.SessionAborted
                or RefusalCode.ChainUnavailable
                or RefusalCode.ChainDisputed;
}
