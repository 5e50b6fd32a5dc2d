using System.Collections.Immutable;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model;

/// <summary>Reads all that a request has signed.</summary>
public static class RequestReadings
{
    /// <summary>One reading, or one for each transaction of a batch. Empty for raw bytes, and for what can't be read.</summary>
    public static ImmutableArray<SigningReading> Of(SignRequest request, ReadOnlySpan<byte> document, TokenBook tokens)
    {
        ArgumentNullException.ThrowIfNull(request);
        if (
            request.Algorithm.IsRaw() || (request.Subject is SigningSubject.Document && request.CheckDocument(document).Refusal is not null)
        )
            return [];
        if (request.Subject is not SigningSubject.Batch subject)
            return SigningReader.Read(request.Subject, request.Path, document, tokens).Is(out var only, out _) ? [only] : [];
        if (!BatchDocument.NamedBy(subject, document).Is(out var batch, out _))
            return [];

        var readings = ImmutableArray.CreateBuilder<SigningReading>();
        foreach (var item in batch.Items)
        {
            if (
                !item.SubjectFor(subject.Algorithm)
                    .Then(one => SigningReader.Read(one, request.Path, [], tokens))
                    .Is(out var reading, out _)
            )
                return [];
            readings.Add(reading);
        }

        return readings.ToImmutable();
    }
}
