namespace VaultGrid.Enclave;

/// <summary>Commands on a TPM's NV indexes. The caller closes the handles that it gets.</summary>
internal static unsafe class TpmNv
{
    /// <summary>The handle of an index; null if it isn't defined.</summary>
    public static uint? Find(EsysHandle esys, uint index)
    {
        var returned = Esys.FromTpmPublic(esys, index, Esys.None, Esys.None, Esys.None, out var handle);
        if (Tss.Code(returned) == Tss.Handle)
            return null;
        Tss.Check(returned, "TPM2_NV_ReadPublic");
        return handle;
    }

    /// <summary>Defines an index from its TPM2B_NV_PUBLIC, with an empty authorisation.</summary>
    public static uint Define(EsysHandle esys, byte[] template)
    {
        using var auth = new TpmStructure();
        using var open = new TpmStructure(template, &Mu.ReadNvPublic);
        Tss.Check(
            Esys.DefineSpace(esys, Esys.Owner, Esys.Password, Esys.None, Esys.None, auth.At, open.At, out var handle),
            "TPM2_NV_DefineSpace"
        );
        return handle;
    }

    /// <summary>An index's TPM2B_NV_PUBLIC.</summary>
    public static byte[] PublicArea(EsysHandle esys, uint handle)
    {
        void* open,
            name;
        Tss.Check(Esys.ReadPublic(esys, handle, Esys.None, Esys.None, Esys.None, &open, &name), "TPM2_NV_ReadPublic");
        Esys.Free(name);
        return TpmStructure.Take(open, &Mu.WriteNvPublic);
    }

    /// <summary>Reads a part of an index, authorised by the owner or by the index itself.</summary>
    public static byte[] ReadBytes(EsysHandle esys, uint authority, uint handle, int length, int offset)
    {
        void* data;
        Tss.Check(
            Esys.Read(esys, authority, handle, Esys.Password, Esys.None, Esys.None, (ushort)length, (ushort)offset, &data),
            "TPM2_NV_Read"
        );
        var bytes = new ReadOnlySpan<byte>((byte*)data + sizeof(ushort), *(ushort*)data).ToArray();
        Esys.Free(data);
        return bytes;
    }
}
