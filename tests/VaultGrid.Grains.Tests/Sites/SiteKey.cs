using System.Security.Cryptography;
using VaultGrid.Client.Secrets;

namespace VaultGrid.Grains.Tests.Sites;

/// <summary>A key across sites, as a client uses it who verifies every answer.</summary>
internal sealed class SiteKey(TestSites sites, VerifiedKey key)
{
    public Hash256 Hash => key.Key;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static async Task<SiteKey> OpenAsync(TestSites sites, Hash256 key) =>
        new(sites, (await sites.CallerAt(1).VerifyAsync(key, Cancellation)).Value);

    /// <summary>Signs at a site. A key that encrypts does that there, and decrypts at <paramref name="back"/> if one is named.</summary>
    public async Task UseAsync(int at, int? back = null)
    {
        if (key.Birth.Kind != KeyKind.Dise)
        {
            Assert.Null((await sites.CallerAt(at).SignAsync(key, NewMessage(), Cancellation)).Refusal);
            return;
        }

        using var secret = SecretBytes.Take("a secret"u8.ToArray());
        var ciphertext = (await sites.CallerAt(at).EncryptAsync(key, secret, Cancellation)).Value.Value;
        if (back is not { } site)
            return;
        using var plain = (await sites.CallerAt(site).DecryptAsync(key, ciphertext, Cancellation)).Value.Value;
        var opened = new byte[plain.Length];
        plain.CopyTo(opened);
        Assert.Equal("a secret"u8.ToArray(), opened);
    }

    /// <summary>A signed call for a signature, which any site may be brought.</summary>
    public KeyCall NewCall() =>
        OwnCall.Sign(
            sites.Identity,
            SignParameters.Action,
            key.Key,
            key.Cluster,
            key.Clusters,
            NewMessage().ToBytes(),
            null,
            TestClock.Now
        );

    private SignParameters NewMessage()
    {
        var algorithm = key.Birth.Kind.Algorithm()!.Value;
        TaprootTweak? tweak = algorithm == SigningAlgorithm.Taproot ? TaprootTweak.None : null;
        return new SignParameters(new SigningSubject.Message(algorithm, RandomNumberGenerator.GetBytes(32), tweak), DerivationPath.Master);
    }
}
