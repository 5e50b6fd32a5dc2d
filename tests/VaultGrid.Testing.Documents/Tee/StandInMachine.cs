using System.Security.Cryptography;
using VaultGrid.Model.Tee;

namespace VaultGrid.Testing.Tee;

/// <summary>
/// A folder that answers as a machine with a TEE does, under test roots: <c>report</c> as Linux's configfs-tsm for SNP and TDX,
/// <c>attestation</c> as Gramine's <c>/dev/attestation</c> for SGX. It is written from their documents, not from a real machine.
/// </summary>
public sealed class StandInMachine : IDisposable
{
    private static readonly Guid[] ChainIds = [new("63da758d-e664-4564-adc5-f4b93be8accd"), new("4ab7b379-bbac-4fe4-a02f-05aef327c782")];

    // The test keys are shared, and .NET doesn't promise that a key signs from two threads.
    private static readonly Lock Signing = new();

    private readonly AnsweringFile _evidence;
    private byte[] _secret = RandomNumberGenerator.GetBytes(32);
    private int _generation;

    public StandInMachine(string folder, TeeKind kind = TeeKind.Snp)
    {
        (Folder, Kind) = (folder, kind);
        Measurement = [.. Enumerable.Repeat((byte)0x4D, kind == TeeKind.Sgx ? 32 : 48)];
        Chip = RandomNumberGenerator.GetBytes(kind == TeeKind.Snp ? 64 : 16);
        Microcode = (byte)(kind == TeeKind.Snp ? 8 : 5);
        _evidence = kind == TeeKind.Sgx ? AsGramine() : AsTsm();
    }

    public static TeeRoots Roots { get; } =
        new([MadeSnp.Ark.Key.ExportSubjectPublicKeyInfo()], MadeQuote.IntelRoot.Key.ExportSubjectPublicKeyInfo());

    /// <summary>The product's enclave for tests' grids: it rests on the machine <see cref="Beside"/> its store, if there is one.</summary>
    public static string EnclaveProgram =>
        Path.GetFullPath(
            $"../../VaultGrid.StandInEnclave/{new DirectoryInfo(AppContext.BaseDirectory).Name}/vaultgrid-stand-in-enclave",
            AppContext.BaseDirectory
        );

    public string Folder { get; }

    public TeeKind Kind { get; }

    /// <summary>The time around which its certificates are valid.</summary>
    public DateTimeOffset Now { get; set; } = TimeProvider.System.GetUtcNow();

    public byte[] Measurement { get; set; }

    /// <summary>SNP's chip id, or Intel's PPID.</summary>
    public byte[] Chip { get; set; }

    public bool IsDebug { get; set; }

    /// <summary>The last part of SNP's TCB; at Intel all components, of which 5 is up to date.</summary>
    public byte Microcode { get; set; }

    /// <summary>False for an SNP host that leaves <c>auxblob</c> empty.</summary>
    public bool GivesCertificates { get; set; } = true;

    /// <summary>Chooses what the device returns, from the data and the honest evidence. The other files are written by then.</summary>
    public Func<byte[], byte[], byte[]> Answer { get; set; } = (_, evidence) => evidence;

    /// <summary>How often evidence was asked for.</summary>
    public int Requests => Volatile.Read(ref _generation);

    public static StandInMachine Beside(string store, TeeKind kind = TeeKind.Snp) => new(FolderBeside(store), kind);

    public static string FolderBeside(string store) => Path.GetFullPath(Path.Combine(store, "..", "machine"));

    /// <summary>Installs newer microcode.</summary>
    /// <param name="keepsKeys">True if SNP still derives the keys of older levels. SGX never does.</param>
    public void UpdateFirmware(bool keepsKeys = false)
    {
        Microcode++;
        if (!keepsKeys)
            _secret = RandomNumberGenerator.GetBytes(32);
    }

    /// <summary>Honest evidence over 64 bytes.</summary>
    public byte[] Evidence(byte[] data)
    {
        lock (Signing)
            return Kind == TeeKind.Snp ? Report(data).Signed() : Quote(data).Signed();
    }

    /// <summary>The files that a verifier needs beside its evidence.</summary>
    public IReadOnlyList<byte[]> Collateral()
    {
        lock (Signing)
            return Kind == TeeKind.Snp ? Report([]).Chain() : [.. Quote([]).Collateral()];
    }

    public void Dispose() => _evidence.Dispose();

    private AnsweringFile AsTsm()
    {
        Directory.CreateDirectory(PathOf("report"));
        File.WriteAllText(PathOf("report/provider"), Kind == TeeKind.Snp ? "sev_guest\n" : "tdx_guest\n");
        File.WriteAllText(PathOf("report/generation"), "0\n");
        File.WriteAllText(PathOf("report/inblob"), "");
        if (Kind == TeeKind.Snp)
        {
            File.WriteAllText(PathOf("report/privlevel_floor"), "0\n");
            File.WriteAllText(PathOf("report/privlevel"), "");
        }

        return new(PathOf("report/outblob"), () =>
        {
            File.WriteAllText(PathOf("report/generation"), $"{Interlocked.Increment(ref _generation)}\n");
            var data = File.ReadAllBytes(PathOf("report/inblob"));
            var evidence = Evidence(data);
            if (Kind == TeeKind.Snp)
            {
                File.WriteAllBytes(PathOf("report/auxblob"), GivesCertificates ? CertificateTable() : []);
                StandInKeys.Load(Folder, _secret, evidence);
            }

            return Answer(data, evidence);
        });
    }

    private AnsweringFile AsGramine()
    {
        Directory.CreateDirectory(PathOf("attestation/keys"));
        File.WriteAllText(PathOf("attestation/attestation_type"), "dcap");
        File.WriteAllText(PathOf("attestation/user_report_data"), "");
        return new(PathOf("attestation/quote"), () =>
        {
            Interlocked.Increment(ref _generation);
            byte[] identity = [.. Measurement, Microcode, (byte)(IsDebug ? 1 : 0)];
            File.WriteAllBytes(PathOf("attestation/keys/_sgx_mrenclave"), HMACSHA256.HashData(_secret, identity)[..16]);
            var data = File.ReadAllBytes(PathOf("attestation/user_report_data"));
            return Answer(data, Evidence(data));
        });
    }

    private MadeSnp Report(byte[] data)
    {
        var snp = new MadeSnp(Microcode, Chip) { Root = MadeSnp.Ark with { At = Now }, Intermediate = MadeSnp.Ask with { At = Now } };
        data.CopyTo(snp.Report, 0x50);
        Measurement.CopyTo(snp.Report, 0x90);
        snp.Report[10] = (byte)(IsDebug ? 8 : 0);
        return snp;
    }

    private MadeQuote Quote(byte[] data)
    {
        MadeQuote quote = Kind == TeeKind.Tdx ? new MadeTdx(Now) { Ppid = Chip } : new MadeSgx(Now) { Ppid = Chip };
        var (dataAt, measurementAt, debugAt, debug) = Kind == TeeKind.Tdx ? (0x208, 0x88, 0x78, 1) : (0x140, 0x40, 0x30, 2);
        data.CopyTo(quote.Body, dataAt);
        Measurement.CopyTo(quote.Body, measurementAt);
        quote.Body[debugAt] = (byte)(IsDebug ? debug : 0);
        Array.Fill(quote.Svns, Microcode);
        return quote;
    }

    // Entries of GUID, offset and length, one of zeros, and then the certificates.
    private byte[] CertificateTable()
    {
        var chain = Collateral();
        var (table, offset) = (new List<byte>(), 24 * (chain.Count + 1));
        foreach (var (id, certificate) in ChainIds.Zip(chain))
        {
            table.AddRange([.. id.ToByteArray(bigEndian: true), .. BitConverter.GetBytes(offset)]);
            table.AddRange(BitConverter.GetBytes(certificate.Length));
            offset += certificate.Length;
        }

        return [.. table, .. new byte[24], .. chain.SelectMany(certificate => certificate)];
    }

    private string PathOf(string file) => Path.Combine(Folder, file);
}
