using System.Runtime.InteropServices;
using System.Security.Cryptography;

namespace VaultGrid.Simulation;

/// <summary>Takes the place of OpenSSL's generator, from which .NET draws too. No key of such a process is secret.</summary>
internal static unsafe partial class SeededOpenSsl
{
    // The loop seeds its own. An audit log's thread only signs, and begins at zero.
    [ThreadStatic]
    private static Dice? _dice;

    static SeededOpenSsl()
    {
        // .NET has to set the library up first.
        _ = RandomNumberGenerator.GetBytes(1);
        var method = (RandMethod*)NativeMemory.AllocZeroed((nuint)sizeof(RandMethod));
        method->Bytes = method->PseudoBytes = &Fill;
        method->Status = &IsSeeded;
        if (SetMethod(method) != 1)
            throw new InvalidOperationException("OpenSSL takes no other generator.");
    }

    public static void DrawFrom(Dice dice) => _dice = dice;

    [UnmanagedCallersOnly]
    private static int Fill(byte* bytes, int count)
    {
        (_dice ??= new Dice(0)).Fill(new Span<byte>(bytes, count));
        return 1;
    }

    [UnmanagedCallersOnly]
    private static int IsSeeded() => 1;

    // int RAND_set_rand_method(const RAND_METHOD *meth);
    [LibraryImport("libcrypto.so.3", EntryPoint = "RAND_set_rand_method")]
    private static partial int SetMethod(RandMethod* method);

    [StructLayout(LayoutKind.Sequential)]
    private struct RandMethod
    {
        public nint Seed;
        public delegate* unmanaged<byte*, int, int> Bytes;
        public nint Cleanup;
        public nint Add;
        public delegate* unmanaged<byte*, int, int> PseudoBytes;
        public delegate* unmanaged<int> Status;
    }
}
