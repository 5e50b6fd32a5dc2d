namespace VaultGrid.Pkcs11;

/// <summary>
/// The steps that all kinds of operation share. A step takes the operation out of its session, works outside the gate, and puts it back
/// only where the specification lets it go on.
/// </summary>
internal static unsafe class OperationSteps
{
    /// <summary>Without a mechanism it cancels the active operation.</summary>
    public static ReturnValue Begin(OperationKind kind, ulong handle, Mechanism* mechanism, ulong key)
    {
        using var gate = Gate.Enter();
        var session = Sessions.Find(handle);
        if (session is null)
            return Sessions.Missing;

        ref var operation = ref session->Operations[(int)kind];
        if (mechanism is not null)
            return operation.Begin(kind, session->Slot, *mechanism, key);
        operation.End();
        return ReturnValue.Ok;
    }

    public static ReturnValue Update(OperationKind kind, ulong handle, byte* part, ulong length)
    {
        var result = Take(kind, handle, out var operation);
        if (result == ReturnValue.Ok)
            result = operation.Add(part, length);
        operation.IsMultiPart = true;
        Release(kind, handle, ref operation, goesOn: result == ReturnValue.Ok);
        return result;
    }

    /// <summary>
    /// Ends an operation that has output. A query for the length is answered here, so it costs no signature and no approval.
    /// </summary>
    public static ReturnValue Produce(OperationKind kind, ulong handle, Input? whole, byte* output, ulong* outputLength)
    {
        var result = Take(kind, handle, out var operation);
        if (result == ReturnValue.Ok)
            result = Produce(kind, ref operation, whole, output, outputLength);
        var isQuery = result == ReturnValue.Ok && output is null;
        Release(kind, handle, ref operation, goesOn: isQuery || result == ReturnValue.BufferTooSmall);
        return result;
    }

    public static ReturnValue Verify(ulong handle, Input? whole, byte* signature, ulong signatureLength)
    {
        var result = Take(OperationKind.Verify, handle, out var operation);
        if (result == ReturnValue.Ok)
            result = Verify(ref operation, whole, signature, signatureLength);
        operation.End();
        return result;
    }

    private static ReturnValue Produce(OperationKind kind, ref Operation operation, Input? whole, byte* output, ulong* outputLength)
    {
        if (outputLength is null)
            return ReturnValue.ArgumentsBad;

        // A plaintext may be shorter than its bound, so there a short buffer is worth a try.
        var isDecryption = kind == OperationKind.Decrypt;
        if (output is null || (!isDecryption && *outputLength < (ulong)operation.OutputLength))
        {
            *outputLength = (ulong)operation.OutputLength;
            return output is null ? ReturnValue.Ok : ReturnValue.BufferTooSmall;
        }

        var result = Run(ref operation, whole, [], out var produced);
        if (result == ReturnValue.Ok && !isDecryption && produced.Count != operation.OutputLength)
            result = ReturnValue.DeviceError;
        if (result == ReturnValue.Ok)
            result = Output.Copy<byte>(produced.Items, output, outputLength);
        produced.Dispose();
        operation.DropInput();
        return result;
    }

    private static ReturnValue Verify(ref Operation operation, Input? whole, byte* signature, ulong signatureLength)
    {
        if (signature is null)
            return ReturnValue.ArgumentsBad;
        if (signatureLength != (ulong)operation.OutputLength)
            return ReturnValue.SignatureLenRange;

        var result = Run(ref operation, whole, new ReadOnlySpan<byte>(signature, operation.OutputLength), out var produced);
        produced.Dispose();
        return result;
    }

    private static ReturnValue Run(ref Operation operation, Input? whole, ReadOnlySpan<byte> signature, out NativeList<byte> produced)
    {
        produced = default;
        var result = ReturnValue.Ok;
        if (whole is { } input)
            result = operation.IsMultiPart ? ReturnValue.OperationActive : operation.Add(input.Data, input.Length);
        return result == ReturnValue.Ok ? operation.Run(signature, out produced) : result;
    }

    private static ReturnValue Take(OperationKind kind, ulong handle, out Operation operation)
    {
        operation = default;
        using var gate = Gate.Enter();
        var session = Sessions.Find(handle);
        if (session is null)
            return Sessions.Missing;

        operation = session->Operations[(int)kind];
        session->Operations[(int)kind] = default;
        return operation.IsActive ? ReturnValue.Ok : ReturnValue.OperationNotInitialized;
    }

    private static void Release(OperationKind kind, ulong handle, ref Operation operation, bool goesOn)
    {
        if (goesOn)
        {
            using var gate = Gate.Enter();
            var session = Sessions.Find(handle);
            if (session is not null && !session->Operations[(int)kind].IsActive)
            {
                session->Operations[(int)kind] = operation;
                return;
            }
        }

        operation.End();
    }

    /// <summary>The data of a single-part call.</summary>
    public readonly struct Input(byte* data, ulong length)
    {
        public byte* Data { get; } = data;

        public ulong Length { get; } = length;
    }
}
