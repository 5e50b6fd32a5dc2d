using VaultGrid.Model.Tee;

namespace VaultGrid.Enclave;

/// <summary>An SGX enclave, through the files that Gramine keeps inside it.</summary>
internal sealed class GramineDevice : TeeDevice
{
    private const string TypeFile = "attestation_type";
    private const int KeyLength = 16;

    private readonly string _folder;

    private GramineDevice(string folder) => _folder = folder;

    /// <inheritdoc/>
    public override TeeKind Kind => TeeKind.Sgx;

    /// <summary>True if a folder has the file that Gramine shows only on SGX.</summary>
    public static bool IsAt(string folder) => File.Exists(Path.Combine(folder, TypeFile));

    /// <summary>Opens the folder.</summary>
    /// <exception cref="AdapterException">The manifest asks for no quotes.</exception>
    public static GramineDevice Open(string folder) =>
        DeviceFile.ReadLine(Path.Combine(folder, TypeFile)) is not "dcap" and var type
            ? throw new AdapterException($"Gramine's attestation is '{type}': set sgx.remote_attestation = \"dcap\" in the manifest")
            : new GramineDevice(folder);

    /// <inheritdoc/>
    /// <remarks>The key of MRENCLAVE. With that of MRSIGNER, whoever signs the enclave could sign another that reads the store.</remarks>
    public override SecretBytes? RootKey(ulong tcb)
    {
        var path = Path.Combine(_folder, "keys", "_sgx_mrenclave");
        using var key = new SecretBytes(KeyLength);
        return DeviceFile.Fill(path, key.Span) == KeyLength
            ? key.Clone()
            : throw new AdapterException($"{path} has fewer than {KeyLength} bytes");
    }

    /// <inheritdoc/>
    protected override DeviceAnswer Request(ReadOnlySpan<byte> data)
    {
        DeviceFile.Write(Path.Combine(_folder, "user_report_data"), data);
        return new DeviceAnswer(DeviceFile.ReadBytes(Path.Combine(_folder, "quote"), TeeEvidence.Limit), []);
    }
}
