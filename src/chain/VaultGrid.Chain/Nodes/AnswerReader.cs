using System.Buffers;

namespace VaultGrid.Chain;

/// <summary>Takes what it needs from a result, from the result's first token to its last.</summary>
internal delegate T ResultReader<out T>(ref Utf8JsonReader json);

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

    private static readonly JsonElement WithoutResult = JsonElement.Parse("""{"result":null}""");

    private readonly SemaphoreSlim _large = new(1);

    // Weak, so that a node whose large answers have ended holds no memory.
    private readonly WeakReference<byte[]> _largeRoom = new([]);

    /// <summary>Null where the answer is no JSON object. A result that <paramref name="take"/> has read is left out of it.</summary>
    /// <exception cref="NodeException">It is too large, also once it is unpacked.</exception>
    public async Task<JsonElement?> ReadAsync(HttpContent content, ResultReader<object>? take, CancellationToken cancellationToken)
    {
        if (content.Headers.ContentLength > Longest)
            throw TooLarge();
        await using var stream = await content.ReadAsStreamAsync(cancellationToken);
        var (body, length) = (ArrayPool<byte>.Shared.Rent(FirstRoom), 0);
        try
        {
            while (!(content.Headers.ContentLength >= Large))
            {
                length += await FillAsync(stream, body.AsMemory(length), cancellationToken);
                if (length < body.Length)
                    return ObjectOf(body.AsSpan(0, length), take);
                if (length >= Large)
                    break;
                var (full, larger) = (body, ArrayPool<byte>.Shared.Rent(4 * length));
                full.CopyTo(body = larger, 0);
                ArrayPool<byte>.Shared.Return(full);
            }

            return await ReadLargeAsync(stream, body.AsMemory(0, length), take, cancellationToken);
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(body);
        }
    }

    public void Dispose() => _large.Dispose();

    private static ValueTask<int> FillAsync(Stream stream, Memory<byte> room, CancellationToken cancellationToken) =>
        stream.ReadAtLeastAsync(room, room.Length, throwOnEndOfStream: false, cancellationToken);

    private async Task<JsonElement?> ReadLargeAsync(
        Stream stream,
        ReadOnlyMemory<byte> start,
        ResultReader<object>? take,
        CancellationToken cancellationToken
    )
    {
        await _large.WaitAsync(cancellationToken);
        try
        {
            var (body, length) = (_largeRoom.TryGetTarget(out var kept) && kept.Length > 0 ? kept : new byte[2 * Large], start.Length);
            start.CopyTo(body);
            while ((length += await FillAsync(stream, body.AsMemory(length), cancellationToken)) == body.Length)
                Array.Resize(
                    ref body,
                    length > Longest ? throw TooLarge()
                        : 2 * length >= Longest ? Longest + 1
                        : 2 * length
                );
            _largeRoom.SetTarget(body);
            return ObjectOf(body.AsSpan(0, length), take);
        }
        finally
        {
            _large.Release();
        }
    }

    private static JsonElement? ObjectOf(ReadOnlySpan<byte> body, ResultReader<object>? take)
    {
        try
        {
            if (take is not null && TakeResult(body, take))
                return WithoutResult;
            return JsonElement.Parse(body, new JsonDocumentOptions { MaxDepth = Deepest }) is { ValueKind: JsonValueKind.Object } answer
                ? answer
                : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    // False where the answer has an error, or neither a list nor an object as its result.
    private static bool TakeResult(ReadOnlySpan<byte> body, ResultReader<object> take)
    {
        var isTaken = false;
        var reader = new Utf8JsonReader(body, new JsonReaderOptions { MaxDepth = Deepest });
        for (reader.Read(); reader.NextMember(out var name); reader.Skip())
        {
            if (name.SequenceEqual("error"u8))
                return false;
            if (name.SequenceEqual("result"u8) && reader.TokenType is JsonTokenType.StartArray or JsonTokenType.StartObject)
                isTaken = take(ref reader) is not null;
        }

        return isTaken;
    }

    private static NodeException TooLarge() =>
        new(RefusalCode.ChainRefused, $"its answer has more than {Longest} bytes") { IsTooLarge = true };
}
