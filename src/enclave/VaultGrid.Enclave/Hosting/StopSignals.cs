using System.Runtime.InteropServices;
using VaultGrid.Enclave.Native;

namespace VaultGrid.Enclave;

/// <summary>
/// SIGTERM and SIGINT inside the sandbox. Without a handler, the runtime catches such a signal and sends it again with kill(2), which the
/// sandbox refuses: the signal would be lost. The first process of a container ignores it too.
/// </summary>
internal static class StopSignals
{
    // As a shell reports a process that the signal has ended: 128 and its number.
    private const int Terminated = 143,
        Interrupted = 130;

    private static readonly TaskCompletionSource Asked = new(TaskCreationOptions.RunContinuationsAsynchronously);

    // A registration that is collected ends.
    private static readonly List<PosixSignalRegistration> Registrations = [];

    private static volatile bool _isAwaited;

    /// <summary>From now on a signal ends the process at once. Its files survive that as they survive a crash.</summary>
    /// <param name="isService">True for a program that runs until it is stopped, so that this is no failure.</param>
    public static void Listen(bool isService)
    {
        Registrations.Add(Register(PosixSignal.SIGTERM, isService ? ExitCodes.Done : Terminated));
        Registrations.Add(Register(PosixSignal.SIGINT, isService ? ExitCodes.Done : Interrupted));
    }

    /// <summary>From now on a signal only completes this task, and the caller stops in order.</summary>
    public static Task WaitAsync()
    {
        _isAwaited = true;
        return Asked.Task;
    }

    private static PosixSignalRegistration Register(PosixSignal signal, int exitCode) => PosixSignalRegistration.Create(signal, context =>
        {
            context.Cancel = true;
            if (!_isAwaited)
                Posix.Exit(exitCode);
            Asked.TrySetResult();
        });
}
