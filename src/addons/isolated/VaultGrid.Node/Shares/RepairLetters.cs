using VaultGrid.Protocols;

namespace VaultGrid.Node;

/// <summary>
/// The letters of one repair, as one of its nodes writes and reads them. The device that carries them is believed nothing.
/// </summary>
internal sealed class RepairLetters(
    NodeVault vault,
    Hash256 instruction,
    UserCommand.RepairShare command,
    IReadOnlyList<CeremonyLetter> received
) : IStatementSigner, IStatementVerifier
{
    public enum Kind : byte
    {
        Acknowledgement = 1,
        Commitments,
        Part,
        Sum,
    }

    public PartyIndex Me => new(command.ShareOf(vault.Identity.Public.Id));

    private byte[] AcknowledgedStatement => Tagged.Statement("remote-repair-noted", instruction.ToArray());

    public CeremonyLetter Acknowledgement() => ToAll(Kind.Acknowledgement, vault.Identity.Sign(AcknowledgedStatement));

    public bool HasAcknowledged(PartyIndex holder) =>
        Find(holder, 0, Kind.Acknowledgement) is { } signature && Verify(holder, AcknowledgedStatement, signature);

    public CeremonyLetter ToAll(Kind kind, byte[] body) => new(Me.Value, 0, (byte)kind, body);

    public SignedMessage? CommitmentsOf(PartyIndex helper) =>
        Find(helper, 0, Kind.Commitments) is { } body && SignedMessage.Parse(body).Is(out var message, out _) && message.From == helper
            ? message
            : null;

    /// <summary>Wipes the secret. Null for a recipient whose key is no key.</summary>
    public CeremonyLetter? Seal(PartyIndex to, Kind kind, SecretBytes secret)
    {
        using (secret)
            return KeyBox.Seal(vault.Identity, NodeOf(to)!, Context(kind), secret, vault.Random).Is(out var box, out _)
                ? new CeremonyLetter(Me.Value, to.Value, (byte)kind, box)
                : null;
    }

    public SecretBytes? Open(PartyIndex from, Kind kind) =>
        Find(from, Me.Value, kind) is { } box && KeyBox.Open(vault.Identity, NodeOf(from)!, Context(kind), box).Is(out var secret, out _)
            ? secret
            : null;

    public byte[] Sign(ReadOnlySpan<byte> statement) => vault.Identity.Sign(statement);

    public bool Verify(PartyIndex signer, ReadOnlySpan<byte> statement, ReadOnlySpan<byte> signature) =>
        NodeOf(signer)?.Verifies(statement, signature) == true;

    private PublicIdentity? NodeOf(PartyIndex holder) => command.Nodes.FirstOrDefault(node => command.ShareOf(node.Id) == holder.Value);

    private Hash256 Context(Kind kind) => Hash256.Of("remote-repair", new WireWriter().Hash(instruction).U8((byte)kind).Written);

    private byte[]? Find(PartyIndex from, byte to, Kind kind) =>
        received.FirstOrDefault(letter => (letter.From, letter.To, letter.Kind) == (from.Value, to, (byte)kind))?.Body;
}
