namespace VaultGrid.Node;

/// <summary>Records with public and secret fields, written to and read from locked memory.</summary>
internal static class SecretFields
{
    public static SecretBuffer Public(this SecretBuffer buffer, WireWriter fields)
    {
        buffer.Write(fields.Written);
        return buffer;
    }

    public static SecretBuffer Secret(this SecretBuffer buffer, SecretBytes secret)
    {
        buffer.WriteUInt32((uint)secret.Length);
        buffer.Write(secret);
        return buffer;
    }

    public static SecretBytes Secret(this ref WireReader reader)
    {
        var bytes = reader.Field();
        var secret = new SecretBytes(bytes.Length);
        bytes.CopyTo(secret.Span);
        return secret;
    }

    /// <summary>Bytes behind their length, in what this node has sealed itself.</summary>
    public static ReadOnlySpan<byte> Field(this ref WireReader reader) => reader.Bytes(int.MaxValue);
}
