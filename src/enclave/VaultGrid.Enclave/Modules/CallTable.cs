namespace VaultGrid.Enclave;

/// <summary>The calls that the enclave answers: for each how its body is read, who answers it, and how the answer is written.</summary>
internal sealed class CallTable
{
    private readonly Handler?[] _handlers = new Handler?[byte.MaxValue + 1];
    private readonly Func<ReadOnlySpan<byte>, bool>?[] _urgent = new Func<ReadOnlySpan<byte>, bool>?[byte.MaxValue + 1];

    /// <summary>Answers a call from its body.</summary>
    internal delegate Outcome<ReadOnlyMemory<byte>> Handler(ReadOnlySpan<byte> body, CallContext context);

    /// <summary>Who answers a call; null for a kind that this enclave does not know.</summary>
    public Handler? Find(EnclaveCallKind kind) => _handlers[(byte)kind];

    /// <summary>
    /// True for a call that somebody waits for and that is short: milliseconds of computing, and its writes to store and log. A glance at
    /// an unchecked body: it chooses a thread and nothing else.
    /// </summary>
    public bool IsUrgent(EnclaveCallKind kind, ReadOnlySpan<byte> body) => _urgent[(byte)kind]?.Invoke(body) == true;

    /// <summary>Says which calls of a kind are urgent; all of them, without <paramref name="which"/>.</summary>
    public void Urge(EnclaveCallKind kind, Func<ReadOnlySpan<byte>, bool>? which = null) =>
        _urgent[(byte)kind] = which ?? (static _ => true);

    /// <summary>Adds a call.</summary>
    public void Add<TCall, TAnswer>(
        EnclaveCallKind kind,
        WireReader.ItemReader<TCall> read,
        Func<TCall, CallContext, Outcome<TAnswer>> answer,
        Action<WireWriter, TAnswer> write
    )
        where TAnswer : notnull
    {
        if (_handlers[(byte)kind] is not null)
            throw new InvalidOperationException($"Two modules answer {kind} calls.");
        _handlers[(byte)kind] = (body, context) =>
        {
            var reader = new WireReader(body);
            var call = read(ref reader);
            if (!reader.AtEnd && !reader.End($"the body of a {kind} call", out var refusal))
                return refusal;
            if (!answer(call, context).Is(out var value, out refusal))
                return refusal;
            var writer = new WireWriter();
            write(writer, value);
            return writer.Written.Length <= EnclaveLimits.Frame - 64
                ? writer.WrittenMemory
                : new Refusal(RefusalCode.InputTooLarge, "the answer would be larger than a frame");
        };
    }

    /// <summary>Adds a call whose answer says no more than that it was done.</summary>
    public void Add<TCall>(EnclaveCallKind kind, WireReader.ItemReader<TCall> read, Func<TCall, CallContext, Outcome<Done>> answer) =>
        Add(kind, read, answer, static (_, _) => { });

    /// <summary>Adds a call that is answered with a document.</summary>
    public void Add<TCall>(
        EnclaveCallKind kind,
        WireReader.ItemReader<TCall> read,
        Func<TCall, CallContext, Outcome<ReadOnlyMemory<byte>>> answer
    ) => Add(kind, read, answer, static (writer, document) => writer.Bytes(document.Span));
}
