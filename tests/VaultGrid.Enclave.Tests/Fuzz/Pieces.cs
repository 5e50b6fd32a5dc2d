using System.Collections;
using System.Reflection;

namespace VaultGrid.Enclave.Tests.Fuzz;

/// <summary>
/// Takes real documents apart: whatever stands inside a value that was parsed is written by itself, in every way that there is for it, and
/// is a document of its own kind.
/// </summary>
internal sealed class Pieces
{
    private const int Deepest = 12;
    private const int LargestPiece = 64 * 1024;

    private readonly HashSet<string> _written = new(StringComparer.Ordinal);
    private readonly HashSet<object> _seen = new(ReferenceEqualityComparer.Instance);

    /// <summary>What was found.</summary>
    public List<byte[]> All { get; } = [];

    /// <summary>Takes a value apart.</summary>
    public void Add(object? value, int depth = 0)
    {
        if (value is null || depth > Deepest)
            return;
        var type = value.GetType();
        if (type.Namespace?.StartsWith("VaultGrid", StringComparison.Ordinal) != true)
        {
            if (value is ReadOnlyMemory<byte> bytes)
                Keep(bytes.ToArray());
            else if (value is string text)
                Keep(System.Text.Encoding.UTF8.GetBytes(text));
            else if (value is IEnumerable many and not byte[])
                foreach (var one in many)
                    Add(one, depth + 1);
            else if (value is byte[] own)
                Keep(own);
            return;
        }

        if (!type.IsValueType && !_seen.Add(value))
            return;
        if (value is Protocols.Sessions.RoundMessage message)
            Keep(message.Body.ToArray());
        if (value is SessionPacket { Receiver: SessionPacket.Coordinator } packet)
            Keep(new WireReader(packet.Body.Span).Bytes(packet.Body.Length).ToArray());
        foreach (var parser in (string[])["x.Read", "x.Parse"])
            Try(() => WrittenBack.Of(value, parser));

        // What the compiler prints of a record is no document.
        Try(() =>
            value.ToString() is { } text && !text.StartsWith($"{type.Name} {{", StringComparison.Ordinal)
                ? System.Text.Encoding.UTF8.GetBytes(text)
                : null
        );
        foreach (var property in type.GetProperties(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic))
        {
            if (property.GetIndexParameters().Length == 0 && property.PropertyType is { IsByRefLike: false, IsPointer: false })
                Try(() => Inside(property, value, depth));
        }
    }

    private byte[]? Inside(PropertyInfo property, object value, int depth)
    {
        Add(property.GetValue(value), depth + 1);
        return null;
    }

    private void Try(Func<byte[]?> write)
    {
        try
        {
            if (write() is { } piece)
                Keep(piece);
        }
        catch (Exception failure)
            when (failure is TargetInvocationException or InvalidOperationException or ObjectDisposedException or NotSupportedException)
        {
            // Not every property can be asked of every value.
        }
    }

    private void Keep(byte[] piece)
    {
        if (piece.Length <= LargestPiece && _written.Add(Convert.ToHexString(System.Security.Cryptography.SHA256.HashData(piece))))
            All.Add(piece);
    }
}
