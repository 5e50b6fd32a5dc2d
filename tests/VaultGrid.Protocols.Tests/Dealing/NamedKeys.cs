using System.Security.Cryptography;

namespace VaultGrid.Protocols.Tests.Dealing;

/// <summary>
/// Signatures that are worth nothing and cost nothing, the same for the same statement: for tests that ask what a protocol does, not
/// whether it can be forged.
/// </summary>
internal sealed class NamedKeys : IStatementVerifier
{
    public bool Verify(PartyIndex signer, ReadOnlySpan<byte> statement, ReadOnlySpan<byte> signature) =>
        PublicBytes.Equal(Sign(signer, statement), signature);

    public IStatementSigner Of(PartyIndex party) => new Signer(party);

    private static byte[] Sign(PartyIndex signer, ReadOnlySpan<byte> statement) => SHA256.HashData([signer.Value, .. statement]);

    private sealed class Signer(PartyIndex party) : IStatementSigner
    {
        public byte[] Sign(ReadOnlySpan<byte> statement) => NamedKeys.Sign(party, statement);
    }
}
