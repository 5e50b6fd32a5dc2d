using VaultGrid.Grains.Custodies;
using VaultGrid.Grains.Screenings;
using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Approvals;

/// <summary>
/// Brings screeners' clearances along with a signature. An enclave says when one is lacking, so nobody is asked about what only a stranger
/// wants, or what the rules refuse anyway.
/// </summary>
internal sealed class RequestScreening(IGrainFactory grains, ScreeningDesk screenings, PolicyView policies, TimeProvider time)
{
    // A request goes on by itself, or is executed again. A caller has only its call.
    private static readonly TimeSpan MaxCallerWait = TimeSpan.FromSeconds(10);

    // A call is over long before a person looks. Its case stays, and the verdict answers the call's repetition.
    private static readonly TimeSpan ReviewTime = TimeSpan.FromDays(1);

    /// <summary>Calls <paramref name="signWith"/> with the clearances at hand, and again once those that were lacking have come.</summary>
    public async Task<Attempt> SignAsync(
        StoredRequest stored,
        RequestReport report,
        Func<IEnumerable<GivenApproval>, Task<Attempt>> signWith,
        CancellationToken cancellationToken
    )
    {
        var sign = (SignRequest)stored.Request;
        var asked = screenings.IsScreened(sign.Key) ? await CaseAsync(stored, report, sign, cancellationToken) : null;
        var brought = asked is null ? null : (await screenings.FindAsync(asked.Screening.Id, cancellationToken))?.Screening;
        var attempt = await signWith(ClearancesOf(brought));
        if (attempt.Outcome.Refusal is not { Code: RefusalCode.ScreeningWaits } waits)
            return attempt;

        if (asked is null)
        {
            asked = await CaseAsync(stored, report, sign, cancellationToken);
            if (asked is null)
                return attempt;
            screenings.NoteScreened(sign.Key);
            if ((await screenings.FindAsync(asked.Screening.Id, cancellationToken))?.Screening.State == ScreeningState.Cleared)
                return await SignAsync(stored, report, signWith, cancellationToken);
        }

        asked = asked with { Screening = Narrowed(asked.Screening, brought, waits, report) };
        var screening = await screenings.AskAsync(asked, cancellationToken);
        if (CallDocument.Is(report.Request.Span))
            screening = await screenings.AwaitAsync(screening, MaxCallerWait, cancellationToken);
        if (screening.Hindrance() is { } hindrance)
            return attempt with { Outcome = hindrance };
        return brought is { State: ScreeningState.Cleared } && screening.Asked == brought.Asked
            ? attempt
            : await signWith(ClearancesOf(screening));
    }

    private static IEnumerable<GivenApproval> ClearancesOf(Screening? screening) =>
        from verdict in screening is { State: ScreeningState.Cleared } ? screening.Verdicts : []
        let clearance = verdict.StatementOn(screening!.Id).ToApproval(verdict.Certificate, verdict.Signature.Span)
        select new GivenApproval(clearance.Certificate, clearance.Signature);

    private static string? PurposeOf(ScreeningSheet sheet) => SweepMark.Of(sheet) is null ? null : "sweeps deposits";

    // The enclave names who is lacking beside those that were brought. A refusal stands for a request that was there when it was given.
    private static Screening Narrowed(Screening all, Screening? brought, Refusal waits, RequestReport report)
    {
        var awaited = waits.Reason?.Screeners ?? [];
        var wanted = all.Screeners.RemoveAll(name => !awaited.Contains(name) && brought?.Screeners.Contains(name) is not true);
        return all with
        {
            Screeners = wanted.IsEmpty ? all.Screeners : wanted,
            Asked = brought is { State: ScreeningState.Refused } && !brought.IsFromBefore(report.Filed) ? report.Filed : all.Asked,
        };
    }

    // Null where no verdict can be needed, or the silo can't read what is asked.
    private async Task<ScreeningCase?> CaseAsync(
        StoredRequest stored,
        RequestReport report,
        SignRequest sign,
        CancellationToken cancellationToken
    )
    {
        var policy =
            sign.Policy == default
                ? await policies.InForceAsync(grains, sign.Key, stored.Clusters, cancellationToken)
                : await policies.FindAsync(grains, sign, cancellationToken);
        if (policy?.Rules is not { Screeners.IsEmpty: false } rules)
            return null;
        var subject = sign.Subject;
        var document = report.Document;
        SigningReading? spent = null;

        // As enclaves do: a replacement has the approved transaction's effects.
        if (ReplacementDocument.Parse(report.Request.Span).Then(replacement => replacement.Read()).Is(out var approved, out _))
        {
            if (approved.FillsGap || !SigningReader.Read(subject, sign.Path, document.Span, rules.Book).Is(out spent, out _))
                return null;
            subject = approved.Subject;
            document = approved.Bytes;
        }

        if (!SigningReader.Read(subject, sign.Path, document.Span, rules.Book).Is(out var reading, out _))
            return null;
        var judged = spent is null ? reading : spent with { Effects = reading.Effects };
        var sheet = sign.IsOwnCall()
            ? SweepMark.SheetOfCall(sign.Key, policy, judged)
            : ScreeningSheet.Of(sign.Key, judged, stored.Document);
        var isSweep = SweepMark.Of(sheet) is not null;
        var screeners = isSweep ? rules.Screeners : [.. rules.Rules.Select(rule => rule.Screener).OfType<string>().Distinct()];

        // A sweeper asks at each pass. A sweep that it has given up would still be cleared, and count in the screener's book.
        var outlastsCall = !isSweep && !rules.Reviewers.IsEmpty && CallDocument.Is(report.Request.Span);
        return new ScreeningCase
        {
            Screening = new Screening(sheet.Hash(), screeners, time.GetUtcNow()),
            Sheet = sheet.ToBytes(),
            Key = sign.Key,
            Clusters = stored.Clusters,
            Effects = [.. reading.Effects.Select(effect => effect.Text)],
            Purpose = sign.Purpose is "" ? PurposeOf(sheet) : sign.Purpose,
            Request = stored.Id,
            Expires = outlastsCall ? sign.Expires + ReviewTime : sign.Expires,
        };
    }
}
