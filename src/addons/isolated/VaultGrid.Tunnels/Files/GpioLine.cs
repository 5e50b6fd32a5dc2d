namespace VaultGrid.Tunnels;

/// <summary>A pin by its <c>value</c> file, as Linux has one for each exported GPIO line: a button, a lamp, a relay.</summary>
public readonly record struct GpioLine(string Path)
{
    public bool IsHigh
    {
        get
        {
            using var file = File.OpenHandle(Path, share: FileShare.ReadWrite);
            Span<byte> level = [0];
            _ = RandomAccess.Read(file, level, 0);
            return level[0] is (byte)'0' or (byte)'1' ? level[0] == '1' : throw new IOException($"the line {Path} says neither 0 nor 1");
        }
    }

    public void Set(bool isHigh)
    {
        using var file = File.OpenHandle(Path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
        RandomAccess.Write(file, isHigh ? "1"u8 : "0"u8, 0);
    }
}
