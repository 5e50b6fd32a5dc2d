using VaultGrid.Model.Wire;

namespace VaultGrid.Model;

/// <summary>A client's question about an enclave's state. The <see cref="StateStatement"/> that answers it repeats it.</summary>
/// <param name="Nonce">Fresh random bytes, <see cref="AuditHead.ShortestNonce"/> to <see cref="AuditHead.LongestNonce"/>.</param>
public sealed record StateQuery(ReadOnlyMemory<byte> Nonce)
{
    private const int PathLimit = 4096;

    // What follows the nonce. The last was added later, so that earlier enclaves refuse only the questions that they can't answer.
    private const byte NoKey = 0,
        OfKey = 1,
        OfKeyAndFreezes = 2;

    /// <summary>The hash of a key's birth record, to have that key stated too.</summary>
    public Hash256? Key { get; init; }

    /// <summary>A path of <see cref="Key"/>, to have its extended public key stated too.</summary>
    public DerivationPath? Path { get; init; }

    /// <summary>True to have the freezes of <see cref="Key"/> stated too.</summary>
    public bool Freezes { get; init; }

    /// <summary>Writes it in VaultGrid's binary encoding.</summary>
    public static void Write(WireWriter writer, StateQuery query)
    {
        ArgumentNullException.ThrowIfNull(writer);
        ArgumentNullException.ThrowIfNull(query);
        writer.Bytes(query.Nonce.Span);
        if (query.Key is { } key)
            writer.U8(query.Freezes ? OfKeyAndFreezes : OfKey).Hash(key);
        else
            writer.U8(NoKey);
        writer.Text(query.Path?.ToString() ?? "");
    }

    /// <summary>Reads what <see cref="Write"/> wrote.</summary>
    public static StateQuery Read(ref WireReader reader)
    {
        var nonce = reader.Bytes(AuditHead.LongestNonce).ToArray();
        if (nonce.Length < AuditHead.ShortestNonce)
            reader.Fail($"a nonce has {AuditHead.ShortestNonce} to {AuditHead.LongestNonce} bytes");
        var asked = reader.U8();
        if (asked > OfKeyAndFreezes)
            reader.Fail("it asks for something unknown");
        Hash256? key = asked == NoKey ? null : reader.Hash();
        var text = reader.Text(PathLimit);
        DerivationPath? path = null;
        if (text.Length > 0 && (key is null || !DerivationPath.Parse(text).Is(out path, out _) || path.ToString() != text))
            reader.Fail("a path stands beside a key, in the form m/44'/60'/0'");
        return new StateQuery(nonce)
        {
            Key = key,
            Path = path,
            Freezes = asked == OfKeyAndFreezes,
        };
    }

    /// <summary>Equal by content.</summary>
    public bool Equals(StateQuery? other) =>
        other is not null
        && PublicBytes.Equal(Nonce.Span, other.Nonce.Span)
        && Key == other.Key
        && Equals(Path, other.Path)
        && Freezes == other.Freezes;

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(Key, Path);
}
