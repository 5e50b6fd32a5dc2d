using System.Runtime.InteropServices;
using System.Security.Cryptography;

namespace VaultGrid.Crypto;

/// <summary>
/// Room for what may hold a secret and may be too large for locked memory: pinned, so that the collector leaves no copy behind, and wiped.
/// </summary>
internal sealed class Scratch<T>(int length) : IDisposable
    where T : unmanaged
{
    private readonly T[] _items = GC.AllocateArray<T>(length, pinned: true);

    /// <summary>How much of it is in use.</summary>
    public int Length { get; set; } = length;

    public Span<T> Span => _items.AsSpan(0, Length);

    public static Scratch<T> Of(ReadOnlySpan<T> first, ReadOnlySpan<T> second = default)
    {
        var both = new Scratch<T>(first.Length + second.Length);
        first.CopyTo(both.Span);
        second.CopyTo(both.Span[first.Length..]);
        return both;
    }

    public void Dispose() => CryptographicOperations.ZeroMemory(MemoryMarshal.AsBytes(_items.AsSpan()));
}
