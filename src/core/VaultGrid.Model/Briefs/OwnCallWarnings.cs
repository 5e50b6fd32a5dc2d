using VaultGrid.Model.Effects;

namespace VaultGrid.Model;

/// <summary>What a client is told who signs without approvers, and so without anybody who reads warnings.</summary>
public static class OwnCallWarnings
{
    /// <summary>A refusal by rules, with the first loss that the payment would have been. Any other refusal stays as it is.</summary>
    public static Refusal AddTo(Refusal refusal, SigningReading reading)
    {
        ArgumentNullException.ThrowIfNull(refusal);
        ArgumentNullException.ThrowIfNull(reading);

        // A short total gets no warning: older peers read its advice up to the sentence's end.
        return refusal is { Code: RefusalCode.PolicyRules, Reason.Total: null } && reading.Losses is [var loss, ..]
            ? refusal with
            {
                Detail = $"{refusal.Detail}; warning: {loss}; check the payee, and ask for approvals if it is meant",
            }
            : refusal;
    }
}
