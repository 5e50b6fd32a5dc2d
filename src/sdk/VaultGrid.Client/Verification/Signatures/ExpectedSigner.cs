namespace VaultGrid.Client;

/// <summary>The key that a signature must verify under.</summary>
/// <param name="KeyAt">Derives its public keys; null if they are unknown, so that only the key in the answer is left.</param>
/// <param name="Unverified">The text of <see cref="VerifiedSignature.Unverified"/>.</param>
internal sealed record ExpectedSigner(Func<DerivationPath, Outcome<PublicKeyInfo>>? KeyAt, string? Unverified = null)
{
    /// <summary>The hash of its creation record, where a request names it.</summary>
    public Hash256? Key { get; init; }

    public static ExpectedSigner Unknown(string why) => new(null, $"which key signed: {why}");

    public static ExpectedSigner Below(ExtendedPublicKey account, DerivationPath origin) =>
        new(path =>
            path.StartsWith(origin)
                ? account.Derive(path.Steps[origin.Depth..]).Then(PublicKeyInfo.Of)
                : new Refusal(RefusalCode.InputMalformed, $"the path {path} does not lie under {origin}")
        );

    /// <summary>The same key, for a signature whose request isn't at hand.</summary>
    public ExpectedSigner WithoutRequest(string why) =>
        this with
        {
            Unverified = Unverified is null ? $"what was asked: {why}" : $"what was asked: {why}; {Unverified}",
        };
}

/// <summary>A source of keys that verifies their public side by the hash of the creation record alone, so it needs no pins.</summary>
internal interface ISignerSource
{
    Task<Outcome<ExpectedSigner>> FindSignerAsync(Hash256 key, CancellationToken cancellationToken);
}
