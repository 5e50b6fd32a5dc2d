using System.Security.Cryptography;
using VaultGrid.Model.Tee;

namespace VaultGrid.Enclave;

/// <summary>
/// The hardware of a TEE: it signs evidence over 64 bytes, and may have a root key. Safe for use from any thread. A request that fails is
/// never repeated, since SNP's driver may give up its channel to the processor until the next boot.
/// </summary>
internal abstract class TeeDevice
{
    /// <summary>How many bytes of the caller's choice are signed.</summary>
    protected const int DataLength = 64;

    // Data and evidence pass through two files, which all threads share.
    private readonly Lock _gate = new();

    /// <summary>The kind of evidence that it gives.</summary>
    public abstract TeeKind Kind { get; }

    /// <summary>Finds this machine's device.</summary>
    /// <exception cref="AdapterException">There is none, or it can't be used.</exception>
    public static TeeDevice Find(TeePlaces places) =>
        GramineDevice.IsAt(places.Attestation) ? GramineDevice.Open(places.Attestation) : TsmDevice.Open(places);

    /// <summary>Evidence over a hash and 32 zeros.</summary>
    /// <exception cref="AdapterException">The device failed, or answered something else.</exception>
    public HardwareEvidence Evidence(Hash256 hash)
    {
        var data = new byte[DataLength];
        hash.AsSpan().CopyTo(data);
        DeviceAnswer answer;
        lock (_gate)
            answer = Request(data);
        return new HardwareEvidence(OwnReport.Read(Kind, answer.Evidence, data), answer.Certificates);
    }

    /// <summary>Evidence over random bytes, which shows that the device works, and what it has measured.</summary>
    /// <exception cref="AdapterException">It doesn't work.</exception>
    public OwnReport Probe()
    {
        var report = Evidence(new Hash256(RandomNumberGenerator.GetBytes(Hash256.Length))).Report;
        if (report.Warning is { } warning)
            Notices.Say($"warning: {warning}");
        return report;
    }

    /// <summary>A secret that only this program gets, and only on this processor; null if the hardware has none.</summary>
    /// <param name="tcb">The level of SNP's firmware that it is for. Other hardware takes none.</param>
    /// <exception cref="AdapterException">The device failed.</exception>
    public virtual SecretBytes? RootKey(ulong tcb) => null;

    /// <summary>Asks the hardware once. One caller at a time.</summary>
    protected abstract DeviceAnswer Request(ReadOnlySpan<byte> data);

    /// <summary>The bytes that the hardware gave, not yet read.</summary>
    protected readonly record struct DeviceAnswer(byte[] Evidence, IReadOnlyList<ReadOnlyMemory<byte>> Certificates);
}
