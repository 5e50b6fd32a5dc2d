using System.Collections.Frozen;

namespace VaultGrid;

/// <summary>
/// The table of reasons for a refusal or a wait: each one's stable name, and its remedy (retry, wait, a person's action, or none).
/// </summary>
public static class ReasonKinds
{
    private static readonly FrozenDictionary<string, ReasonKind> ByName = Enum.GetValues<ReasonKind>()
        .ToFrozenDictionary(Name, StringComparer.Ordinal);

    /// <summary>The refusal reason's stable name, such as <c>total-exhausted</c>.</summary>
    public static string Name(this ReasonKind kind) => RowOf(kind).Name;

    /// <summary>What it takes for the refused call to succeed: one of <see cref="Remedies"/>.</summary>
    public static string Remedy(this ReasonKind kind) => RowOf(kind).Remedy;

    /// <summary>The refusal reason that an error code implies by itself; null for most codes.</summary>
    public static ReasonKind? ImpliedBy(RefusalCode code) =>
        code switch
        {
            RefusalCode.ApprovalQuorum => ReasonKind.ApprovalsMissing,
            RefusalCode.PolicyWaiting => ReasonKind.Delay,
            RefusalCode.PolicyRules => ReasonKind.NotPermitted,
            RefusalCode.KeyFrozen => ReasonKind.Frozen,
            RefusalCode.ScreeningWaits => ReasonKind.ScreeningPending,
            RefusalCode.ScreeningHeld => ReasonKind.FundsHeld,
            RefusalCode.ScreeningRefused => ReasonKind.ScreeningRefused,
            RefusalCode.CallDenied => ReasonKind.OwnCallDenied,
            RefusalCode.WalletSignature => ReasonKind.TransactionMismatch,
            RefusalCode.ChainFunds => ReasonKind.InsufficientFunds,
            RefusalCode.ChainFee => ReasonKind.FeeAboveCeiling,
            RefusalCode.ChainUnavailable or RefusalCode.ChainDisputed => ReasonKind.ChainUnavailable,
            _ => code.IsRetriable() ? ReasonKind.Outage : null,
        };

    internal static ReasonKind? Find(string name) => ByName.TryGetValue(name, out var kind) ? kind : null;

#pragma warning disable CS8524 // There is no default arm, so that a kind without a row doesn't compile (CS8509).
    private static Row RowOf(ReasonKind kind) =>
        kind switch
        {
            ReasonKind.Outage => new("outage", Remedies.Retry),
            ReasonKind.ChainUnavailable => new("chain-unavailable", Remedies.Retry),
            ReasonKind.Contention => new("contention", Remedies.Retry),
            ReasonKind.LedgerOvertaken => new("ledger-overtaken", Remedies.Retry),
            ReasonKind.LedgerCatchingUp => new("ledger-catching-up", Remedies.Time),
            ReasonKind.LedgerWithoutMajority => new("ledger-without-majority", Remedies.Time),
            ReasonKind.AccountForgotten => new("account-forgotten", Remedies.Person),
            ReasonKind.HistoryUnread => new("history-unread", Remedies.Time),
            ReasonKind.PossiblyPaid => new("possibly-paid", Remedies.Person),
            ReasonKind.ApprovalsMissing => new("approvals-missing", Remedies.Person),
            ReasonKind.Delay => new("delay", Remedies.Time),
            ReasonKind.ScreeningPending => new("screening-pending", Remedies.Time),
            ReasonKind.DepositsUnread => new("deposits-unread", Remedies.Time),
            ReasonKind.Frozen => new("frozen", Remedies.Person),
            ReasonKind.NotPermitted => new("not-permitted", Remedies.Person),
            ReasonKind.TotalExhausted => new("total-exhausted", Remedies.Time),
            ReasonKind.TotalTooSmall => new("total-too-small", Remedies.Person),
            ReasonKind.TotalFreesTooLate => new("total-frees-too-late", Remedies.Person),
            ReasonKind.FundsHeld => new("funds-held", Remedies.Person),
            ReasonKind.PermitEnded => new("permit-ended", Remedies.Nothing),
            ReasonKind.ScreeningRefused => new("screening-refused", Remedies.Nothing),
            ReasonKind.OwnCallDenied => new("own-call-denied", Remedies.Nothing),
            ReasonKind.TransactionMismatch => new("transaction-mismatch", Remedies.Nothing),
            ReasonKind.InsufficientFunds => new("insufficient-funds", Remedies.Person),
            ReasonKind.FeeAboveCeiling => new("fee-above-ceiling", Remedies.Time),
            ReasonKind.TooManyPayments => new("too-many-payments", Remedies.Time),
            ReasonKind.PayoutRefused => new("payout-refused", Remedies.Person),
            ReasonKind.KeeperUnavailable => new("keeper-unavailable", Remedies.Person),
            ReasonKind.CallerSignature => new("caller-signature", Remedies.Retry),
            ReasonKind.EarlierPayment => new("earlier-payment", Remedies.Time),
            ReasonKind.NonceGap => new("nonce-gap", Remedies.Person),
            ReasonKind.Underpriced => new("underpriced", Remedies.Time),
            ReasonKind.BroadcastFailed => new("broadcast-failed", Remedies.Time),
            ReasonKind.NotReplaced => new("not-replaced", Remedies.Time),
            ReasonKind.Displaced => new("displaced", Remedies.Time),
            ReasonKind.InputReorged => new("input-reorged", Remedies.Person),
            ReasonKind.InProgress => new("in-progress", Remedies.Time),
            ReasonKind.Other => new("other", Remedies.Person),
            ReasonKind.OtherSite => new("other-site", Remedies.Nothing),
            ReasonKind.SiteRevocationsStale => new("site-revocations-stale", Remedies.Person),
            ReasonKind.CertificateRefused => new("certificate-refused", Remedies.Person),
            ReasonKind.NoCertificatePath => new("no-certificate-path", Remedies.Person),
            ReasonKind.BackupOutdated => new("backup-outdated", Remedies.Nothing),
            ReasonKind.AmbiguousKeyName => new("ambiguous-key-name", Remedies.Nothing),
            ReasonKind.CaKeyMissing => new("ca-key-missing", Remedies.Person),
            ReasonKind.AdminsNotPinned => new("admins-not-pinned", Remedies.Person),
            ReasonKind.TooFewStatements => new("too-few-statements", Remedies.Person),
            ReasonKind.SanctionsListUnfit => new("sanctions-list-unfit", Remedies.Person),
        };
#pragma warning restore CS8524

    private readonly record struct Row(string Name, string Remedy);
}
