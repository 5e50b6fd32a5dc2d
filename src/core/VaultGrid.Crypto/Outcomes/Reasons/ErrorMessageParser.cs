using System.Globalization;

namespace VaultGrid;

/// <summary>
/// Parses a structured refusal reason out of a plain error message: from enclaves, which send no reasons, and from the peers and stored
/// rows of releases up to 0.5.0. No other code may search a message. New code states its reason, and adds no phrase here.
/// </summary>
public static class ErrorMessageParser
{
    private const string ScreenersOpening = "waits for screening by ";

    // In both tables the first phrase found in the error message wins. Each contains a space, so no account or key name can match.
    private static readonly (RefusalCode Code, string Phrase, ReasonKind Kind)[] RefusalPhrases =
    [
        (RefusalCode.ScreeningWaits, ScreenersOpening, ReasonKind.ScreeningPending),
        (RefusalCode.ScreeningWaits, "deposits are screened, and", ReasonKind.DepositsUnread),
        (RefusalCode.GridUnavailable, "vaultgrid wallet adopt", ReasonKind.PossiblyPaid),
        (RefusalCode.GridUnavailable, "may have been spent without the wallet", ReasonKind.PossiblyPaid),
        (RefusalCode.GridUnavailable, "the wallet is still reading", ReasonKind.HistoryUnread),
        (RefusalCode.GridUnavailable, "waits for a majority", ReasonKind.LedgerWithoutMajority),
        (RefusalCode.GridUnavailable, "answers that could hold the", ReasonKind.LedgerWithoutMajority),
        (RefusalCode.GridUnavailable, "ledger has news", ReasonKind.LedgerOvertaken),
        (RefusalCode.GridUnavailable, "its ledger", ReasonKind.LedgerCatchingUp),
        (RefusalCode.GridUnavailable, "the ledger ", ReasonKind.LedgerCatchingUp),
        (RefusalCode.GridUnavailable, "the wallet stands still", ReasonKind.LedgerCatchingUp),
        (RefusalCode.GridUnavailable, "has just taken the same", ReasonKind.Contention),
        (RefusalCode.GridUnavailable, "waits for its keeper", ReasonKind.KeeperUnavailable),
        (RefusalCode.PolicyWaiting, "approved and waits until", ReasonKind.Delay),
        (RefusalCode.PolicyWaiting, "has it wait until", ReasonKind.Delay),
        (RefusalCode.ClusterUnknown, "ask that site", ReasonKind.OtherSite),
        (RefusalCode.EnclaveDetached, "ask that site", ReasonKind.OtherSite),
        (RefusalCode.CertificateUntrusted, " to the pinned root", ReasonKind.NoCertificatePath),
        (RefusalCode.StateConflict, "the backup is of another version", ReasonKind.BackupOutdated),
    ];

    private static readonly (string Phrase, ReasonKind Kind)[] PaymentPhrases =
    [
        ("it was not replaced", ReasonKind.NotReplaced),
        ("takes the free nonce", ReasonKind.NonceGap),
        ("its key can't sign now", ReasonKind.Outage),
        ("is sent again", ReasonKind.BroadcastFailed),
        ("the key's deposits are screened", ReasonKind.FundsHeld),
        .. RefusalPhrases.Select(row => (row.Phrase, row.Kind)),
        ("the blockchain nodes", ReasonKind.ChainUnavailable),
        ("which has nonce", ReasonKind.EarlierPayment),
        ("under a later payment's", ReasonKind.InProgress),
        ("the caller's signature", ReasonKind.CallerSignature),
        ("is frozen until", ReasonKind.Frozen),
        ("do not permit", ReasonKind.NotPermitted),
        ("permit has ended", ReasonKind.PermitEnded),
        ("less than the base fee", ReasonKind.Underpriced),
        ("less than the nodes estimate", ReasonKind.Underpriced),
        ("spent by another transaction", ReasonKind.Displaced),
        (" approvals", ReasonKind.ApprovalsMissing),
    ];

    /// <summary>Parses why a payment waits out of its status message; null for an unknown message.</summary>
    public static RefusalReason? ParseWaitReason(string? detail) =>
        detail is null ? null : ParseExceededLimit(detail) ?? MatchPhrase(PaymentPhrases, detail);

    /// <summary>Parses the exceeded spending limit out of an error message; null if the message names none.</summary>
    public static RefusalReason? ParseExceededLimit(string? detail) =>
        ParseLimitReason(detail) is { Total: not null } reason ? reason : null;

    internal static RefusalReason? ParseRefusalReason(RefusalCode code, string detail)
    {
        var reason = ParseByErrorCode(code, detail) ?? ReasonKinds.ImpliedBy(code);
        if (!detail.StartsWith("payout '", StringComparison.Ordinal) || SubstringBetween(detail, "payout '", "': ") is not { } payout)
            return reason;
        return (reason ?? ReasonKind.PayoutRefused) with { Payout = payout };
    }

    private static RefusalReason? ParseByErrorCode(RefusalCode code, string detail) =>
        code switch
        {
            RefusalCode.PolicyRules => ParseLimitReason(detail),
            RefusalCode.StateStale when ContainsPhrase(detail, "site '") && ContainsPhrase(detail, "Admin CA") =>
                ReasonKind.SiteRevocationsStale,
            RefusalCode.CallerUnauthenticated => ParseCertificateError(detail),
            _ => MatchPhrase(RefusalPhrases.Where(row => row.Code == code).Select(row => (row.Phrase, row.Kind)), detail),
        };

    // Returns a reason even if the spending limit's figures in the message can't be parsed, so that they are still redacted.
    private static RefusalReason? ParseLimitReason(string? detail)
    {
        if (detail?.Split(": this takes ", 2) is not [var redacted, var advice])
            return null;

        var until = ParseTimeAfter(advice, "enough is free at ");
        var kind = until is null ? ReasonKind.TotalTooSmall : ReasonKind.TotalExhausted;
        if (ContainsPhrase(advice, "; it expires at "))
            kind = ReasonKind.TotalFreesTooLate;
        return new(kind)
        {
            Until = until,
            Total = ParseLimitAmounts(advice),
            RedactedDetail = redacted,
        };
    }

    private static RefusalReason? ParseCertificateError(string detail) =>
        RefusalCodes.TryParse(detail.Split(':')[0], out var cause) ? new(ReasonKind.CertificateRefused) { Cause = cause.Name() } : null;

    private static RefusalReason? MatchPhrase(IEnumerable<(string Phrase, ReasonKind Kind)> rows, string detail) =>
        rows.Where(row => ContainsPhrase(detail, row.Phrase)).Select(row => ParseReasonDetails(row.Kind, detail)).FirstOrDefault();

    private static RefusalReason ParseReasonDetails(ReasonKind kind, string detail) =>
        kind switch
        {
            ReasonKind.Delay => new(kind) { Until = ParseTimeAfter(detail, " until ") },
            ReasonKind.ScreeningPending => new(kind) { Screeners = [.. QuotedSubstrings(detail.Split(ScreenersOpening)[1])] },
            ReasonKind.PossiblyPaid => new(kind) { Transaction = SubstringBetween(detail, "paid already: transaction ", " ") },
            ReasonKind.EarlierPayment => new(kind)
            {
                Payment = SubstringBetween(detail, "waits for payment ", ", "),
                Nonce = long.TryParse(SubstringBetween(detail, "which has nonce ", " "), CultureInfo.InvariantCulture, out var nonce)
                    ? nonce
                    : null,
            },
            _ => new(kind),
        };

    // Parses a spending limit's message: "2 ETH of the total 5 ETH in 24h, of which 1 ETH can be paid now (a note); what to do".
    private static TotalShortage? ParseLimitAmounts(string advice) =>
        advice.Split(' ') is [var needed, var unit, "of", "the", var total, var limit, ..]
        && SubstringBetween(advice, " in ", ", of which ") is { } period
        && SubstringBetween(advice, ", of which ", " ") is { } available
            ? new(unit, needed, available, limit, period, total == "fee-total", ContainsPhrase(advice, "bring all holders back"))
            {
                Note = SubstringBetween(advice, "can be paid now (", "); "),
            }
            : null;

    private static DateTimeOffset? ParseTimeAfter(string text, string opening)
    {
        var written = SubstringBetween(text, opening, "Z");
        return DateTimeOffset.TryParseExact(written, "s", CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time)
            ? time
            : null;
    }

    private static IEnumerable<string> QuotedSubstrings(string text) => text.Split('\'').Where((_, index) => index % 2 == 1);

    private static string? SubstringBetween(string text, string opening, string closing) =>
        text.Split(opening, 2) is [_, var rest] && rest.Split(closing, 2) is [var inner, _] ? inner : null;

    private static bool ContainsPhrase(string text, string phrase) => text.Contains(phrase, StringComparison.Ordinal);
}
