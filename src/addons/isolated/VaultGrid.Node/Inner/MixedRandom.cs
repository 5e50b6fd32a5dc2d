using System.Security.Cryptography;

namespace VaultGrid.Node;

/// <summary>
/// The system's randomness with the hardware's mixed in by HKDF: as good as the better of the two. The hardware is asked, and tested, at
/// the start of each cycle.
/// </summary>
internal sealed class MixedRandom : RandomNumberGenerator
{
    private const int SampleLength = 64,
        Window = 8;

    private readonly SecretBytes? _hardware;

    private MixedRandom(SecretBytes? hardware) =>
        (_hardware, Sample) = (hardware, hardware is null ? default : Hash256.Sha256(hardware.Span));

    /// <summary>The hash of what the hardware gave; zero without hardware.</summary>
    public Hash256 Sample { get; }

    private static Refusal Repeating =>
        new(RefusalCode.EnclaveFault, "the hardware's random generator repeats itself: nothing is made or signed until it is replaced");

    /// <summary>Draws from the device that is named, else from the adapter's token or TPM.</summary>
    public static Outcome<MixedRandom> Open(IVaultAdapter adapter, string? device, TimeSpan patience)
    {
        using var drawn = device is null ? adapter.Random(SampleLength) : Draw(device, patience);
        if (drawn is null)
            return device is null
                ? new MixedRandom(null)
                : new Refusal(RefusalCode.EnclaveFault, $"the random generator {device} is silent or can't be read");
        return IsPeriodic(drawn) ? Repeating : new MixedRandom(drawn.Clone());
    }

    public Refusal? Repeats(Hash256 lastSample) => _hardware is not null && Sample == lastSample ? Repeating : null;

    public override void GetBytes(byte[] data) => GetBytes(data.AsSpan());

    public override void GetBytes(Span<byte> data)
    {
        Fill(data);
        for (var at = 0; _hardware is not null && at < data.Length; at += HkdfSha256.MaximumLength)
        {
            using var system = SecretBytes.Random(SampleLength);
            using var mixed = HkdfSha256.Derive(
                _hardware,
                system.Span,
                "VaultGrid/v1/remote-random\0"u8,
                Math.Min(HkdfSha256.MaximumLength, data.Length - at)
            );
            mixed.Span.CopyTo(data[at..]);
        }
    }

    protected override void Dispose(bool disposing)
    {
        _hardware?.Dispose();
        base.Dispose(disposing);
    }

    // A sound generator ends in eight bytes that it gave before once in 2^58 samples.
    private static bool IsPeriodic(SecretBytes sample) =>
        Enumerable
            .Range(0, SampleLength - Window)
            .Any(at => CryptographicOperations.FixedTimeEquals(sample.Span.Slice(at, Window), sample.Span[^Window..]));

    // On a thread of its own: nothing interrupts the read of a device that has fallen silent.
    private static SecretBytes? Draw(string device, TimeSpan patience)
    {
        var reading = Task.Factory.StartNew(
            () =>
            {
                using var source = new FileStream(device, FileMode.Open, FileAccess.Read, FileShare.ReadWrite, bufferSize: 0);
                using var sample = new SecretBytes(SampleLength);
                source.ReadExactly(sample.Span);
                return sample.Clone();
            },
            CancellationToken.None,
            TaskCreationOptions.LongRunning,
            TaskScheduler.Default
        );
        return Task.WaitAny([reading], patience) == 0 && reading.IsCompletedSuccessfully ? reading.Result : null;
    }
}
