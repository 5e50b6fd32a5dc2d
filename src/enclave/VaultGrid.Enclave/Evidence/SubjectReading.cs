using VaultGrid.Model.Effects;

namespace VaultGrid.Enclave;

/// <summary>
/// What a request or a call has signed, where that lies in the document beside it: read here, from the document's own bytes.
/// </summary>
internal static class SubjectReading
{
    private static readonly ReadingMemory Memory = new();

    /// <summary>Reads the document, and checks that the policy lets the key sign all of it.</summary>
    /// <param name="asked">The document, by its hash.</param>
    /// <param name="at">The path that was asked for.</param>
    /// <param name="document">What came beside it.</param>
    /// <param name="key">The key that is to sign.</param>
    /// <param name="accountAt">The key's extended public key at a path.</param>
    public static Outcome<SigningReading> Of(
        SigningSubject.Document asked,
        DerivationPath at,
        ReadOnlyMemory<byte> document,
        VaultKey key,
        Func<DerivationPath, Outcome<ExtendedPublicKey>> accountAt
    )
    {
        var policy = key.Policies.Current;
        if (!Documents.Check(Hash256.Sha256(document.Span), asked.Hash, "document").Is(out _, out var refusal))
            return refusal;
        if (!policy.Allows(asked.Algorithm))
            return policy.CheckUse(asked.Algorithm, at).Refusal!;

        // Approvers took change for change because of this account: it has to be the key's own.
        if (asked.Account is { } named)
        {
            if (
                named.Depth > at.Depth
                || !accountAt(new DerivationPath(at.Steps[..named.Depth])).Is(out var own, out refusal)
                || !own.Equals(named)
            )
                return new Refusal(RefusalCode.RequestMalformed, $"what is asked names an account that isn't the key's own at {at}");
        }

        if (!Memory.Read(asked, at, document.Span, policy.Rules?.Book ?? TokenBook.BuiltIn).Is(out var reading, out refusal))
            return refusal;
        if (asked.Account is { Depth: 0 } && !MovableAccounts.CheckNetwork(key.Birth, reading).Is(out _, out refusal))
            return refusal;

        // Coins that return to where the key may not sign would be stuck.
        foreach (var path in reading.Parts.Select(part => part.Path).Concat(reading.Returns))
        {
            if (!policy.CheckUse(asked.Algorithm, path).Is(out _, out refusal))
                return refusal;
        }

        return reading;
    }

    /// <summary>The same for what replaces an approved transaction, or fills a gap below it, within the approved fee.</summary>
    /// <param name="approved">The transaction that was approved.</param>
    /// <param name="hash">What the replacement is named by.</param>
    /// <param name="document">The replacement.</param>
    /// <param name="key">The key that is to sign.</param>
    /// <param name="accountAt">The key's extended public key at a path.</param>
    public static Outcome<SigningReading> OfReplacement(
        ApprovedTransaction approved,
        Hash256 hash,
        ReadOnlyMemory<byte> document,
        VaultKey key,
        Func<DerivationPath, Outcome<ExtendedPublicKey>> accountAt
    )
    {
        var path = approved.Request.Path;
        if (!Of(approved.Subject, path, approved.Bytes, key, accountAt).Is(out var first, out var refusal))
            return refusal;
        if (!Of(approved.Subject with { Hash = hash }, path, document, key, accountAt).Is(out var next, out refusal))
            return refusal;
        return approved.FillsGap
            ? accountAt(path).Then(account => GapFilling.Check(approved, first, document.Span, next, account.PublicKey))
            : key.Material.SignerAt(path).Then(signer => Replacement.Check(approved, first, document.Span, next, signer));
    }
}
