namespace VaultGrid.Chain;

/// <summary>
/// Reads one node's answers, the large ones in turn. The others wait in the node's sockets, so memory doesn't grow with how many calls are
/// under way.
/// </summary>
internal sealed class AnswerReader : IDisposable
{
    private const int Longest = 32 * 1024 * 1024,
        Large = 1024 * 1024,
        FirstRoom = 4096;

    // A trace has two levels for each of up to 1,024 nested calls, and anybody can send such a transaction.
    private const int Deepest = (2 * 1024) + 64;

    private readonly SemaphoreSlim _large = new(1);

    /// <summary>Null where the answer is no JSON object.</summary>
    /// <exception cref="NodeException">It is too large, also once it is unpacked.</exception>
    public async Task<JsonElement?> ReadAsync(HttpContent content, CancellationToken cancellationToken)
    {
        if (content.Headers.ContentLength > Longest)
            throw TooLarge();
        await using var stream = await content.ReadAsStreamAsync(cancellationToken);
        var (body, length) = await FillAsync(stream, new byte[FirstRoom], 0, Large, cancellationToken);
        if (length < Large)
            return ObjectOf(body.AsSpan(0, length));

        await _large.WaitAsync(cancellationToken);
        try
        {
            (body, length) = await FillAsync(stream, body, length, Longest + 1, cancellationToken);
            return length <= Longest ? ObjectOf(body.AsSpan(0, length)) : throw TooLarge();
        }
        finally
        {
            _large.Release();
        }
    }

    public void Dispose() => _large.Dispose();

    // Reads to the end, or until there are so many bytes.
    private static async Task<(byte[] Body, int Length)> FillAsync(
        Stream stream,
        byte[] body,
        int length,
        int most,
        CancellationToken cancellationToken
    )
    {
        while (length < most)
        {
            if (length == body.Length)
                Array.Resize(ref body, length * 2 >= Longest ? Longest + 1 : length * 2);
            var read = await stream.ReadAsync(body.AsMemory(length), cancellationToken);
            if (read == 0)
                break;
            length += read;
        }

        return (body, length);
    }

    private static JsonElement? ObjectOf(ReadOnlySpan<byte> body)
    {
        try
        {
            return JsonElement.Parse(body, new JsonDocumentOptions { MaxDepth = Deepest }) is { ValueKind: JsonValueKind.Object } answer
                ? answer
                : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static NodeException TooLarge() =>
        new(RefusalCode.ChainRefused, $"its answer has more than {Longest} bytes") { IsTooLarge = true };
}
