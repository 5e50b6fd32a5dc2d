using System.Runtime.InteropServices;
using VaultGrid.Enclave.Native;
using static VaultGrid.Enclave.SeccompProgram;

namespace VaultGrid.StandInEnclave;

/// <summary>Makes Linux say "no such call" to what an enclave uses and Gramine 1.9 lacks.</summary>
internal static class GramineCalls
{
    private const ushort Load = 0x20;
    private const ushort JumpIfEqual = 0x15;
    private const ushort Return = 0x06;
    private const uint ThirdArgumentAt = 32;
    private const uint DontDump = 16;
    private const uint WipeOnFork = 18;
    private const uint Landlock = 444;

    private static readonly Instruction Allow = new(Return, 0, 0, 0x7fff_0000);
    private static readonly Instruction NoSuchCall = new(Return, 0, 0, 0x0005_0000 | 38);

    /// <summary>Does nothing in a process that has inherited it.</summary>
    public static unsafe void Imitate()
    {
        var isX64 = RuntimeInformation.ProcessArchitecture == Architecture.X64;
        var (prctl, seccomp, flock, madvise) = isX64 ? (157u, 317u, 73u, 28u) : (167u, 277u, 32u, 233u);
        Instruction[] program =
        [
            new(Load, 0, 0, 0),
            .. Unknown(prctl, seccomp, flock, Landlock),
            new(JumpIfEqual, 1, 0, madvise),
            Allow,
            new(Load, 0, 0, ThirdArgumentAt),
            .. Unknown(DontDump, WipeOnFork),
            Allow,
        ];
        if (Posix.ProcessControl(Posix.SetNoNewPrivileges, 1, 0, 0, 0) != 0)
            return;
        fixed (Instruction* first = program)
        {
            // struct sock_fprog, for all threads.
            var filter = stackalloc nint[] { program.Length, (nint)first };
            if (Posix.SystemCall((nint)seccomp, 1, 1, (nint)filter, 0) != 0)
                throw new IOException($"the kernel took no filter: {Marshal.GetLastPInvokeErrorMessage()}");
        }
    }

    private static IEnumerable<Instruction> Unknown(params uint[] values) =>
        values.SelectMany(value => new[] { new(JumpIfEqual, 0, 1, value), NoSuchCall });
}
