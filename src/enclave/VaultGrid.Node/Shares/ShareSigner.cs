using VaultGrid.Protocols;
using VaultGrid.Protocols.Frost;

namespace VaultGrid.Node;

/// <summary>One holder's two rounds of FROST, a cycle each: without a package it commits to nonces, with one it spends them.</summary>
/// <remarks>The part is off in between, so what the nonces come from lies in the store. It is gone from there, and the guard raised, before the share of the signature leaves.</remarks>
internal sealed class ShareSigner(NodeVault vault, AdmittedOrder order, UserKey key)
{
    private const int RandomLength = 64;

    public Outcome<Served> Advance(Signable subject)
    {
        var suite = UserKey.SuiteOf(key.View.Algorithm);
        using var share = KeyShare.Of(new PartyIndex(key.View.Holders.ToList().IndexOf(order.Target.Node) + 1), key.Shared, key.Secret.Clone()).Value;
        if (!SigningKey.Of(suite, share.Key).Derive(subject.Path.Steps).Is(out var account, out var refusal)) return refusal;
        if (subject.Tweak is { IsOutput: true } tweak) account = account.TaprootOutput(tweak.MerkleRoot).Value;

        order.Account.IsChanged = true;
        return order.Round.Length == 0 ? Commit(account, share) : Sign(account, share, subject.Content);
    }

    private Served Commit(SigningKey account, KeyShare share)
    {
        using var nonces = SigningNonces.Generate(account.Suite, share, key.Sessions.Begin(order.Hash, () => SecretBytes.Random(RandomLength, vault.Random)).Span);
        return new Served(nonces.Commitment.ToBytes(), Remark: "round");
    }

    private Outcome<Served> Sign(SigningKey account, KeyShare share, byte[] message)
    {
        // Taken first: a refusal below burns the nonces too.
        using var random = key.Sessions.Take(order.Hash);
        if (random is null) return new Refusal(RefusalCode.SessionUnknown, "this node has no unused nonces for this signature");
        using var nonces = SigningNonces.Generate(account.Suite, share, random.Span);
        if (!SigningPackage.Parse(account.Suite.Group, order.Round).Then(package => SigningSession.Of(account, package)).Is(out var session, out var refusal)) return refusal;
        return PublicBytes.Equal(session.Package.Message.Span, message) && session.Package.Commitments.Contains(nonces.Commitment)
            ? new Served(session.Sign(share, nonces).ToBytes(), new Meter(Signatures: 1))
            : new Refusal(RefusalCode.SessionMismatch, "the package has another message than the approved one, or other nonces than this node's");
    }
}
