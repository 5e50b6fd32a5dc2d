using VaultGrid.Model.Tee;

namespace VaultGrid.Enclave;

/// <summary>
/// A confidential machine of Azure on SNP. Its guest has no device but the vTPM: the paravisor reads the guest's data from one NV index,
/// and puts its report into another.
/// </summary>
/// <param name="tpm">The vTPM.</param>
/// <param name="wait">Lets the paravisor renew its report; null to sleep.</param>
internal sealed unsafe class AzureDevice(Tpm tpm, Action<TimeSpan>? wait = null) : TeeDevice
{
    private const uint ReportIndex = 0x01400001;
    private const uint DataIndex = 0x01400002;

    // TPMA_NV_OWNERWRITE and TPMA_NV_OWNERREAD.
    private const uint ByOwner = (1 << 1) | (1 << 17);

    // A TPM's buffer for NV memory is at least this long.
    private const int Piece = 512;

    // A report that is read sooner may be the last one.
    private static readonly TimeSpan Renewal = TimeSpan.FromSeconds(3);

    /// <inheritdoc/>
    public override TeeKind Kind => TeeKind.Snp;

    /// <inheritdoc/>
    protected override DeviceAnswer Request(ReadOnlySpan<byte> data)
    {
        var bytes = data.ToArray();
        try
        {
            // The D key signs through the same TPM, so it isn't held while waiting.
            _ = tpm.WithNv(esys => Write(esys, bytes));
            (wait ?? Thread.Sleep)(Renewal);
            return new DeviceAnswer(tpm.WithNv(ReadReport), []);
        }
        catch (TssException failed)
        {
            throw new AdapterException($"the TPM gives no report of Azure's: {failed.Message}");
        }
    }

    private static Done Write(EsysHandle esys, byte[] data)
    {
        // Nothing is defined on a TPM that isn't Azure's.
        var report = FindReport(esys);
        _ = Esys.Close(esys, ref report);

        var handle = TpmNv.Find(esys, DataIndex) ?? TpmNv.Define(esys, TpmTemplates.NvIndex(DataIndex, ByOwner, DataLength));
        try
        {
            // TPM2B_MAX_NV_BUFFER and TPM2B_DIGEST are both a length and bytes.
            using var buffer = new TpmStructure(new WireWriter().Sized(data).Written, &Mu.ReadDigest);
            Tss.Check(Esys.Write(esys, Esys.Owner, handle, Esys.Password, Esys.None, Esys.None, buffer.At, 0), "TPM2_NV_Write");
            return default;
        }
        finally
        {
            _ = Esys.Close(esys, ref handle);
        }
    }

    private static byte[] ReadReport(EsysHandle esys)
    {
        var handle = FindReport(esys);
        try
        {
            // TPM2B_NV_PUBLIC ends with the size.
            var area = TpmNv.PublicArea(esys, handle);
            var size = (area[^2] << 8) | area[^1];
            List<byte> report = [];
            for (var at = 0; at < size; at += Piece)
                report.AddRange(TpmNv.ReadBytes(esys, Esys.Owner, handle, Math.Min(Piece, size - at), at));
            return [.. report];
        }
        finally
        {
            _ = Esys.Close(esys, ref handle);
        }
    }

    private static uint FindReport(EsysHandle esys) =>
        TpmNv.Find(esys, ReportIndex)
        ?? throw new AdapterException($"the TPM has no NV index 0x{ReportIndex:x8}: this is no confidential machine of Azure");
}
