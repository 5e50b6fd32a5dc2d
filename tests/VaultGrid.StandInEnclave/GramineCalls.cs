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
    private const string Imitated = "VAULTGRID_STAND_IN_FILTERED";

    // What the sandbox allows, and Gramine's table of handlers lacks.
    private const string Lacking =
        "prctl seccomp clone3 flock mremap getrusage getresuid getresgid capget get_mempolicy sync_file_range utimensat renameat2 "
        + "memfd_create membarrier copy_file_range preadv pwritev statx rseq faccessat2";

    private static readonly Instruction Allow = new(Return, 0, 0, 0x7fff_0000);
    private static readonly Instruction NoSuchCall = new(Return, 0, 0, 0x0005_0000 | 38);

    /// <summary>Starts the program again behind the filter: the runtime chooses among these calls when it starts.</summary>
    public static void Imitate()
    {
        if (Environment.GetEnvironmentVariable(Imitated) is not null)
            return;
        var arguments = File.ReadAllText("/proc/self/cmdline").Split('\0')[..^1];
        var environment = File.ReadAllText("/proc/self/environ").Split('\0')[..^1].Append($"{Imitated}=1");
        nint[] argv = Pointers(arguments),
            envp = Pointers(environment);
        Filter();
        _ = Posix.Execute("/proc/self/exe", argv, envp);
        throw new IOException($"the stand-in could not start again: {Marshal.GetLastPInvokeErrorMessage()}");
    }

    private static nint[] Pointers(IEnumerable<string> texts) => [.. texts.Select(Marshal.StringToCoTaskMemUTF8), 0];

    private static uint NumberOf(string name)
    {
        var call = AllowedCalls.Always.Append(AllowedCalls.Narrow).Append(AllowedCalls.CloneThree).Single(one => one.Name == name);
        return (uint)(RuntimeInformation.ProcessArchitecture == Architecture.X64 ? call.X64 : call.Arm64);
    }

    private static unsafe void Filter()
    {
        Instruction[] program =
        [
            new(Load, 0, 0, 0),
            .. Unknown([.. Lacking.Split(' ').Select(NumberOf), Landlock]),
            new(JumpIfEqual, 1, 0, NumberOf("madvise")),
            Allow,
            new(Load, 0, 0, ThirdArgumentAt),
            .. Unknown(DontDump, WipeOnFork),
            Allow,
        ];
        _ = Posix.ProcessControl(Posix.SetNoNewPrivileges, 1, 0, 0, 0);
        fixed (Instruction* first = program)
        {
            // struct sock_fprog, for this thread, which is the one that execve keeps.
            var filter = stackalloc nint[] { program.Length, (nint)first };
            if (Posix.SystemCall((nint)NumberOf("seccomp"), 1, 0, (nint)filter, 0) != 0)
                throw new IOException($"the kernel took no filter: {Marshal.GetLastPInvokeErrorMessage()}");
        }
    }

    private static IEnumerable<Instruction> Unknown(params uint[] values) =>
        values.SelectMany(value => new[] { new(JumpIfEqual, 0, 1, value), NoSuchCall });
}
