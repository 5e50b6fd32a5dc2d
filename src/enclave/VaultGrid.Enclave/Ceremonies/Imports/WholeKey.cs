using VaultGrid.Crypto.Groups;

namespace VaultGrid.Enclave;

/// <summary>The private key of an import, where the dealer needs nobody else for it. The caller disposes of it.</summary>
internal static class WholeKey
{
    /// <summary>An account of a copied key.</summary>
    public static Outcome<SecretScalar> FromSeed(Seed seed, DerivationPath path) =>
        seed.Derive(path)
            .Then(account =>
            {
                using (account)
                    return PrimeGroup.Secp256k1.DecodeSecret(account.PrivateKey.Scalar.Clone());
            });

    /// <summary>A key from outside, as it was sealed for this request to this node's wrap key.</summary>
    public static Outcome<SecretScalar> FromBox(ImportKeyRequest request, VaultState state)
    {
        if (state.WrapKeyFor(request.KeyId) is not { } wrap || !wrap.Scalar.TryTake(out var scalar))
            return new Refusal(
                RefusalCode.StateConflict,
                $"this enclave has no wrap key for '{request.KeyId}': fetch one, and make a new request"
            );
        using (scalar)
        {
            using var wrapKey = P256AgreementKey.Import(scalar.Value).Value;
            var (header, box) = (request.BoxHeader(), ((ImportSource.Outside)request.Source).Box);
            if (!SealedBox.Open(wrapKey, header, header, box.Span).Then(PrimeGroup.Secp256k1.DecodeSecret).Is(out var key, out _))
                return new Refusal(
                    RefusalCode.RequestMalformed,
                    "the box holds no key that was sealed for this request to this node's wrap key"
                );
            if (PublicBytes.Equal(key.TimesGenerator().Bytes, request.Account.PublicKey.Compressed))
                return key;
            key.Dispose();
            return new Refusal(RefusalCode.RequestMalformed, "the sealed key is not the one of the request's extended public key");
        }
    }
}
