namespace VaultGrid.Pkcs11;

/// <summary>Sends a request to the agent and waits for its answer. Call it outside the gate.</summary>
internal static class AgentClient
{
    /// <summary>Returns the agent's result, or CKR_DEVICE_ERROR if there is none. The caller disposes the output.</summary>
    /// <remarks>The agent has a minute to answer, and <paramref name="waitMinutes"/> more.</remarks>
    public static ReturnValue Call(
        RequestKind kind,
        ulong key,
        MechanismType mechanism,
        scoped ReadOnlySpan<byte> data,
        scoped ReadOnlySpan<byte> signature,
        out NativeList<byte> output,
        ulong waitMinutes = 0
    )
    {
        output = default;
        Span<byte> header = stackalloc byte[RequestHeader.Length];
        new RequestHeader(kind, key, mechanism, data.Length, signature.Length).Write(header);

        var request = default(NativeList<byte>);
        var isComplete = request.TryAdd(header) && request.TryAdd(data) && request.TryAdd(signature);
        var result = isComplete ? Exchange(request.Items, waitMinutes, ref output) : ReturnValue.HostMemory;
        request.Dispose();
        return result;
    }

    // A socket of an agent that has since stopped fails at sending, and another is tried. A request that was sent is never repeated.
    private static ReturnValue Exchange(ReadOnlySpan<byte> request, ulong waitMinutes, ref NativeList<byte> output)
    {
        while (ConnectionPool.TryRent(out var socket, out var isNew))
        {
            if (TrySend(socket, request))
            {
                var isAnswered = TryReceiveAnswer(socket, waitMinutes, out var result, ref output);
                ConnectionPool.Return(socket, isAnswered);
                return isAnswered ? result : ReturnValue.DeviceError;
            }

            ConnectionPool.Return(socket, isUsable: false);
            if (isNew)
                break;
        }

        return ReturnValue.DeviceError;
    }

    private static bool TryReceiveAnswer(int socket, ulong waitMinutes, out ReturnValue result, ref NativeList<byte> output)
    {
        result = ReturnValue.DeviceError;
        Span<byte> bytes = stackalloc byte[AnswerHeader.Length];
        if (!TryReceive(socket, bytes, waitMinutes) || !AnswerHeader.TryRead(bytes, out var header))
            return false;

        result = header.Result;
        return output.TryGrow(header.OutputLength) && TryReceive(socket, output.Items, waitMinutes: 0);
    }

    private static bool TrySend(int socket, ReadOnlySpan<byte> bytes)
    {
        while (!bytes.IsEmpty)
        {
            var sent = Libc.Send(socket, bytes, bytes.Length, Libc.NoSignal);
            if (sent >= 0)
                bytes = bytes[(int)sent..];
            else if (!Libc.WasInterrupted)
                return false;
        }

        return true;
    }

    private static bool TryReceive(int socket, Span<byte> bytes, ulong waitMinutes)
    {
        while (!bytes.IsEmpty)
        {
            var received = Libc.Receive(socket, bytes, bytes.Length, 0);
            if (received > 0)
                bytes = bytes[(int)received..];
            else if (received < 0 && Libc.HasTimedOut && waitMinutes > 0)
                waitMinutes--;
            else if (received == 0 || !Libc.WasInterrupted)
                return false;
        }

        return true;
    }
}
