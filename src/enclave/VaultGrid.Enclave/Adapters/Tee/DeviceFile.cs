using System.Text;

namespace VaultGrid.Enclave;

/// <summary>
/// The files of a driver. Their stated length means nothing, and they are never created, cut short or buffered. Every failure is an
/// <see cref="AdapterException"/>.
/// </summary>
internal static class DeviceFile
{
    private const int LineLimit = 64;

    /// <summary>All that a file gives.</summary>
    public static byte[] ReadBytes(string path, int limit)
    {
        var room = new byte[limit];
        return room[..Fill(path, room)];
    }

    /// <summary>A word or a number, without its line's end.</summary>
    public static string ReadLine(string path) => Encoding.ASCII.GetString(ReadBytes(path, LineLimit)).TrimEnd('\n', '\0');

    /// <summary>Reads a whole file into the caller's memory; how many bytes it had.</summary>
    public static int Fill(string path, Span<byte> room)
    {
        int length;
        bool hasMore;
        try
        {
            using var file = Open(path, FileAccess.Read);
            length = file.ReadAtLeast(room, room.Length, throwOnEndOfStream: false);
            hasMore = length == room.Length && file.ReadByte() >= 0;
        }
        catch (Exception failed) when (failed is IOException or UnauthorizedAccessException)
        {
            throw new AdapterException($"{path} can't be read: {failed.Message}");
        }

        return hasMore ? throw new AdapterException($"{path} has more than {room.Length} bytes") : length;
    }

    /// <summary>Writes a file in one piece.</summary>
    public static void Write(string path, ReadOnlySpan<byte> content)
    {
        try
        {
            using var file = Open(path, FileAccess.Write);
            file.Write(content);
        }
        catch (Exception failed) when (failed is IOException or UnauthorizedAccessException)
        {
            throw new AdapterException($"{path} can't be written: {failed.Message}");
        }
    }

    private static FileStream Open(string path, FileAccess access) => new(path, FileMode.Open, access, FileShare.ReadWrite, bufferSize: 0);
}
