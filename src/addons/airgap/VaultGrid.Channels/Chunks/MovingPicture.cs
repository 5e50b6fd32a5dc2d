namespace VaultGrid.Channels;

/// <summary>Square frames in black and white as a GIF89a that loops.</summary>
internal static class MovingPicture
{
    // The format has no fewer than 2 bits for a pixel, and codes of at most 12.
    private const int PixelBits = 2,
        Clear = 1 << PixelBits,
        End = Clear + 1,
        Codes = 1 << 12;

    /// <param name="side">Width and height in pixels.</param>
    /// <param name="frames">How many frames.</param>
    /// <param name="each">How long each is shown.</param>
    /// <param name="isBlack">A pixel by frame, column and row.</param>
    public static byte[] Gif(int side, int frames, TimeSpan each, Func<int, int, int, bool> isBlack)
    {
        byte[] size = [.. Word(side), .. Word(side)];
        byte[] whiteAndBlack = [0x80, 0, 0, 0xFF, 0xFF, 0xFF, 0, 0, 0];
        byte[] loop = [0x21, 0xFF, 11, .. "NETSCAPE2.0"u8, 3, 1, 0, 0, 0];
        byte[] delay = [0x21, 0xF9, 4, 0, .. Word((int)each.TotalMilliseconds / 10), 0, 0];
        byte[] wholeImage = [0x2C, 0, 0, 0, 0, .. size, 0, PixelBits];
        List<byte> file = [.. "GIF89a"u8, .. size, .. whiteAndBlack, .. loop];
        foreach (var frame in Enumerable.Range(0, frames))
        {
            file.AddRange([.. delay, .. wholeImage]);
            foreach (var block in Lzw(side * side, at => isBlack(frame, at % side, at / side) ? 1 : 0).Chunk(byte.MaxValue))
                file.AddRange([(byte)block.Length, .. block]);
            file.Add(0);
        }

        return [.. file, (byte)';'];
    }

    private static byte[] Word(int value) => [(byte)(value & 0xFF), (byte)(value >> 8)];

    private static List<byte> Lzw(int count, Func<int, int> pixelAt)
    {
        var (bytes, longer) = (new List<byte>(), new int[2 * Codes]);
        var (pending, bits, last, run) = (0, 0, End, pixelAt(0));
        Put(Clear);
        for (var at = 1; at < count; at++)
        {
            var pixel = pixelAt(at);
            ref var known = ref longer[(2 * run) + pixel];
            if (known != 0)
            {
                run = known;
                continue;
            }

            Put(run);
            (known, run) = (++last, pixel);
            if (last < Codes - 1)
                continue;
            Put(Clear);
            Array.Clear(longer);
            last = End;
        }

        // A reader makes an entry for this code too, and widens the next one by it.
        Put(run);
        last++;
        Put(End);
        if (bits > 0)
            bytes.Add((byte)pending);
        return bytes;

        void Put(int code)
        {
            pending |= code << bits;
            for (bits += int.Log2(last) + 1; bits >= 8; bits -= 8, pending >>= 8)
                bytes.Add((byte)(pending & 0xFF));
        }
    }
}
