using System.Runtime.CompilerServices;
using VaultGrid.Crypto.Pkcs11;
using VaultGrid.Enclave.Native;
using VaultGrid.Model.Preflight;

namespace VaultGrid.Enclave;

/// <summary>
/// Checks from inside the sandbox what <c>run</c> would need. It doesn't open the sealed store, so it holds no vault key.
/// </summary>
internal static class Preflight
{
    private const ulong Mebibyte = 1 << 20;

    // The kernel's default since 5.16.
    private const ulong UsualLockedMemory = 8 * Mebibyte;

    /// <summary>Makes the checks and prints them; the exit code.</summary>
    /// <param name="options">The options of <c>run</c>.</param>
    /// <param name="exposed">Why the process could not confine itself; null if it did.</param>
    /// <param name="asJson">True to print JSON.</param>
    public static int Run(EnclaveOptions options, Refusal? exposed, bool asJson)
    {
        var report = new PreflightReport(exposed is null ? [.. Checks(options)] : [PreflightCheck.Failed("sandbox", exposed.Detail)]);
        Console.Out.WriteLine(asJson ? report.ToJson() : report.ToText());
        return report.ExitCode;
    }

    // It ends early where the remaining checks would only repeat a failure.
    private static IEnumerable<PreflightCheck> Checks(EnclaveOptions options)
    {
        yield return Sandbox(options);
        var memory = LockedMemory();
        yield return memory;
        if (memory.Status == PreflightStatus.Failed)
            yield break;
        if (Libraries.Check().Refusal is { } broken)
        {
            yield return PreflightCheck.Failed("libraries", broken.Detail);
            yield break;
        }

        yield return PreflightCheck.Ok("libraries", "all native libraries load and compute");
        if (options.LinkKeyFile is { } linkKey)
        {
            yield return LinkKeyCheck.Fault(linkKey, options.SealingKeyFile) is { } fault
                ? PreflightCheck.Failed("link-key", fault.Detail)
                : PreflightCheck.Ok("link-key", $"{linkKey} is private and well formed");
        }

        if (!StoreDirectory.Take(options.Store).Is(out var directory, out var refusal))
        {
            yield return PreflightCheck.Failed("store", refusal.Detail);
            yield break;
        }

        using (directory)
        {
            yield return PreflightCheck.Ok("store", $"{options.Store} is writable and not in use");
            yield return Adapter(options, directory);
            yield return Clock(directory.StorePath);
        }
    }

    private static PreflightCheck Sandbox(EnclaveOptions options)
    {
        var failed = SandboxCheck.Try(options).Where(rule => !rule.Holds).ToList();
        if (failed.Count == 0)
            return PreflightCheck.Ok(
                "sandbox",
                RuntimeFeature.IsDynamicCodeCompiled
                    ? "every rule of check-sandbox holds; this build runs on the JIT, which makes code in memory (docs/security/tees.md)"
                    : "every rule of check-sandbox holds"
            );

        // An enclave runs on a kernel without Landlock too.
        var status = failed.All(rule => rule.NeedsLandlock) ? PreflightStatus.Warning : PreflightStatus.Failed;
        return new("sandbox", status, $"these rules don't hold: {string.Join("; ", failed.Select(rule => rule.Text))}");
    }

    private static PreflightCheck LockedMemory()
    {
        const string Name = "locked-memory";
        try
        {
            using var secret = new SecretBytes(Aes256Gcm.KeyLength);
        }
        catch (LockedMemoryException refused)
        {
            return PreflightCheck.Failed(Name, refused.Message);
        }

        _ = Posix.GetLimit(Posix.ResourceLockedMemory, out var limit);
        if (limit.Soft < UsualLockedMemory)
            return PreflightCheck.Warning(Name, $"RLIMIT_MEMLOCK is {limit.Soft / 1024} KiB: raise it to 8 MiB or more");
        return PreflightCheck.Ok(Name, limit.Soft == ulong.MaxValue ? "no limit" : $"{limit.Soft / Mebibyte} MiB");
    }

    private static PreflightCheck Adapter(EnclaveOptions options, StoreDirectory directory)
    {
        const string Name = "adapter";
        try
        {
            if (!AdapterComposition.Open(options, directory).Is(out var adapter, out var refusal))
                return PreflightCheck.Failed(Name, refusal.Detail);
            using (adapter)
            {
                if (adapter is TeeAdapter tee)
                    return Tee(tee.Self, options.IsEphemeral);
            }
        }
        catch (Exception failed) when (failed is AdapterException or CryptokiException or TssException)
        {
            return PreflightCheck.Failed(Name, failed.Message);
        }

        return PreflightCheck.Ok(
            Name,
            options.Adapter == AdapterKind.Software ? "the sealing secret is private and well formed" : "the device answers"
        );
    }

    private static PreflightCheck Tee(OwnReport self, bool isEphemeral)
    {
        const string Name = "adapter";
        var found = $"{self.Kind.ToString().ToUpperInvariant()} measured {Hex.Encode(self.Measurement.Span)}; firmware: {self.Firmware}";
        if (self.IsDebug)
            return PreflightCheck.Warning(Name, $"the host can debug this machine, so no peer accepts its evidence. {found}");
        if (self.Warning is { } unknown)
            return PreflightCheck.Warning(Name, $"{unknown}. {found}");
        return isEphemeral
            ? PreflightCheck.Warning(Name, $"the store ends with the process: keep backups of all keys. {found}")
            : PreflightCheck.Ok(Name, found);
    }

    // Without a network, the store's last write is the only other clock.
    private static PreflightCheck Clock(string store)
    {
        var now = TimeProvider.System.GetUtcNow();
        var written = new DateTimeOffset(File.GetLastWriteTimeUtc(store));
        return written - now > SessionKeys.Skew
            ? PreflightCheck.Warning("clock", $"it is {now:u}, but the store was written at {written:u}: set the host's clock")
            : PreflightCheck.Ok("clock", $"it is {now:u}");
    }
}
