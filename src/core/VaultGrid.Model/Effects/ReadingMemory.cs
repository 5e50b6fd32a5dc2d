namespace VaultGrid.Model.Effects;

/// <summary>
/// Reads documents and remembers the last ones. Where several holders sign a Bitcoin transaction, each input's signature is asked for by
/// itself, and all of the transaction is read for every one.
/// </summary>
public sealed class ReadingMemory
{
    private const int Most = 4;

    private readonly Lock _gate = new();
    private readonly Queue<Remembered> _last = new(Most);

    /// <summary>What <see cref="SigningReader"/> makes of a document.</summary>
    /// <param name="asked">The document, by its hash.</param>
    /// <param name="path">The account's path.</param>
    /// <param name="document">Its bytes.</param>
    /// <param name="tokens">The tokens whose amounts are told in whole units.</param>
    /// <returns>
    /// The reading, or why there is none; <see cref="RefusalCode.InputMalformed"/> for another document than was asked for.
    /// </returns>
    public Outcome<SigningReading> Read(SigningSubject.Document asked, DerivationPath path, ReadOnlySpan<byte> document, TokenBook tokens)
    {
        ArgumentNullException.ThrowIfNull(asked);
        if (Hash256.Sha256(document) != asked.Hash)
            return new Refusal(RefusalCode.InputMalformed, $"the document is not the one that is named: its hash must be {asked.Hash}");
        lock (_gate)
        {
            if (
                _last.FirstOrDefault(entry => entry.Asked == asked && entry.Path.Equals(path) && ReferenceEquals(entry.Tokens, tokens)) is
                { } known
            )
                return known.Reading;
        }

        if (!SigningReader.Read(asked, path, document, tokens).Is(out var reading, out var refusal))
            return refusal;
        if (reading.Parts.Length == 1)
            return reading;
        lock (_gate)
        {
            if (_last.Count == Most)
                _ = _last.Dequeue();
            _last.Enqueue(new Remembered(asked, path, tokens, reading));
        }

        return reading;
    }

    private sealed record Remembered(SigningSubject.Document Asked, DerivationPath Path, TokenBook Tokens, SigningReading Reading);
}
