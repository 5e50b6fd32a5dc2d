using System.Globalization;

namespace VaultGrid;

/// <summary>
/// Recovers a reason that arrives as a sentence alone: from enclaves, whose frames carry no reasons, and from the peers and stored rows of
/// releases up to 0.5.0. No other code may search a sentence. New code states its reason, and adds no phrase here.
/// </summary>
public static class SentenceReader
{
    private const string ScreenersOpening = "waits for screening by ";

    // In both tables the first matching row counts. Every phrase has a blank, so that the name of an account or a key can't match.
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

    /// <summary>The reason in the sentence of a waiting payment; null for an unknown sentence.</summary>
    public static RefusalReason? ReadPayment(string? detail) => detail is null ? null : ReadTotal(detail) ?? Match(PaymentPhrases, detail);

    /// <summary>The short total that a sentence tells of; null if it tells of none.</summary>
    public static RefusalReason? ReadTotal(string? detail) => ReadAdvice(detail) is { Total: not null } reason ? reason : null;

    internal static RefusalReason? ReadRefusal(RefusalCode code, string detail)
    {
        var reason = ReadSpecific(code, detail) ?? ReasonKinds.ImpliedBy(code);
        if (!detail.StartsWith("payout '", StringComparison.Ordinal) || Between(detail, "payout '", "': ") is not { } payout)
            return reason;
        return (reason ?? ReasonKind.PayoutRefused) with { Payout = payout };
    }

    private static RefusalReason? ReadSpecific(RefusalCode code, string detail) =>
        code switch
        {
            RefusalCode.PolicyRules => ReadAdvice(detail),
            RefusalCode.StateStale when Has(detail, "site '") && Has(detail, "Admin CA") => ReasonKind.SiteRevocationsStale,
            RefusalCode.CallerUnauthenticated => ReadCertificate(detail),
            _ => Match(RefusalPhrases.Where(row => row.Code == code).Select(row => (row.Phrase, row.Kind)), detail),
        };

    // Under policy.rules even advice that can't be parsed counts, so that it is redacted.
    private static RefusalReason? ReadAdvice(string? detail)
    {
        if (detail?.Split(": this takes ", 2) is not [var redacted, var advice])
            return null;

        var until = TimeAfter(advice, "enough is free at ");
        var kind = until is null ? ReasonKind.TotalTooSmall : ReasonKind.TotalExhausted;
        if (Has(advice, "; it expires at "))
            kind = ReasonKind.TotalFreesTooLate;
        return new(kind)
        {
            Until = until,
            Total = ReadShortage(advice),
            RedactedDetail = redacted,
        };
    }

    private static RefusalReason? ReadCertificate(string detail) =>
        RefusalCodes.TryParse(detail.Split(':')[0], out var cause) ? new(ReasonKind.CertificateRefused) { Cause = cause.Name() } : null;

    private static RefusalReason? Match(IEnumerable<(string Phrase, ReasonKind Kind)> rows, string detail) =>
        rows.Where(row => Has(detail, row.Phrase)).Select(row => WithFacts(row.Kind, detail)).FirstOrDefault();

    private static RefusalReason WithFacts(ReasonKind kind, string detail) =>
        kind switch
        {
            ReasonKind.Delay => new(kind) { Until = TimeAfter(detail, " until ") },
            ReasonKind.ScreeningPending => new(kind) { Screeners = [.. Quoted(detail.Split(ScreenersOpening)[1])] },
            ReasonKind.PossiblyPaid => new(kind) { Transaction = Between(detail, "paid already: transaction ", " ") },
            ReasonKind.EarlierPayment => new(kind)
            {
                Payment = Between(detail, "waits for payment ", ", "),
                Nonce = long.TryParse(Between(detail, "which has nonce ", " "), CultureInfo.InvariantCulture, out var nonce) ? nonce : null,
            },
            _ => new(kind),
        };

    // The advice reads: "2 ETH of the total 5 ETH in 24h, of which 1 ETH can be paid now (a note); the way out".
    private static TotalShortage? ReadShortage(string advice) =>
        advice.Split(' ') is [var needed, var unit, "of", "the", var total, var limit, ..]
        && Between(advice, " in ", ", of which ") is { } period
        && Between(advice, ", of which ", " ") is { } available
            ? new(unit, needed, available, limit, period, total == "fee-total", Has(advice, "bring all holders back"))
            {
                Note = Between(advice, "can be paid now (", "); "),
            }
            : null;

    private static DateTimeOffset? TimeAfter(string text, string opening)
    {
        var written = Between(text, opening, "Z");
        return DateTimeOffset.TryParseExact(written, "s", CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time)
            ? time
            : null;
    }

    private static IEnumerable<string> Quoted(string text) => text.Split('\'').Where((_, index) => index % 2 == 1);

    private static string? Between(string text, string opening, string closing) =>
        text.Split(opening, 2) is [_, var rest] && rest.Split(closing, 2) is [var inner, _] ? inner : null;

    private static bool Has(string text, string phrase) => text.Contains(phrase, StringComparison.Ordinal);
}
