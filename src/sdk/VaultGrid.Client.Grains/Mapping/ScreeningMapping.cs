namespace VaultGrid.Client.Grains;

/// <summary>Screenings as the SDK shows them.</summary>
internal static class ScreeningMapping
{
    public static GivenVerdict ToCommand(ScreeningVerdict verdict) =>
        new(By: "", verdict.Clears, verdict.Time, verdict.Reason, verdict.Certificate, verdict.Signature);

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
            Account = found.Account,
            Payment = found.Payment,
            Purpose = found.Purpose,
            RequestId = found.Request,
            Deposit = found.Deposit is { } deposit ? DepositMapping.ToStatus(deposit) : null,
            Payer = found.Screening.State == ScreeningState.Refused ? found.Deposit?.Payer() : null,
            Asked = found.Screening.Asked,
            Verdicts =
            [
                .. found.Screening.Verdicts.Select(one =>
                    ScreeningVerdict.Of(one.StatementOn(found.Screening.Id), one.Reason, one.Certificate, one.Signature) with
                    {
                        By = one.By,
                    }
                ),
            ],
        };
}
