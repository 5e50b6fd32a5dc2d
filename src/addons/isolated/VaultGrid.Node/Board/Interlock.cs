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
            using var file = OpenJournal(FileAccess.Read);
            return JournalIn(file).Read() is (_, [var side]) ? (Side)side : Side.None;
        }
    }

    /// <summary>A part's right to run; null where it is not its turn.</summary>
    public IDisposable? TryEnter(Side side)
    {
        var power = TryLock("power");
        if (power is null || Position == side)
            return power;
        power.Dispose();
        return null;
    }

    /// <summary>False while a part runs.</summary>
    public bool TryMove(Side side)
    {
        using var power = TryLock("power");
        if (power is null)
            return false;
        using var file = OpenJournal(FileAccess.ReadWrite);
        var journal = JournalIn(file);
        journal.Write((journal.Read()?.Number ?? 0) + 1, [(byte)side]);
        return true;
    }

    /// <summary>The right to move the switch; null where another has it.</summary>
    public IDisposable? TryOperate()
    {
        // The runtime goes on without a word where it can't lock, so the lock is tried out.
        var right = TryLock("operator");
        using var again = right is null ? null : TryLock("operator");
        if (again is null)
            return right;
        right!.Dispose();
        throw new IOException($"locks don't hold in {directory}: use a local file system, and unset DOTNET_SYSTEM_IO_DISABLEFILELOCKING");
    }

    /// <summary>Does the operator's work on the store, while neither part can run.</summary>
    public Outcome<T> WhileStopped<T>(Func<Outcome<T>> work)
        where T : notnull
    {
        using var operating = TryOperate();
        using var turn = operating is not null && TryMove(Side.None) ? TryEnter(Side.None) : null;
        return turn is null
            ? new Refusal(RefusalCode.EnclaveBusy, "stop the switch first: the store is not opened while the outer part may run")
            : work();
    }

    private static Slot JournalIn(SafeFileHandle file) => new(file, 0, Slot.Overhead + 1);

    private SafeFileHandle OpenJournal(FileAccess access) =>
        File.OpenHandle(Path.Combine(directory, "switch"), FileMode.OpenOrCreate, access, FileShare.ReadWrite);

    private SafeFileHandle? TryLock(string name)
    {
        try
        {
            return File.OpenHandle(Path.Combine(directory, $"{name}.lock"), FileMode.OpenOrCreate, FileAccess.Read, FileShare.None);
        }
        catch (IOException held) when (held.HResult == WouldBlock)
        {
            return null;
        }
    }
}
