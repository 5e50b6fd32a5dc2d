using VaultGrid.Grains.Screenings;
using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Approvals;

/// <content>
/// Brings screeners' clearances along with a signature. An enclave says when one is lacking, so nobody is asked about what only a stranger
/// wants, or what the rules refuse anyway.
/// </content>
internal sealed partial class RequestHandling
{
    // A request goes on by itself, or is executed again. A caller has only its call.
    private static readonly TimeSpan CallersPatience = TimeSpan.FromSeconds(10);

    private async Task<Attempt> AttemptAsync(
        RequestReport report,
        ImmutableArray<GivenApproval> approvals,
        CancellationToken cancellationToken
    )
    {
        if (Document.Request is not SignRequest sign)
            return await BringAsync(report, approvals, cancellationToken);

        var asked = desk.Screenings.IsScreened(sign.Key) ? await CaseAsync(report, sign, cancellationToken) : null;
        var brought = asked is null ? null : (await desk.Screenings.FindAsync(asked.Screening.Id, cancellationToken))?.Screening;
        var attempt = await BringAsync(report, [.. approvals, .. ClearancesOf(brought)], cancellationToken);
        if (attempt.Outcome.Refusal is not { Code: RefusalCode.ScreeningWaits } waits)
            return attempt;

        if (asked is null)
        {
            if ((asked = await CaseAsync(report, sign, cancellationToken)) is null)
                return attempt;
            desk.Screenings.NoteScreened(sign.Key);
            if ((await desk.Screenings.FindAsync(asked.Screening.Id, cancellationToken))?.Screening.State == ScreeningState.Cleared)
                return await AttemptAsync(report, approvals, cancellationToken);
        }

        var screening = await desk.Screenings.AskAsync(
            asked with
            {
                Screening = Narrowed(asked.Screening, brought, waits, report),
            },
            cancellationToken
        );
        if (CallDocument.Is(report.Request.Span))
            screening = await desk.Screenings.AwaitAsync(screening, CallersPatience, cancellationToken);
        if (screening.Hindrance() is { } hindrance)
            return attempt with { Outcome = hindrance };
        return brought is { State: ScreeningState.Cleared } && screening.Asked == brought.Asked
            ? attempt
            : await BringAsync(report, [.. approvals, .. ClearancesOf(screening)], cancellationToken);
    }

    private static IEnumerable<GivenApproval> ClearancesOf(Screening? screening) =>
        from verdict in screening is { State: ScreeningState.Cleared } ? screening.Verdicts : []
        let clearance = verdict.StatementOn(screening!.Id).ToApproval(verdict.Certificate, verdict.Signature.Span)
        select new GivenApproval(clearance.Certificate, clearance.Signature);

    // The enclave names who is lacking beside those that were brought. A refusal stands for a request that was there when it was given.
    private static Screening Narrowed(Screening all, Screening? brought, Refusal waits, RequestReport report)
    {
        var wanted = all.Screeners.RemoveAll(name =>
            !ScreeningRefusals.WaitsFor(waits, name) && brought?.Screeners.Contains(name) is not true
        );
        return all with
        {
            Screeners = wanted.IsEmpty ? all.Screeners : wanted,
            Asked = brought is { State: ScreeningState.Refused } && !brought.IsFromBefore(report.Filed) ? report.Filed : all.Asked,
        };
    }

    // Null where no verdict can be needed, or the silo can't read what is asked.
    private async Task<ScreeningCase?> CaseAsync(RequestReport report, SignRequest sign, CancellationToken cancellationToken)
    {
        var policy =
            sign.Policy == default
                ? await desk.Policies.InForceAsync(desk.Grains, sign.Key, ClustersOf(report), cancellationToken)
                : await desk.Policies.FindAsync(desk.Grains, sign, cancellationToken);
        if (policy?.Rules is not { Screeners.IsEmpty: false } rules)
            return null;
        var (subject, document, spent) = (sign.Subject, report.Document, default(SigningReading));

        // As enclaves do: a replacement has the approved transaction's effects.
        if (ReplacementDocument.Parse(report.Request.Span).Then(replacement => replacement.Read()).Is(out var approved, out _))
        {
            if (approved.FillsGap || !SigningReader.Read(subject, sign.Path, document.Span, rules.Book).Is(out spent, out _))
                return null;
            (subject, document) = (approved.Subject, approved.Bytes);
        }

        if (!SigningReader.Read(subject, sign.Path, document.Span, rules.Book).Is(out var reading, out _))
            return null;
        var sheet = ScreeningSheet.Of(sign.Key, spent is null ? reading : spent with { Effects = reading.Effects }, Document).ToBytes();
        ImmutableArray<string> screeners = [.. rules.Rules.Select(rule => rule.Screener).OfType<string>().Distinct()];
        return new ScreeningCase
        {
            Screening = new Screening(ScreeningSheet.HashOf(sheet), screeners, Now),
            Sheet = sheet,
            Key = sign.Key,
            Clusters = ClustersOf(report),
            Effects = [.. reading.Effects.Select(effect => effect.Text)],
            Purpose = sign.Purpose is "" ? null : sign.Purpose,
            Request = id,
            Expires = sign.Expires,
        };
    }
}
