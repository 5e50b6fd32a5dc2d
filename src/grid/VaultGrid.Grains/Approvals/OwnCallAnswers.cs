using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Approvals;

/// <summary>Puts warnings into the answers to own calls, for clients without a decoder. It is advice: only enclaves refuse.</summary>
internal sealed class OwnCallAnswers(IGrainFactory grains, PolicyView policies, TimeProvider time)
{
    public static bool IsOwnCall(SignRequest request) => request.Policy == default;

    public async Task<Answer<RequestReport>> WarnAsync(
        SubmitRequest call,
        Answer<RequestReport> answer,
        CancellationToken cancellationToken
    )
    {
        var refusal = answer.Refusal?.ToRefusal();
        if (refusal is { Code: not RefusalCode.PolicyRules })
            return answer;
        if (!RecentRequests.Read(call.Request.Span).Is(out var asked, out _) || asked.Request is not SignRequest sign || !IsOwnCall(sign))
            return answer;

        var tokens = await TokensAsync(sign, cancellationToken);
        if (RequestReadings.Of(sign, call.Document.Span, tokens) is not [var reading])
            return answer;
        if (refusal is not null)
            return answer with { Refusal = Refused.Of(OwnCallWarnings.AddTo(refusal, reading)) };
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
            // A signature that is made and counted must not get lost over advice.
            return TokenBook.BuiltIn;
        }
    }
}
