using Microsoft.Win32.SafeHandles;

namespace VaultGrid.Node;

/// <summary>
/// The only way between the two parts: 256 KiB, a slot for each direction. A result has the number of the work that it answers.
/// </summary>
internal sealed class Mailbox(string path) : IDisposable
{
    public const int SlotSize = 128 * 1024;

    private readonly SafeFileHandle _file = File.OpenHandle(path, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite);

    public Slot Work => new(_file, 0, SlotSize);

    public Slot Result => new(_file, SlotSize, SlotSize);

    /// <summary>What the inner part last said, and of which cycle.</summary>
    public (ulong Number, CycleResult Result)? LastResult() =>
        Result.Read() is var (number, content) && Wired.Parse<CycleResult>(content).Is(out var result, out _) ? (number, result) : null;

    public void Dispose() => _file.Dispose();
}
