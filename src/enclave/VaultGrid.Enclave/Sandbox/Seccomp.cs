using System.ComponentModel;
using System.Runtime.InteropServices;
using VaultGrid.Enclave.Native;

namespace VaultGrid.Enclave;

/// <summary>Puts filters onto every thread of this process, for good.</summary>
internal static class Seccomp
{
    private const nint SetFilter = 1;
    private const nint AllThreads = 1;

    private static Architecture Machine => RuntimeInformation.ProcessArchitecture;

    /// <summary>Installs <see cref="SeccompProgram"/>. New privileges must have been given up before.</summary>
    public static Outcome<Done> LimitCalls(bool isNetworked) =>
        SeccompProgram.For(Machine, isNetworked) is { } program
            ? Install(program)
            : new Refusal(RefusalCode.EnclaveFault, $"this program has no system-call filter for {Machine}");

    /// <summary>Installs <see cref="CodeFilter"/>, after <see cref="LimitCalls"/>.</summary>
    public static Outcome<Done> LimitCode(bool loadsLibraries) => Install(CodeFilter.For(Machine, loadsLibraries));

    private static unsafe Outcome<Done> Install(SeccompProgram.Instruction[] program)
    {
        fixed (SeccompProgram.Instruction* first = program)
        {
            // struct sock_fprog { unsigned short len; struct sock_filter *filter; }
            var filter = new Filter((ushort)program.Length, (nint)first);
            var number = Machine == Architecture.X64 ? AllowedCalls.Narrow.X64 : AllowedCalls.Narrow.Arm64;
            return Posix.SystemCall(number, SetFilter, AllThreads, (nint)(&filter), 0) == 0
                ? default(Done)
                : new Refusal(
                    RefusalCode.EnclaveFault,
                    $"the kernel did not take the system-call filter: {new Win32Exception(Marshal.GetLastPInvokeError()).Message}"
                );
        }
    }

    [StructLayout(LayoutKind.Sequential)]
    private readonly struct Filter(ushort length, nint instructions)
    {
        public readonly ushort Length = length;
        public readonly nint Instructions = instructions;
    }
}
