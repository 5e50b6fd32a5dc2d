using System.Security.Cryptography;
using System.Threading.RateLimiting;
using Microsoft.AspNetCore.Http;

namespace VaultGrid.Agent;

/// <summary>
/// Bounds the bodies that one port holds. Parsed, a body takes many times its size, so long ones wait their turn unread. Short ones never
/// wait: the port's connections bound them.
/// </summary>
internal sealed class BodyRoom(int bodyLimit) : IDisposable
{
    /// <summary>The longest body that takes no room, and the most that is read of one before it has room.</summary>
    public const int Short = 16 * 1024;

    private const int Room = 4 * 1024 * 1024;

    private readonly ConcurrencyLimiter _bytes = new(new() { PermitLimit = Math.Max(Room, bodyLimit), QueueLimit = int.MaxValue });

    /// <summary>Reads a request's body. It keeps its room until it is disposed of, which wipes it.</summary>
    public async Task<Body> ReadAsync(HttpContext http)
    {
        var (stream, length) = (http.Request.Body, (int?)http.Request.ContentLength);
        using var start = new Body(new byte[Math.Min(length ?? Short, Short) + 1], null);
        var read = await stream.ReadAtLeastAsync(start.Bytes, start.Bytes.Length, throwOnEndOfStream: false, http.RequestAborted);
        if (read <= Short)
            return new Body(start.Bytes[..read], null);

        // One byte more, so that the server refuses a body without a length that is too long.
        var lease = await _bytes.AcquireAsync(length ?? bodyLimit, http.RequestAborted);
        try
        {
            using var whole = new Body(new byte[(length ?? bodyLimit) + 1], null);
            start.Bytes.CopyTo(whole.Bytes, 0);
            var rest = whole.Bytes.AsMemory(read);
            read += await stream.ReadAtLeastAsync(rest, rest.Length, throwOnEndOfStream: false, http.RequestAborted);
            return new Body(whole.Bytes[..read], lease);
        }
        catch
        {
            lease.Dispose();
            throw;
        }
    }

    public void Dispose() => _bytes.Dispose();

    internal sealed class Body(byte[] bytes, IDisposable? room) : IDisposable
    {
        public byte[] Bytes => bytes;

        public void Dispose()
        {
            CryptographicOperations.ZeroMemory(bytes);
            room?.Dispose();
        }
    }
}
