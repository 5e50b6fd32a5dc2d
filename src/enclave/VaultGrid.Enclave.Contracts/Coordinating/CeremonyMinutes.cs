using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts.Coordinating;

/// <summary>
/// What a proposal rests on, for the next coordinator. Honest members say everything again; a liar doesn't, and whoever was away could then
/// never agree with a version that others have sealed on the strength of its dealing or acknowledgement.
/// </summary>
/// <param name="Keys">The members' statements of their session keys, with the certificates that verify their messages.</param>
/// <param name="Messages">What they said to all.</param>
internal sealed record CeremonyMinutes(IReadOnlyList<SignedStatement> Keys, IReadOnlyList<CeremonyMessage> Messages)
{
    /// <summary>Reads what <see cref="ToBytes"/> wrote; nothing where nothing was.</summary>
    public static CeremonyMinutes Of(ReadOnlySpan<byte> bytes)
    {
        if (bytes.IsEmpty)
            return new CeremonyMinutes([], []);
        var reader = new WireReader(bytes);
        return new CeremonyMinutes(reader.List(bytes.Length, SignedStatement.Read), reader.List(bytes.Length, CeremonyMessage.Read));
    }

    public byte[] ToBytes() => new WireWriter().List(Keys, SignedStatement.Write).List(Messages, CeremonyMessage.Write).ToArray();
}
