using VaultGrid.Crypto.Pkcs11;
using VaultGrid.Enclave.Native;
using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Enclave;

/// <summary>Puts an enclave together and runs it until it is told to stop.</summary>
internal static class EnclaveHost
{
    private static readonly TimeSpan Watch = TimeSpan.FromSeconds(1);

    /// <summary>Runs; the exit code.</summary>
    /// <param name="options">What it was told.</param>
    /// <param name="witness">Told of every nonce that is spent; null in service.</param>
    /// <param name="port">The TCP port, where the options name one.</param>
    public static async Task<int> RunAsync(EnclaveOptions options, INonceWitness? witness = null, IEntrance? port = null)
    {
        if (!Libraries.Check().Then(_ => Compose(options, witness)).Is(out var core, out var refusal))
            return Refuse(refusal);
        using (core)
        {
            var stop = StopSignals.WaitAsync();
            var limits = new ServerLimits { Connections = options.Connections };
            var entrance = port ?? new UnixEntrance(options.Socket, options.Users.Add(Posix.EffectiveUser()));
            if (!Hardening.CloseCode(options).Then(_ => EnclaveServer.Start(entrance, core, limits)).Is(out var server, out refusal))
                return Refuse(refusal);
            await using (server)
            {
                core.UseIdleTime();
                if (options.UnsafeClockOffset != TimeSpan.Zero)
                    Notices.Say($"warning: the clock is moved by {options.UnsafeClockOffset}: never with real keys");
                Console.Out.WriteLine("ready");
                return await StoppedAsync(stop, core, server, options);
            }
        }
    }

    /// <summary>Opens the store and builds the enclave over it.</summary>
    public static Outcome<EnclaveCore> Compose(EnclaveOptions options, INonceWitness? witness = null)
    {
        TimeProvider time = options.UnsafeClockOffset == TimeSpan.Zero ? TimeProvider.System : new OffsetTime(options.UnsafeClockOffset);
        if (!StoreDirectory.Take(options.Store).Is(out var directory, out var refusal))
            return refusal;
        if (!AdapterComposition.Open(options, directory).Is(out var adapter, out refusal))
            return Closed(refusal, directory);

        var guard = AdapterComposition.Guard(adapter, directory, options);
        try
        {
            if (
                !SealedVault
                    .Open(directory, adapter, StoreLayout.Fresh, guard, time, witnesses: options.Witnesses, audit: options.Audit)
                    .Is(out var vault, out refusal)
            )
                return Closed(refusal, adapter, directory);
            return new EnclaveCore(vault, adapter, time, witness, DeviceNaming.OnStandardError(options.RequiresNamedDevice));
        }
        catch (Exception failed) when (failed is AdapterException or CryptokiException or TssException)
        {
            return Closed(new Refusal(RefusalCode.StoreSealed, failed.Message), adapter, directory);
        }
    }

    private static async Task<int> StoppedAsync(Task stop, EnclaveCore core, EnclaveServer server, EnclaveOptions options)
    {
        using var stopping = new CancellationTokenSource();
        var reporting = Systemd.ReportAsync(
            timeout => options.Listen is null ? Probe.FailureAsync(options.Socket, timeout) : Probe.FailureAsync(core, timeout),
            stopping.Token
        );
        using var watch = new PeriodicTimer(Watch);
        while (!stop.IsCompleted && !core.IsBroken)
        {
            await Task.WhenAny(stop, watch.WaitForNextTickAsync().AsTask());
            await server.KeepSocketAsync();
        }

        await stopping.CancelAsync();
        await reporting;
        if (!core.IsBroken)
        {
            await server.DrainAsync(options.Drain);
            core.Stop();
        }

        return core.IsBroken ? ExitCodes.Fault : ExitCodes.Done;
    }

    private static Refusal Closed(Refusal refusal, params ReadOnlySpan<IDisposable> opened)
    {
        foreach (var each in opened)
            each.Dispose();
        return refusal;
    }

    private static int Refuse(Refusal refusal)
    {
        Notices.Say($"error: {refusal}");
        return ExitCodes.Refused;
    }
}
