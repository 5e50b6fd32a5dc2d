using System.Security.Cryptography;
using Amazon.KeyManagementService;
using Amazon.KeyManagementService.Model;

namespace VaultGrid.Agent.Tests.Kms;

/// <summary>AWSSDK for .NET encrypts through the agent.</summary>
public sealed class KmsEncryptionTests(AgentGrid grid)
{
    private const string OfDomain = "domain aes-256",
        Shared = "shared symmetric",
        Rsa = "domain rsa-2048";

    private static readonly byte[] Plaintext = "the ledger's password"u8.ToArray();

    private readonly KmsDesk _desk = new(grid);

    [Theory]
    [InlineData(OfDomain)]
    [InlineData(Shared)]
    public async Task Longest_plaintext_comes_back_without_a_key_id(string key)
    {
        using var kms = await _desk.ClientAsync();
        var plaintext = RandomNumberGenerator.GetBytes(4096);

        var encrypted = await kms.EncryptAsync(Encrypting(await _desk.AliasAsync(key), plaintext), Cancel);
        var decrypted = await kms.DecryptAsync(Decrypting(encrypted.CiphertextBlob.ToArray()), Cancel);

        Assert.InRange(encrypted.CiphertextBlob.Length, 4096, 6144);
        Assert.Equal(plaintext, decrypted.Plaintext.ToArray());
        Assert.Equal((encrypted.KeyId, "SYMMETRIC_DEFAULT"), (decrypted.KeyId, decrypted.EncryptionAlgorithm.Value));
    }

    [Theory]
    [InlineData(OfDomain)]
    [InlineData(Shared)]
    public async Task Blob_opens_only_with_its_context(string key)
    {
        using var kms = await _desk.ClientAsync();
        var request = Encrypting(await _desk.AliasAsync(key), Plaintext);
        request.EncryptionContext = new() { ["table"] = "bücher", ["row"] = "17" };
        var blob = (await kms.EncryptAsync(request, Cancel)).CiphertextBlob.ToArray();
        Dictionary<string, string>[] others =
        [
            [],
            new() { ["table"] = "bücher" },
            new() { ["table"] = "bücher", ["row"] = "18" },
            new() { ["table"] = "bücher", ["row1"] = "7" },
        ];

        var decrypted = await kms.DecryptAsync(Decrypting(blob, new() { ["row"] = "17", ["table"] = "bücher" }), Cancel);

        Assert.Equal(Plaintext, decrypted.Plaintext.ToArray());
        foreach (var context in others)
            await Assert.ThrowsAsync<InvalidCiphertextException>(() => kms.DecryptAsync(Decrypting(blob, context), Cancel));
    }

    [Theory]
    [InlineData(OfDomain)]
    [InlineData(Shared)]
    public async Task Changed_blob_is_an_invalid_ciphertext(string key)
    {
        using var kms = await _desk.ClientAsync();
        var blob = (await kms.EncryptAsync(Encrypting(await _desk.AliasAsync(key), Plaintext), Cancel)).CiphertextBlob.ToArray();

        // Bytes 16 to 32 name the key. Every fourth of the others falls into each field.
        var flipped = Enumerable
            .Range(0, blob.Length)
            .Where(at => at is < 16 or >= 32 && at % 4 == 0)
            .Select(at => (byte[])[.. blob[..at], (byte)(blob[at] ^ 1), .. blob[(at + 1)..]]);

        foreach (var changed in flipped.Concat([blob[..^1], blob[..40], blob[..32], [.. blob, 0]]))
            await Assert.ThrowsAsync<InvalidCiphertextException>(() => kms.DecryptAsync(Decrypting(changed), Cancel));
    }

    [Fact]
    public async Task Blob_of_another_key_than_the_named_one_is_refused()
    {
        using var kms = await _desk.ClientAsync();
        var encrypted = await kms.EncryptAsync(Encrypting(await _desk.AliasAsync(OfDomain), Plaintext), Cancel);
        var request = Decrypting(encrypted.CiphertextBlob.ToArray());
        request.KeyId = await _desk.AliasAsync(Shared);

        await Assert.ThrowsAsync<IncorrectKeyException>(() => kms.DecryptAsync(request, Cancel));
    }

    [Fact]
    public async Task Blobs_open_on_another_agent_after_rotation_and_refresh()
    {
        using var kms = await _desk.ClientAsync();
        var domain = await grid.DomainAsync(MasterKeyKind.Aes256);
        var shared = await grid.DiseAsync("kms-refreshed");
        var blobs = new List<byte[]>();
        await EncryptWithBothAsync();

        var before = await grid.Domains.GetAsync(((KeyReference.OfDomain)domain).Id, Cancel).Must();
        _ = await grid.Domains.RotateAsync(before, newMaster: true, oldest: 0, Cancel).Must();
        var sharedKeys = grid.Local.SharedKeys;
        await sharedKeys.RefreshAsync(await sharedKeys.VerifyAsync(((KeyReference.Shared)shared).Hash, Cancel), Cancel);
        await EncryptWithBothAsync();

        await using var second = await grid.StartAgentAsync(_desk.Arguments);
        using var other = KmsDesk.ClientOf(second);
        foreach (var blob in blobs)
        {
            Assert.Equal(Plaintext, (await kms.DecryptAsync(Decrypting(blob), Cancel)).Plaintext.ToArray());
            Assert.Equal(Plaintext, (await other.DecryptAsync(Decrypting(blob), Cancel)).Plaintext.ToArray());
        }

        async Task EncryptWithBothAsync()
        {
            foreach (var key in (KeyReference[])[domain, shared])
                blobs.Add((await kms.EncryptAsync(Encrypting($"alias/{key}", Plaintext), Cancel)).CiphertextBlob.ToArray());
        }
    }

    [Theory]
    [InlineData(OfDomain, "AES_256", null, 32)]
    [InlineData(OfDomain, "AES_128", null, 16)]
    [InlineData(Shared, null, 1024, 1024)]
    public async Task Data_key_is_what_its_blob_decrypts_to(string key, string? spec, int? bytes, int length)
    {
        using var kms = await _desk.ClientAsync();
        var context = new Dictionary<string, string> { ["file"] = "a" };
        var request = new GenerateDataKeyRequest
        {
            KeyId = await _desk.AliasAsync(key),
            KeySpec = spec is null ? null : new DataKeySpec(spec),
            NumberOfBytes = bytes,
            EncryptionContext = context,
        };

        var (first, second) = (await kms.GenerateDataKeyAsync(request, Cancel), await kms.GenerateDataKeyAsync(request, Cancel));
        var decrypted = await kms.DecryptAsync(Decrypting(first.CiphertextBlob.ToArray(), context), Cancel);

        Assert.Equal(length, first.Plaintext.Length);
        Assert.Equal(first.Plaintext.ToArray(), decrypted.Plaintext.ToArray());
        Assert.NotEqual(first.Plaintext.ToArray(), second.Plaintext.ToArray());
    }

    [Fact]
    public async Task Data_key_without_plaintext_is_answered_as_a_blob_alone()
    {
        using var kms = await _desk.ClientAsync();
        var body = $$"""{"KeyId":"{{await _desk.AliasAsync(OfDomain)}}","KeySpec":"AES_256"}""";

        var answer = await new KmsCall("GenerateDataKeyWithoutPlaintext", body).SendAsync(await _desk.AgentAsync());

        Assert.Equal(["CiphertextBlob", "KeyId"], answer.Json.Select(member => member.Key));
        var blob = Convert.FromBase64String((string)answer.Json["CiphertextBlob"]!);
        Assert.Equal(32, (await kms.DecryptAsync(Decrypting(blob), Cancel)).Plaintext.Length);
    }

    [Fact]
    public async Task RSA_key_decrypts_what_the_agent_or_anybody_encrypted()
    {
        using var kms = await _desk.ClientAsync();
        var alias = await _desk.AliasAsync(Rsa);
        var request = Encrypting(alias, Plaintext);
        request.EncryptionAlgorithm = EncryptionAlgorithmSpec.RSAES_OAEP_SHA_256;
        using var rsa = RSA.Create();
        rsa.ImportSubjectPublicKeyInfo((await kms.GetPublicKeyAsync(new() { KeyId = alias }, Cancel)).PublicKey.ToArray(), out _);

        Assert.Equal(Plaintext, await DecryptAsync((await kms.EncryptAsync(request, Cancel)).CiphertextBlob.ToArray()));
        Assert.Equal(Plaintext, await DecryptAsync(rsa.Encrypt(Plaintext, RSAEncryptionPadding.OaepSHA256)));
        await Assert.ThrowsAsync<InvalidCiphertextException>(() => DecryptAsync(rsa.Encrypt(Plaintext, RSAEncryptionPadding.Pkcs1)));

        async Task<byte[]> DecryptAsync(byte[] blob)
        {
            var decrypting = Decrypting(blob);
            (decrypting.KeyId, decrypting.EncryptionAlgorithm) = (alias, request.EncryptionAlgorithm);
            return (await kms.DecryptAsync(decrypting, Cancel)).Plaintext.ToArray();
        }
    }

    [Theory]
    [InlineData("domain ed25519", "Encrypt", """ "Plaintext":"AA==" """, "InvalidKeyUsageException")]
    [InlineData(Rsa, "Encrypt", """ "Plaintext":"AA==" """, "InvalidKeyUsageException")]
    [InlineData(Rsa, "Encrypt", """ "Plaintext":"AA==","EncryptionAlgorithm":"RSAES_OAEP_SHA_1" """, "InvalidKeyUsageException")]
    [InlineData(
        Rsa,
        "Encrypt",
        """ "Plaintext":"AA==","EncryptionAlgorithm":"RSAES_OAEP_SHA_256","EncryptionContext":{"a":"b"} """,
        "ValidationException"
    )]
    [InlineData(Rsa, "GenerateDataKey", """ "KeySpec":"AES_256" """, "InvalidKeyUsageException")]
    [InlineData(OfDomain, "GenerateDataKey", """ "KeySpec":"AES_256","NumberOfBytes":32 """, "ValidationException")]
    [InlineData(OfDomain, "GenerateDataKey", """ "KeySpec":"AES_256","Recipient":{} """, "ValidationException")]
    [InlineData(OfDomain, "GenerateDataKey", """ "KeySpec":"AES_256","DryRun":true """, "DryRunOperationException")]
    [InlineData(OfDomain, "Decrypt", """ "CiphertextBlob":"AA==" """, "InvalidCiphertextException")]
    [InlineData(OfDomain, "GetPublicKey", """ "GrantTokens":["ignored"] """, "UnsupportedOperationException")]
    public async Task Unfit_call_is_refused(string key, string operation, string members, string code)
    {
        var call = new KmsCall(operation, $$"""{"KeyId":"{{await _desk.AliasAsync(key)}}",{{members}}}""");

        Assert.Equal((400, code), (await call.SendAsync(await _desk.AgentAsync())).Error);
    }

    [Fact]
    public async Task Plaintext_too_long_for_RSA_is_refused()
    {
        using var kms = await _desk.ClientAsync();
        var request = Encrypting(await _desk.AliasAsync(Rsa), new byte[191]);
        request.EncryptionAlgorithm = EncryptionAlgorithmSpec.RSAES_OAEP_SHA_256;

        var refused = await Assert.ThrowsAnyAsync<AmazonKeyManagementServiceException>(() => kms.EncryptAsync(request, Cancel));

        Assert.Contains("1 to 190 bytes, not 191", refused.Message, StringComparison.Ordinal);
    }

    private static EncryptRequest Encrypting(string key, byte[] plaintext) =>
        new() { KeyId = key, Plaintext = new MemoryStream(plaintext) };

    private static DecryptRequest Decrypting(byte[] blob, Dictionary<string, string>? context = null) =>
        new() { CiphertextBlob = new MemoryStream(blob), EncryptionContext = context };

    [Fact]
    public async Task Random_bytes_need_a_length_and_no_key()
    {
        using var kms = await _desk.ClientAsync();

        var (one, other) = (await kms.GenerateRandomAsync(24, Cancel), await kms.GenerateRandomAsync(24, Cancel));

        Assert.Equal(24, one.Plaintext.Length);
        Assert.NotEqual(one.Plaintext.ToArray(), other.Plaintext.ToArray());
        Assert.Equal((400, "ValidationException"), (await new KmsCall("GenerateRandom", "{}").SendAsync(await _desk.AgentAsync())).Error);
    }
}
