using System.Globalization;
using System.Text;
using VaultGrid.Model.Tee;

namespace VaultGrid.Enclave;

/// <summary>A guest of SEV-SNP or TDX, through Linux's configfs-tsm (Documentation/ABI/testing/configfs-tsm, since 6.7).</summary>
internal sealed class TsmDevice : TeeDevice
{
    private readonly TeePlaces _places;
    private readonly uint _vmpl;

    private TsmDevice(TeePlaces places)
    {
        _places = places;
        Kind = DeviceFile.ReadLine(PathOf("provider")) switch
        {
            "sev_guest" => TeeKind.Snp,
            "tdx_guest" => TeeKind.Tdx,
            var other => throw new AdapterException($"the provider of {places.Report} is '{other}'; sev_guest and tdx_guest are known"),
        };
        if (Kind != TeeKind.Snp)
            return;

        // The kernel asks at level 0 unless told otherwise, which a guest under a paravisor may not.
        _vmpl = (uint)Number("privlevel_floor");
        DeviceFile.Write(PathOf("privlevel"), Encoding.ASCII.GetBytes(_vmpl.ToString(CultureInfo.InvariantCulture)));
    }

    /// <inheritdoc/>
    public override TeeKind Kind { get; }

    /// <summary>Makes the enclave's directory, if the machine has a TEE and this user may. The sandbox needs it to be there.</summary>
    public static void Prepare(string report)
    {
        try
        {
            if (Directory.Exists(Path.GetDirectoryName(report)))
                Directory.CreateDirectory(report);
        }
        catch (Exception failed) when (failed is IOException or UnauthorizedAccessException)
        {
            // Open says what to do.
        }
    }

    /// <summary>Opens the enclave's directory.</summary>
    /// <exception cref="AdapterException">There is none, or it can't be used.</exception>
    public static TsmDevice Open(TeePlaces places)
    {
        Prepare(places.Report);
        return Directory.Exists(places.Report)
            ? new TsmDevice(places)
            : throw new AdapterException(
                $"no TEE was found: {places.Report} is not there. In a guest of SNP or TDX (Linux 6.7), load the driver sev-guest or "
                    + "tdx-guest, mount configfs, and make that directory as root"
            );
    }

    /// <inheritdoc/>
    public override SecretBytes? RootKey(ulong tcb) => Kind == TeeKind.Snp ? SevGuest.DeriveKey(_places.RequestKey, _vmpl, tcb) : null;

    /// <inheritdoc/>
    protected override DeviceAnswer Request(ReadOnlySpan<byte> data)
    {
        var before = Number("generation");
        DeviceFile.Write(PathOf("inblob"), data);
        var evidence = DeviceFile.ReadBytes(PathOf("outblob"), TeeEvidence.Limit);
        var table = Kind == TeeKind.Snp ? DeviceFile.ReadBytes(PathOf("auxblob"), TeeEvidence.Limit) : [];

        // Each write of any file counts, so one more than ours may have changed the level or the certificates.
        return Number("generation") == before + 1
            ? new DeviceAnswer(evidence, SnpCertificateTable.Certificates(table))
            : throw new AdapterException($"{_places.Report} didn't count exactly this enclave's write: another process may use it too");
    }

    private ulong Number(string name) =>
        ulong.TryParse(DeviceFile.ReadLine(PathOf(name)), NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : throw new AdapterException($"{PathOf(name)} holds no number");

    private string PathOf(string name) => Path.Combine(_places.Report, name);
}
