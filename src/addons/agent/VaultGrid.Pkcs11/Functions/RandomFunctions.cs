using System.Runtime.InteropServices;

namespace VaultGrid.Pkcs11;

/// <summary>Random numbers are the kernel's: they cross no network, and a child never repeats its parent's.</summary>
internal static unsafe class RandomFunctions
{
    [UnmanagedCallersOnly]
    public static ReturnValue SeedRandom(ulong session, byte* seed, ulong length)
    {
        using var gate = Gate.Enter();
        return Sessions.Find(session) is null ? Sessions.Missing : ReturnValue.RandomSeedNotSupported;
    }

    [UnmanagedCallersOnly]
    public static ReturnValue GenerateRandom(ulong session, byte* output, ulong length)
    {
        using (Gate.Enter())
        {
            if (Sessions.Find(session) is null)
                return Sessions.Missing;
        }

        if (output is null && length > 0)
            return ReturnValue.ArgumentsBad;
        for (ulong filled = 0; filled < length; )
        {
            var count = Libc.GetRandom(output + filled, length - filled, 0);
            if (count > 0)
                filled += (ulong)count;
            else if (!Libc.WasInterrupted)
                return ReturnValue.FunctionFailed;
        }

        return ReturnValue.Ok;
    }
}
