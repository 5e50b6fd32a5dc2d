namespace VaultGrid.Pkcs11;

/// <summary>The ways in which PKCS#11 hands values to its caller.</summary>
internal static unsafe class Output
{
    /// <summary>CK_UNAVAILABLE_INFORMATION</summary>
    public const ulong Unavailable = ulong.MaxValue;

    /// <summary>Copies items into the caller's buffer, and tells their number. Without a buffer it only tells the number.</summary>
    public static ReturnValue Copy<T>(ReadOnlySpan<T> items, T* buffer, ulong* count)
        where T : unmanaged
    {
        if (count is null)
            return ReturnValue.ArgumentsBad;

        var fits = buffer is null || *count >= (ulong)items.Length;
        *count = (ulong)items.Length;
        if (!fits)
            return ReturnValue.BufferTooSmall;
        if (buffer is not null)
            items.CopyTo(new Span<T>(buffer, items.Length));
        return ReturnValue.Ok;
    }

    /// <summary>Fills a field of fixed length with text and blanks.</summary>
    public static void Pad(ReadOnlySpan<byte> text, byte* field, int length)
    {
        var target = new Span<byte>(field, length);
        target.Fill((byte)' ');
        text.CopyTo(target);
    }
}
