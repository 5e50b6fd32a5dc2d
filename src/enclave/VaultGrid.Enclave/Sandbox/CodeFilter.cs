using System.Runtime.InteropServices;
using static VaultGrid.Enclave.SeccompProgram;

namespace VaultGrid.Enclave;

/// <summary>
/// A filter on top of <see cref="SeccompProgram"/> for an enclave that was compiled ahead of time: memory that can be written never
/// becomes code.
/// </summary>
internal static class CodeFilter
{
    // Arguments of mmap and mprotect in struct seccomp_data, and their bits (asm-generic/mman-common.h).
    private const uint ProtectionAt = 32,
        FlagsAt = 40;
    private const uint Write = 0x2,
        Execute = 0x4;
    private const uint Shared = 0x1,
        Anonymous = 0x20;

    private static readonly Instruction Refuse = new(Return, 0, 0, Fail | NotPermitted);
    private static readonly Instruction Pass = new(Return, 0, 0, Allow);

    /// <summary>The program. It passes all that it doesn't refuse: the first filter judges that, and foreign architectures.</summary>
    /// <param name="architecture">What the process runs on.</param>
    /// <param name="loadsLibraries">True while files may still be mapped as code, privately and read-only, as the loader does.</param>
    public static Instruction[] For(Architecture architecture, bool loadsLibraries) =>
        [
            new(Load, 0, 0, NumberAt),
            .. Of("memfd_create", architecture, [Refuse]),
            .. Of("mprotect", architecture, IfExecutable([Refuse])),
            .. Of("mmap", architecture, IfExecutable(loadsLibraries ? OnlyLibraries() : [Refuse])),
            Pass,
        ];

    private static Instruction[] Of(string name, Architecture architecture, Instruction[] verdict)
    {
        var call = AllowedCalls.Always.Single(allowed => allowed.Name == name);
        return [new(JumpIfEqual, 0, (byte)verdict.Length, (uint)(architecture == Architecture.X64 ? call.X64 : call.Arm64)), .. verdict];
    }

    private static Instruction[] IfExecutable(Instruction[] verdict) =>
        [new(Load, 0, 0, ProtectionAt), new(JumpIfSet, 1, 0, Execute), Pass, .. verdict];

    private static Instruction[] OnlyLibraries() =>
        [new(JumpIfSet, 2, 0, Write), new(Load, 0, 0, FlagsAt), new(JumpIfSet, 0, 1, Shared | Anonymous), Refuse, Pass];
}
