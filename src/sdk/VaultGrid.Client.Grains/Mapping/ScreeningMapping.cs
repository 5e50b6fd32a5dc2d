namespace VaultGrid.Client.Grains;

/// <summary>Screenings as the SDK shows them.</summary>
internal static class ScreeningMapping
{
    public static GivenVerdict ToCommand(ScreeningVerdict verdict) =>
        new(By: "", verdict.Clears, verdict.Time, verdict.Reason, verdict.Certificate, verdict.Signature)
        {
            Measure = MeasureNames.Parse(verdict.Measure) ?? DepositMeasure.None,
            Freeze = verdict.Freeze,
        };

    public static ScreeningSummary? SummaryOf(Screening? screening) =>
        screening is null ? null : new(screening.State.Name(), screening.Screeners, screening.Refuser()?.Reason);

    public static ScreeningStatus ToStatus(ScreeningCase found) =>
        new()
        {
            Id = found.Screening.Id,
            State = found.Screening.State.Name(),
            Screeners = found.Screening.Screeners,
            Sheet = found.Sheet,
            Effects = found.Effects,
            Sweep = found.Sweep is { } sweep
                ? new SweepEvidence(
                    sweep.Policy,
                    [.. sweep.Deposits.Select(ToStatus).Select(one => new JudgedSheet(one.Sheet, one.Verdicts))]
                )
                : null,
            Account = found.Account,
            Payment = found.Payment,
            Purpose = found.Purpose,
            RequestId = found.Request,
            Deposit = found.Deposit is { } deposit ? DepositMapping.ToStatus(deposit) : null,
            Payer = found.Screening.State is ScreeningState.Refused or ScreeningState.Blocked ? found.Deposit?.Payer() : null,
            Cursor = found.Place(),
            Asked = found.Screening.Asked,
            Verdicts = ToVerdicts(found.Screening.Verdicts, found.Screening.Id),
            Earlier = found.Screening.Earlier is { IsEmpty: false } earlier ? ToVerdicts(earlier, found.Screening.Id) : null,
            Freeze = found.Screening.LastFreeze(),
            Why = found.Screening.State == ScreeningState.Waiting ? WhyWaiting(found) : null,
            Expires = found.Screening.State == ScreeningState.Waiting ? found.Expires : null,
        };

    private static List<ScreeningVerdict> ToVerdicts(IEnumerable<GivenVerdict> verdicts, Hash256 sheet) =>
        [
            .. verdicts.Select(one =>
                ScreeningVerdict.Of(one.StatementOn(sheet), one.Reason, one.Certificate, one.Signature) with
                {
                    By = one.By,
                    Measure = MeasureNames.Of(one.Measure),
                    Freeze = one.Freeze,
                }
            ),
        ];

    private static string WhyWaiting(ScreeningCase found)
    {
        var silent = found.Screening.Screeners.Where(name => found.Screening.Verdicts.All(verdict => verdict.By != $"client/{name}"));
        List<string> causes = [$"no verdict of {string.Join(" and ", silent)}"];
        if (ScreeningSheet.Parse(found.Sheet.Span).Is(out var sheet, out _) && sheet.HasUnknownParty)
            causes.Add(sheet.Kind == SheetKind.Deposit ? "a sender is unknown" : "a payee is unknown");
        if (found.Screening.Earlier is { IsEmpty: false })
            causes.Add("earlier verdicts count no more");
        return string.Join("; ", causes);
    }
}
