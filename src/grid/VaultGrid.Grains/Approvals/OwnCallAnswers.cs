using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Approvals;

/// <summary>Puts warnings into the answers to own calls, for clients without a decoder. It is advice: only enclaves refuse.</summary>
internal sealed class OwnCallAnswers(IGrainFactory grains, PolicyView policies, TimeProvider time)
{
    /// <summary>What an own call asks to sign; null for anything else. Ask before signing, so that no signature waits for advice.</summary>
    public async ValueTask<SigningReading?> ReadAsync(SubmitRequest call, CancellationToken cancellationToken)
    {
        if (!RecentRequests.Read(call.Request.Span).Is(out var asked, out _) || asked.Request is not SignRequest sign || !sign.IsOwnCall())
            return null;
        var tokens = await TokensAsync(sign, cancellationToken);
        return RequestReadings.Of(sign, call.Document.Span, tokens) is [var reading] ? reading : null;
    }

    public Answer<RequestReport> Warn(Answer<RequestReport> answer, SigningReading reading)
    {
        if (answer.Refusal?.ToRefusal() is { } refusal)
            return refusal.Code == RefusalCode.PolicyRules
                ? answer with
                {
                    Refusal = Refused.Of(OwnCallWarnings.AddTo(refusal, reading)),
                }
                : answer;
        var warnings = reading.Losses.AddRange(LongExpiry.Of(reading, time.GetUtcNow()));
        return warnings.IsEmpty ? answer : answer.Value! with { Warnings = warnings };
    }

    private async Task<TokenBook> TokensAsync(SignRequest sign, CancellationToken cancellationToken)
    {
        try
        {
            var policy = await policies.InForceAsync(grains, sign.Key, sign.Clusters?.All ?? [sign.Cluster], cancellationToken);
            return policy?.Book ?? TokenBook.BuiltIn;
        }
        catch (Exception exception) when (exception.MayPass())
        {
            // Advice must stop no call, least of all one that is repeated for its signature.
            return TokenBook.BuiltIn;
        }
    }
}
