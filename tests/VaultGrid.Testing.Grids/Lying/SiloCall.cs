using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Wire;

namespace VaultGrid.Testing;

/// <summary>Reads a message, as <c>PerformCall.Read</c> does.</summary>
internal delegate T MessageReader<out T>(ref WireReader reader);

/// <summary>A call on its way to an enclave, in the hands of the <see cref="LyingSilo"/>. Change it with <c>with</c>.</summary>
internal sealed record SiloCall(NodeId Node, EnclaveCallKind Kind, ReadOnlyMemory<byte> Body)
{
    public T Read<T>(MessageReader<T> read) => Wire.Read(Body, read);

    /// <summary>Another call to the same node.</summary>
    public SiloCall Instead<TAnswer>(EnclaveCall<TAnswer> other)
        where TAnswer : notnull => new(Node, other.Kind, Wire.Write(other.Write));
}

/// <summary>Between messages and their bytes.</summary>
internal static class Wire
{
    public static T Read<T>(ReadOnlyMemory<byte> body, MessageReader<T> read)
    {
        var reader = new WireReader(body.Span);
        var message = read(ref reader);
        return reader.End(typeof(T).Name, out var refusal) ? message : throw new FormatException(refusal.ToString());
    }

    public static ReadOnlyMemory<byte> Write(Action<WireWriter> write)
    {
        var writer = new WireWriter();
        write(writer);
        return writer.ToArray();
    }
}
