namespace VaultGrid.Grains;

/// <summary>
/// Requests that this process has just read. They travel as bytes, and the check of rights, the door and the desk each need to know what
/// one says. Any thread may call.
/// </summary>
public static class RecentRequests
{
    private const int Longest = 4096;

    private static readonly RequestDocument?[] Places = new RequestDocument?[1024];

    /// <inheritdoc cref="RequestDocument.ParseAsked"/>
    public static Outcome<RequestDocument> Read(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length > Longest)
            return RequestDocument.ParseAsked(bytes);
        var hash = default(HashCode);
        hash.AddBytes(bytes);
        ref var place = ref Places[(uint)hash.ToHashCode() % Places.Length];
        if (place is { } known && PublicBytes.Equal(known.Utf8.Span, bytes))
            return known;
        return RequestDocument.ParseAsked(bytes).Is(out var document, out var refusal) ? place = document : refusal;
    }
}
