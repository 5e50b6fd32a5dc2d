using System.Text;
using VaultGrid.Crypto;

namespace VaultGrid.Model.Tests.Requests;

public sealed class P256RequestTests
{
    private const string Digest = "0x2cf24dba5fb0a30e26e83b2ac5b9e29e1b161e5c1fa7425e73043362938b9824";

    private static readonly SigningSubject.Message Subject = new(SigningAlgorithm.EcdsaP256, Hex.Decode(Digest), null);

    [Fact]
    public void Request_has_a_digest_of_32_bytes()
    {
        var request = (SignRequest)RequestSamples.All["sign-schnorr"] with { Subject = Subject };
        var text = Encoding.UTF8.GetString(RequestDocument.Of(request).Utf8.Span);
        Assert.Contains("\"algorithm\":\"ecdsa-p256\"", text, StringComparison.Ordinal);
        Assert.Contains($"\"digest\":\"{Digest}\"", text, StringComparison.Ordinal);
        Assert.Equal(Subject, ((SignRequest)RequestDocument.Parse(Encoding.UTF8.GetBytes(text)).Value.Request).Subject);
        Assert.NotNull(RequestDocument.Parse(Encoding.UTF8.GetBytes(text.Replace(Digest, Digest[..^2], StringComparison.Ordinal))).Refusal);
    }

    [Fact]
    public void Raw_digests_of_one_curve_allow_nothing_on_the_other()
    {
        var policy = KeyPolicyTests.Policy();
        Assert.False((policy with { Algorithms = [SigningAlgorithm.EcdsaSecp256k1] }).Allows(SigningAlgorithm.EcdsaP256));
        Assert.Equal(
            [SigningAlgorithm.EcdsaP256],
            Enum.GetValues<SigningAlgorithm>().Where((policy with { Algorithms = [SigningAlgorithm.EcdsaP256] }).Allows)
        );
    }
}
