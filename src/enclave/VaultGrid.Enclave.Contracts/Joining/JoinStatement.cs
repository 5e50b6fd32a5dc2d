using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>Joiner → holder: "seal this key to this session key of mine" (Enclave/SPEC.md, "Copying a key").</summary>
/// <param name="Joiner">Who asks.</param>
/// <param name="Nonce">nonce_J, 32 random bytes; the joiner takes one answer for it.</param>
/// <param name="KeyId">The key that is asked for.</param>
/// <param name="Session">The joiner's session key statement.</param>
/// <param name="Attestation">
/// An <see cref="Model.Attestation"/> with nonce_J, where the membership record demands one; else empty, and nothing is written.
/// </param>
public sealed record JoinStatement(
    NodeId Joiner,
    Hash256 Nonce,
    KeyId KeyId,
    SessionKeyStatement Session,
    ReadOnlyMemory<byte> Attestation = default
)
{
    /// <summary>
    /// The hash of the joiner's membership record, if that names devices: the statement is then of version 2. Null in version 1.
    /// </summary>
    public Hash256? Membership { get; init; }

    private static ReadOnlySpan<byte> Tag => "VaultGrid/v1/join\0"u8;

    private static ReadOnlySpan<byte> TagWithMembership => "VaultGrid/v2/join\0"u8;

    /// <summary>The bytes that the joiner's D key signs.</summary>
    public byte[] ToBytes()
    {
        var writer = Membership is { } record ? new WireWriter().Fixed(TagWithMembership).Hash(record) : new WireWriter().Fixed(Tag);
        writer.Node(Joiner).Hash(Nonce).Text(KeyId.ToString());
        SessionKeyStatement.Write(writer, Session);
        if (!Attestation.IsEmpty)
            writer.Bytes(Attestation.Span);
        return writer.ToArray();
    }

    /// <summary>Reads the statement.</summary>
    public static Outcome<JoinStatement> Parse(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        var hasMembership = bytes.StartsWith(TagWithMembership);
        reader.Tag(hasMembership ? TagWithMembership : Tag);
        Hash256? membership = hasMembership ? reader.Hash() : null;
        var statement = new JoinStatement(reader.NodeId(), reader.Hash(), reader.KeyId(), SessionKeyStatement.Read(ref reader))
        {
            Membership = membership,
        };
        if (!reader.AtEnd && !reader.Failed)
        {
            statement = statement with { Attestation = reader.Memory(EnclaveLimits.Statement) };
            if (statement.Attestation.IsEmpty)
                reader.Fail("an empty attestation is written out");
        }

        return reader.End("a join statement", out var refusal) ? statement : refusal;
    }
}
