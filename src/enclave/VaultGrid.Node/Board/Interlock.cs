using Microsoft.Win32.SafeHandles;

namespace VaultGrid.Node;

/// <summary>The exclusion on one machine: the switch's journal, and one lock that a part holds for as long as it runs.</summary>
/// <remarks>The journal is written only under that lock, and the kernel frees the lock only when its holder lets go or is gone.</remarks>
internal sealed class Interlock(string directory)
{
    private const int WouldBlock = 11;

    /// <summary>A journal that a power cut tore says <see cref="Side.None"/>.</summary>
    public Side Position
    {
        get
        {
            using var file = OpenJournal();
            return JournalIn(file).Read() is (_, [var side]) ? (Side)side : Side.None;
        }
    }

    /// <summary>A part's right to run; null where it is not its turn.</summary>
    public IDisposable? TryEnter(Side side)
    {
        var power = TryLock("power");
        if (power is null || Position == side) return power;
        power.Dispose();
        return null;
    }

    /// <summary>False while a part runs.</summary>
    public bool TryMove(Side side)
    {
        using var power = TryLock("power");
        if (power is null) return false;
        using var file = OpenJournal();
        var journal = JournalIn(file);
        journal.Write((journal.Read()?.Number ?? 0) + 1, [(byte)side]);
        return true;
    }

    /// <summary>The right to move the switch; null where another has it.</summary>
    public IDisposable? TryOperate() => TryLock("operator");

    private static Slot JournalIn(SafeFileHandle file) => new(file, 0, Slot.Overhead + 1);

    private SafeFileHandle OpenJournal() => File.OpenHandle(Path.Combine(directory, "switch"), FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.ReadWrite);

    private SafeFileHandle? TryLock(string name)
    {
        try
        {
            return File.OpenHandle(Path.Combine(directory, $"{name}.lock"), FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException held) when (held.HResult == WouldBlock)
        {
            return null;
        }
    }
}
