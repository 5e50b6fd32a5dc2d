using System.Security.Cryptography;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Effects;

namespace VaultGrid.Node;

/// <summary>Signs with a user's key what its devices approved and its rules permit, as the node's own decoders read it.</summary>
internal sealed class UserSigner(NodeVault vault, AdmittedOrder order, UserKey key)
{
    public Outcome<Served> Sign(Signable subject)
    {
        if (order.Target.Revision < key.Since || order.Target.Revision > order.Account.Revision)
            return new Refusal(RefusalCode.StateStale, $"'{key.View.Name}' or its rules have changed since this was approved");
        if (key.Rules is null && order.MissingQuorum is { } missing)
            return missing;
        if (!Signs(subject))
            return new Refusal(
                RefusalCode.PolicyAlgorithm,
                $"'{key.View.Name}' does not sign with {subject.Algorithm.Name()}{(key.Rules is null ? "" : ": it has rules")}"
            );
        if (!subject.Explain(key.Rules?.Rules.Book).Is(out var reading, out var refusal))
            return refusal;

        // Devices took change for change because of this account: it has to be the key's own. Only imported keys have one at m.
        if (
            subject.Account is { } named
            && !(
                named.Depth > 0
                && key.ExtendedPublic(new DerivationPath(subject.Path.Steps[..named.Depth])).Is(out var own, out _)
                && named.Equals(own)
            )
        )
            return new Refusal(RefusalCode.RequestMalformed, $"what is asked names an account that isn't the key's own at {subject.Path}");
        if (key.View.IsSharedEcdsa())
        {
            var signer = new EcdsaSigner(vault, order, key, count: () => Forbidden(reading, isCounted: true));
            return EcdsaExchange
                .PartOf(key.View, subject, reading)
                .Then(part => Forbidden(reading, isCounted: false) ?? signer.Advance(part));
        }

        if (key.View.IsShared)
        {
            // Every holder is asked for nonces, and only those that then sign are to count the payment.
            return FrostPart
                .Of(key.View, subject, reading)
                .Then(parts => Forbidden(reading, isCounted: order.Round.Length > 0) ?? new ShareSigner(vault, order, key).Advance(parts));
        }

        if (Forbidden(reading, isCounted: true) is { } forbidden)
            return forbidden;
        return new Served(
            new Several<PartSignature>([.. reading.Parts.Select(SignPart)]).ToBytes(),
            new Meter(Signatures: (uint)reading.Parts.Length)
        );
    }

    private Refusal? Forbidden(SigningReading reading, bool isCounted) =>
        key.Rules is null
            ? null
            : RuleGate
                .Admit(new RuledUserKey(order.Account, key, vault.Now, vault.State.RestoredAt) { IsCounting = isCounted }, reading, Asker())
                .Refusal;

    // Devices stand where policies have administrators.
    private RuleAsker Asker() =>
        new(
            order.Hash,
            [.. order.Approvers.Select(member => new PolicyAdmin(CertificateIdentity.Admin(member.Number).Uri, member.Card.Identity.Id))]
        );

    // These keys list no algorithms, so a new family would be signed under rules that were written without it.
    private bool Signs(Signable subject) =>
        subject.IsRaw
            ? key.Rules is null && (key.View.IsShared || subject.Algorithm is SigningAlgorithm.EcdsaSecp256k1 or SigningAlgorithm.Taproot)
            : subject.Algorithm.Family() is not SignOnlyFamily;

    private PartSignature SignPart(SigningPart part)
    {
        // Hedged by the instruction instead of fresh bytes: one that comes again, because its answer was lost, gets the very same
        // signature.
        using var hedge = HkdfSha256.Derive(key.Secret, order.Hash.ToArray(), "VaultGrid/v1/remote-hedge\0"u8, SHA256.HashSizeInBytes);
        using var account = key.Derive(part.Path);
        if (part.Tweak is not { } tweak)
        {
            var signature = account.PrivateKey.Sign(part.Digest.ToArray(), hedge.Span);
            return new PartSignature(account.PublicKey.Compressed.ToArray(), [.. signature.Compact, (byte)signature.RecoveryId!.Value]);
        }

        using var pair = KeySigner.TaprootPair(account, tweak);
        return new PartSignature(pair.PublicKey.Bytes.ToArray(), pair.Sign(part.Digest.ToArray(), hedge.Span));
    }
}
