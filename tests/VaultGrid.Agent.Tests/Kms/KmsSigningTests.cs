using System.Security.Cryptography;
using System.Text.RegularExpressions;
using Amazon.KeyManagementService;
using Amazon.KeyManagementService.Model;
using SignRequest = Amazon.KeyManagementService.Model.SignRequest;

namespace VaultGrid.Agent.Tests.Kms;

/// <summary>AWSSDK for .NET signs through the agent, and OpenSSL checks the signatures.</summary>
public sealed partial class KmsSigningTests(AgentGrid grid)
{
    private const string Ecdsa = "ECDSA_SHA_256";

    private static readonly byte[] Message = "release 1.4.0"u8.ToArray();

    private readonly KmsDesk _desk = new(grid);

    [Theory]
    [InlineData("shared ecdsa", "ECC_SECG_P256K1", Ecdsa)]
    [InlineData("shared ecdsa-p256", "ECC_NIST_P256", Ecdsa)]
    [InlineData("shared ed25519", "ECC_NIST_EDWARDS25519", "ED25519_SHA_512")]
    [InlineData("domain ecdsa-secp256k1", "ECC_SECG_P256K1", Ecdsa)]
    [InlineData("domain ecdsa-p256", "ECC_NIST_P256", Ecdsa)]
    [InlineData("domain ed25519", "ECC_NIST_EDWARDS25519", "ED25519_SHA_512")]
    [InlineData("domain rsa-2048", "RSA_2048", "RSASSA_PSS_SHA_256")]
    [InlineData("domain rsa-2048", "RSA_2048", "RSASSA_PSS_SHA_384")]
    [InlineData("domain rsa-2048", "RSA_2048", "RSASSA_PSS_SHA_512")]
    [InlineData("domain rsa-2048", "RSA_2048", "RSASSA_PKCS1_V1_5_SHA_256")]
    [InlineData("domain rsa-2048", "RSA_2048", "RSASSA_PKCS1_V1_5_SHA_384")]
    [InlineData("domain rsa-2048", "RSA_2048", "RSASSA_PKCS1_V1_5_SHA_512")]
    public async Task Signature_verifies_under_the_public_key(string key, string spec, string algorithm)
    {
        using var kms = await _desk.ClientAsync();
        var alias = await _desk.AliasAsync(key);
        var publicKey = await kms.GetPublicKeyAsync(new() { KeyId = alias }, Cancel);

        var signed = await kms.SignAsync(Signing(alias, algorithm, Message), Cancel);

        Assert.Equal((spec, "SIGN_VERIFY"), (publicKey.KeySpec.Value, publicKey.KeyUsage.Value));
        Assert.Contains(algorithm, publicKey.SigningAlgorithms);
        Assert.Equal((publicKey.KeyId, algorithm), (signed.KeyId, signed.SigningAlgorithm.Value));
        Assert.True(Verifies(publicKey, algorithm, signed));
        Assert.True((await kms.VerifyAsync(Verifying(signed, Message), Cancel)).SignatureValid);
        await Assert.ThrowsAsync<KMSInvalidSignatureException>(() => kms.VerifyAsync(Verifying(signed, [.. Message, 0]), Cancel));
        signed.Signature = new MemoryStream([0x30, 0x80, 1]);
        await Assert.ThrowsAsync<KMSInvalidSignatureException>(() => kms.VerifyAsync(Verifying(signed, Message), Cancel));
    }

    [Theory]
    [InlineData("shared ecdsa", Ecdsa)]
    [InlineData("domain rsa-2048", "RSASSA_PKCS1_V1_5_SHA_384")]
    public async Task Digest_is_not_hashed_again(string key, string algorithm)
    {
        using var kms = await _desk.ClientAsync();
        var alias = await _desk.AliasAsync(key);
        var request = Signing(alias, algorithm, CryptographicOperations.HashData(HashOf(algorithm), Message));
        request.MessageType = MessageType.DIGEST;

        var signed = await kms.SignAsync(request, Cancel);

        Assert.True(Verifies(await kms.GetPublicKeyAsync(new() { KeyId = alias }, Cancel), algorithm, signed));
    }

    [Fact]
    public async Task Signatures_on_P256_have_a_low_s()
    {
        using var kms = await _desk.ClientAsync();
        var alias = await _desk.AliasAsync("domain ecdsa-p256");
        var publicKey = await kms.GetPublicKeyAsync(new() { KeyId = alias }, Cancel);

        var all = await Task.WhenAll(Enumerable.Range(0, 24).Select(_ => kms.SignAsync(Signing(alias, Ecdsa, Message), Cancel)));

        Assert.All(all, signed =>
        {
            // A high s has its top bit set, and so takes 33 bytes.
            var der = signed.Signature.ToArray();
            Assert.InRange(der[der[3] + 5], 1, 32);
            Assert.True(Verifies(publicKey, Ecdsa, signed));
        });
    }

    [Fact]
    public async Task Verify_takes_a_high_s_on_secp256k1()
    {
        using var kms = await _desk.ClientAsync();
        var signed = await kms.SignAsync(Signing(await _desk.AliasAsync("domain ecdsa-secp256k1"), Ecdsa, Message), Cancel);
        var low = EcdsaSignature.FromDer(signed.Signature.ToArray()).Value;
        var order = Number(Convert.FromHexString("FFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFEBAAEDCE6AF48A03BBFD25E8CD0364141"));
        var high = EcdsaSignature.FromCompact([.. low.R, .. (order - Number(low.S)).ToByteArray(true, true)]).Value;
        signed.Signature = new MemoryStream(high.ToDer());

        Assert.False(high.IsLowS);
        Assert.True((await kms.VerifyAsync(Verifying(signed, Message), Cancel)).SignatureValid);

        static System.Numerics.BigInteger Number(ReadOnlySpan<byte> bytes) => new(bytes, isUnsigned: true, isBigEndian: true);
    }

    [Theory]
    [InlineData("copied")]
    [InlineData("dealt")]
    public async Task Attended_key_signs_the_same_call_after_approval(string key)
    {
        using var kms = await _desk.ClientAsync();
        var alias = await _desk.AliasAsync(key);

        var id = await FiledAsync(Message);
        Assert.Equal(id, await FiledAsync(Message));
        await grid.ApproveAsync(id);
        var signed = await kms.SignAsync(Signing(alias, Ecdsa, Message), Cancel);

        Assert.True(Verifies(await kms.GetPublicKeyAsync(new() { KeyId = alias }, Cancel), Ecdsa, signed));
        Assert.NotEqual(id, await FiledAsync([.. Message, 0]));

        async Task<string> FiledAsync(byte[] message)
        {
            var denied = await Assert.ThrowsAsync<AmazonKeyManagementServiceException>(() =>
                kms.SignAsync(Signing(alias, Ecdsa, message), Cancel)
            );
            Assert.Equal("AccessDeniedException", denied.ErrorCode);
            Assert.Matches(FiledRequest(), denied.Message);
            return FiledRequest().Match(denied.Message).Groups[1].Value;
        }
    }

    [Fact]
    public async Task Dry_run_files_no_request()
    {
        using var kms = await _desk.ClientAsync();
        var request = Signing(await _desk.AliasAsync("copied"), Ecdsa, "dry"u8.ToArray());
        request.DryRun = true;

        await Assert.ThrowsAsync<DryRunOperationException>(() => kms.SignAsync(request, Cancel));
    }

    [Theory]
    [InlineData("domain ecdsa-p256", "ECDSA_SHA_384", "RAW", "InvalidKeyUsageException", "signs only with ECDSA_SHA_256")]
    [InlineData("domain aes-256", Ecdsa, "RAW", "InvalidKeyUsageException", "doesn't sign")]
    [InlineData("domain ecdsa-p256", Ecdsa, "DIGEST", "ValidationException", "has 32 bytes, not 13")]
    [InlineData("domain ecdsa-p256", Ecdsa, "EXTERNAL_MU", "ValidationException", "RAW or DIGEST")]
    [InlineData("domain ed25519", "ED25519_SHA_512", "DIGEST", "ValidationException", "needs the MessageType RAW")]
    [InlineData("transactions", Ecdsa, "RAW", "NotFoundException", "signs only with ethereum-transaction")]
    public async Task Unfit_call_is_refused_with_its_reason(string key, string algorithm, string messageType, string code, string reason)
    {
        using var kms = await _desk.ClientAsync();
        var request = Signing(await _desk.AliasAsync(key), algorithm, Message);
        request.MessageType = messageType;

        var refused = await Assert.ThrowsAnyAsync<AmazonKeyManagementServiceException>(() => kms.SignAsync(request, Cancel));

        Assert.Equal(code, refused.ErrorCode);
        Assert.Contains(reason, refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Ethers_signer_pays_on_anvil()
    {
        string[] arguments =
        [
            "kms-signer.mjs",
            (await _desk.AgentAsync()).Address("kms").ToString(),
            KmsDesk.AccessKey,
            KmsDesk.Secret,
            await _desk.AliasAsync("shared ecdsa"),
        ];

        var run = await Command.RunAsync("node", arguments, Repository.PathOf("tests", "independent"));

        Assert.True(run.ExitCode == 0, run.Error);
        Assert.Equal("paid\nmessage signed\nclock corrected\n", run.Output);
    }

    private static SignRequest Signing(string key, string algorithm, byte[] message) =>
        new()
        {
            KeyId = key,
            SigningAlgorithm = algorithm,
            Message = new MemoryStream(message),
        };

    private static VerifyRequest Verifying(SignResponse signed, byte[] message) =>
        new()
        {
            KeyId = signed.KeyId,
            SigningAlgorithm = signed.SigningAlgorithm,
            Message = new MemoryStream(message),
            Signature = new MemoryStream(signed.Signature.ToArray()),
        };

    private static HashAlgorithmName HashOf(string algorithm) => new($"SHA{algorithm[^3..]}");

    private static bool Verifies(GetPublicKeyResponse key, string algorithm, SignResponse signed)
    {
        var (info, signature) = (key.PublicKey.ToArray(), signed.Signature.ToArray());
        if (algorithm == "ED25519_SHA_512")
            return Convert.ToHexStringLower(info[..12]) == "302a300506032b6570032100"
                && Ed25519.Verify(info.AsSpan(12), Message, signature);
        if (algorithm == Ecdsa)
        {
            using var ecdsa = ECDsa.Create();
            ecdsa.ImportSubjectPublicKeyInfo(info, out _);
            return ecdsa.VerifyData(Message, signature, HashAlgorithmName.SHA256, DSASignatureFormat.Rfc3279DerSequence);
        }

        using var rsa = RSA.Create();
        rsa.ImportSubjectPublicKeyInfo(info, out _);
        var padding = algorithm.Contains("PSS", StringComparison.Ordinal) ? RSASignaturePadding.Pss : RSASignaturePadding.Pkcs1;
        return rsa.VerifyData(Message, signature, HashOf(algorithm), padding);
    }

    [GeneratedRegex(@"request (\S+) awaits approval")]
    private static partial Regex FiledRequest();
}
