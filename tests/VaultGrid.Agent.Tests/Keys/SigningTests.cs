using System.Security.Cryptography;

namespace VaultGrid.Agent.Tests;

public sealed class SigningTests(AgentGrid grid)
{
    [Theory]
    [InlineData(MasterKeyKind.Rsa2048)]
    [InlineData(MasterKeyKind.Rsa3072)]
    public async Task Rsa_domain_signs_a_DigestInfo_of_each_hash_and_decrypts_OAEP(MasterKeyKind kind)
    {
        var key = await FindAsync(await grid.DomainAsync(kind));
        using var rsa = RSA.Create();
        rsa.ImportSubjectPublicKeyInfo(key.SubjectPublicKeyInfo.Span, out _);
        Assert.Equal(kind == MasterKeyKind.Rsa2048 ? 2048 : 3072, rsa.KeySize);
        var message = "a statement"u8.ToArray();

        foreach (var hash in (HashAlgorithmName[])[HashAlgorithmName.SHA256, HashAlgorithmName.SHA384, HashAlgorithmName.SHA512])
        {
            var signed = await SignAsync(
                    key,
                    KeyAlgorithm.RsaPkcs1,
                    DigestInfo.Encode(hash, CryptographicOperations.HashData(hash, message))
                )
                .Signed();
            Assert.True(rsa.VerifyData(message, signed.Parts[0].Signature.Span, hash, RSASignaturePadding.Pkcs1));
        }

        var pss = await SignAsync(key, KeyAlgorithm.RsaPss, SHA256.HashData(message)).Signed();
        Assert.True(rsa.VerifyData(message, pss.Parts[0].Signature.Span, HashAlgorithmName.SHA256, RSASignaturePadding.Pss));
        var ciphertext = rsa.Encrypt(message, RSAEncryptionPadding.OaepSHA256);
        Assert.Equal(message, Reveal(await key.Handle.DecryptAsync(ciphertext, default, Cancel)));
        Refused(RefusalCode.InputMalformed, await SignAsync(key, KeyAlgorithm.RsaPkcs1, ciphertext));
        Refused(
            RefusalCode.InputMalformed,
            await key.Handle.DecryptAsync(rsa.Encrypt(message, RSAEncryptionPadding.Pkcs1), default, Cancel)
        );
        Refused(RefusalCode.InputUnsupported, await key.Handle.DecryptAsync(ciphertext, "label"u8.ToArray(), Cancel));
    }

    [Fact]
    public async Task Permitted_shared_key_signs_unattended_at_the_first_path_of_its_policy()
    {
        var key = await FindAsync(
            await grid.ShareAsync(grid.Permitting("signing-ed", [SigningAlgorithm.Ed25519], "m/7/*"), KeyKind.Ed25519)
        );

        var signed = await SignAsync(key, SigningAlgorithm.Ed25519, "hello"u8.ToArray()).Signed();

        Assert.Equal(("signing-ed", "m/7/0", KeyOperations.Sign), (key.Name, key.Path.ToString(), key.OwnCalls));
        Assert.True(Ed25519.Verify(key.PublicKey!.Bytes.Span, "hello"u8, signed.Parts[0].Signature.Span));
    }

    [Theory]
    [InlineData(KeyCustody.Domain)]
    [InlineData(KeyCustody.Shared)]
    public async Task Symmetric_key_decrypts_only_unchanged_input_and_follows_its_next_version(KeyCustody custody)
    {
        var reference = custody == KeyCustody.Domain ? await grid.DomainAsync(MasterKeyKind.Aes256) : await grid.DiseAsync("signing-dise");
        var key = (await FindAsync(reference)).Handle;
        var context = "invoice 17"u8.ToArray();
        using var plaintext = SecretBytes.Take("a secret"u8.ToArray());

        var ciphertext = await key.EncryptAsync(plaintext, context, Cancel).Must();

        Refused(RefusalCode.InputMalformed, await key.DecryptAsync(ciphertext, "invoice 18"u8.ToArray(), Cancel));
        foreach (var at in (int[])[0, 4, 100, ciphertext.Length - 40, ciphertext.Length - 1])
        {
            var changed = ciphertext.ToArray();
            changed[at] ^= 1;
            Refused(RefusalCode.InputMalformed, await key.DecryptAsync(changed, context, Cancel));
        }

        if (reference is KeyReference.OfDomain { Id: var id })
            _ = await grid.Domains.RotateAsync(await grid.Domains.GetAsync(id, Cancel).Must(), newMaster: true, 0, Cancel).Must();
        else
            _ = await grid.Local.SharedKeys.RefreshAsync(
                await grid.Local.SharedKeys.VerifyAsync(key.Description.Birth!.Value, Cancel),
                Cancel
            );
        foreach (var each in (byte[][])[ciphertext, await key.EncryptAsync(plaintext, context, Cancel).Must()])
            Assert.Equal("a secret"u8.ToArray(), Reveal(await key.DecryptAsync(each, context, Cancel)));
    }

    private static byte[] Reveal(Outcome<SecretBytes> outcome)
    {
        using var secret = outcome.Value;
        var bytes = new byte[secret.Length];
        secret.CopyTo(bytes);
        return bytes;
    }

    private Task<AgentKey> FindAsync(KeyReference reference) => grid.Core.Keys.FindAsync(reference.ToString(), Cancel).Must();

    private Task<Outcome<SignResult>> SignAsync(AgentKey key, KeyAlgorithm algorithm, byte[] data) =>
        grid.Core.SignAsync(key, new SignInput(algorithm, data) { Path = key.Path }, "a test", Cancel);
}
