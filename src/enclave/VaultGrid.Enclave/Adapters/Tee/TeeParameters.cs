namespace VaultGrid.Enclave;

/// <summary>What a TEE's store keeps in its head.</summary>
/// <remarks>5 (1), ephemeral (1), TCB (8), measurement and wrapped key, each behind its length.</remarks>
/// <param name="IsEphemeral">True if the root key was a process's, not the processor's.</param>
/// <param name="Tcb">The level of SNP's firmware that the root key was derived for; else 0.</param>
/// <param name="Measurement">What was running, to tell an operator what has changed.</param>
/// <param name="Wrapped">The sealing key, encrypted under the root key, with <see cref="Context"/> as additional data.</param>
internal sealed record TeeParameters(bool IsEphemeral, ulong Tcb, ReadOnlyMemory<byte> Measurement, ReadOnlyMemory<byte> Wrapped = default)
{
    private const byte Form = 5;
    private const int FieldLimit = 64;

    /// <summary>All but the wrapped key.</summary>
    public byte[] Context() => new WireWriter().U8(Form).Flag(IsEphemeral).U64(Tcb).Bytes(Measurement.Span).ToArray();

    public byte[] ToBytes() => new WireWriter().Fixed(Context()).Bytes(Wrapped.Span).ToArray();

    /// <summary>Reads them; <c>store.sealed</c>, <c>store.tampered</c>.</summary>
    public static Outcome<TeeParameters> Read(ReadOnlySpan<byte> bytes)
    {
        if (bytes is not [Form, ..])
            return new Refusal(RefusalCode.StoreSealed, "the store's parameters are not a TEE's");
        var reader = new WireReader(bytes[1..]);
        var read = new TeeParameters(reader.Flag(), reader.U64(), reader.Memory(FieldLimit), reader.Memory(FieldLimit));
        return reader.End("the TEE's parameters", out var refusal, RefusalCode.StoreTampered) ? read : refusal;
    }
}
