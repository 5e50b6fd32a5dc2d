using VaultGrid.Protocols;
using VaultGrid.Protocols.Frost;

namespace VaultGrid.Node;

/// <summary>
/// One holder's two rounds of FROST, a cycle each: without packages it commits to nonces for every part, with them it spends all.
/// </summary>
/// <remarks>
/// The part is off in between, so what the nonces come from lies in the store. It is gone from there, and the guard raised, before the
/// share of the signature leaves.
/// </remarks>
internal sealed class ShareSigner(NodeVault vault, AdmittedOrder order, UserKey key)
{
    private const int RandomLength = 64;

    private readonly FrostSuite _suite = key.View.Algorithm == SigningAlgorithm.Ed25519 ? FrostSuite.Ed25519 : FrostSuite.Taproot;

    public Outcome<Served> Advance(FrostPart[] parts)
    {
        using var share = key.ShareAt(order.Target.Node);
        order.Account.IsChanged = true;
        return order.Round.Length == 0 ? Commit(share, parts.Length) : Sign(share, parts);
    }

    private Served Commit(KeyShare share, int count)
    {
        var random = key.Sessions.Begin(order.Hash, () => SecretBytes.Random(RandomLength, vault.Random));
        return new Served(RoundPart.Join(Enumerable.Range(0, count).Select(CommitmentAt)), Remark: "round");

        byte[] CommitmentAt(int place)
        {
            using var nonces = NoncesAt(place, share, random);
            return nonces.Commitment.ToBytes();
        }
    }

    private Outcome<Served> Sign(KeyShare share, FrostPart[] parts)
    {
        // Taken first: a refusal below burns the nonces too.
        using var random = key.Sessions.Take(order.Hash);
        if (random is null)
            return new Refusal(RefusalCode.SessionUnknown, "this node has no unused nonces for this signature");
        return RoundPart
            .Split(order.Round, parts.Length, SignAt)
            .Then<Served>(shares => new Served(RoundPart.Join(shares), new Meter(Signatures: (uint)parts.Length)));

        Outcome<byte[]> SignAt(byte[] bytes, int place)
        {
            if (!SigningKey.Of(_suite, share.Key).Derive(parts[place].Path.Steps).Is(out var account, out var refusal))
                return refusal;
            if (parts[place].Tweak is { IsOutput: true } tweak)
                account = account.TaprootOutput(tweak.MerkleRoot).Value;
            if (
                !SigningPackage
                    .Parse(_suite.Group, bytes)
                    .Then(package => SigningSession.Of(account, package))
                    .Is(out var session, out refusal)
            )
                return refusal;
            using var nonces = NoncesAt(place, share, random);
            return
                PublicBytes.Equal(session.Package.Message.Span, parts[place].Message)
                && session.Package.Commitments.Contains(nonces.Commitment)
                ? session.Sign(share, nonces).ToBytes()
                : new Refusal(
                    RefusalCode.SessionMismatch,
                    "the package has another message than the approved one, or other nonces than this node's"
                );
        }
    }

    private SigningNonces NoncesAt(int place, KeyShare share, SecretBytes random)
    {
        using var own = HkdfSha256.Derive(
            random,
            [],
            new WireWriter().Fixed("VaultGrid/v1/remote-share-nonces\0"u8).U32((uint)place).ToArray(),
            RandomLength
        );
        return SigningNonces.Generate(_suite, share, own.Span);
    }
}
