using VaultGrid.Model.Wire;

namespace VaultGrid.Model;

/// <summary>A client's question about an enclave's state. The <see cref="StateStatement"/> that answers it repeats it.</summary>
/// <param name="Nonce">Fresh random bytes, <see cref="AuditHead.ShortestNonce"/> to <see cref="AuditHead.LongestNonce"/>.</param>
public sealed record StateQuery(ReadOnlyMemory<byte> Nonce)
{
    private const int PathLimit = 4096;

    /// <summary>The hash of a key's birth record, to have that key stated too.</summary>
    public Hash256? Key { get; init; }

    /// <summary>A path of <see cref="Key"/>, to have its extended public key stated too.</summary>
    public DerivationPath? Path { get; init; }

    /// <summary>Writes it in VaultGrid's binary encoding.</summary>
    public static void Write(WireWriter writer, StateQuery query)
    {
        ArgumentNullException.ThrowIfNull(writer);
        ArgumentNullException.ThrowIfNull(query);
        writer.Bytes(query.Nonce.Span).Flag(query.Key is not null);
        if (query.Key is { } key)
            writer.Hash(key);
        writer.Text(query.Path?.ToString() ?? "");
    }

    /// <summary>Reads what <see cref="Write"/> wrote.</summary>
    public static StateQuery Read(ref WireReader reader)
    {
        var nonce = reader.Bytes(AuditHead.LongestNonce).ToArray();
        if (nonce.Length < AuditHead.ShortestNonce)
            reader.Fail($"a nonce has {AuditHead.ShortestNonce} to {AuditHead.LongestNonce} bytes");
        Hash256? key = reader.Flag() ? reader.Hash() : null;
        var text = reader.Text(PathLimit);
        DerivationPath? path = null;
        if (text.Length > 0 && (key is null || !DerivationPath.Parse(text).Is(out path, out _) || path.ToString() != text))
            reader.Fail("a path stands beside a key, in the form m/44'/60'/0'");
        return new StateQuery(nonce) { Key = key, Path = path };
    }

    /// <summary>Equal by content.</summary>
    public bool Equals(StateQuery? other) =>
        other is not null && PublicBytes.Equal(Nonce.Span, other.Nonce.Span) && Key == other.Key && Equals(Path, other.Path);

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(Key, Path);
}
