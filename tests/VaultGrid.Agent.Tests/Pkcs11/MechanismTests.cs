using System.Security.Cryptography;
using Net.Pkcs11Interop.Common;
using Net.Pkcs11Interop.HighLevelAPI;
using static VaultGrid.Agent.Tests.Pkcs11.LoadedModule;

namespace VaultGrid.Agent.Tests.Pkcs11;

/// <summary>Every mechanism through module, agent and grid. OpenSSL and libsodium judge the results.</summary>
[Collection<TokenTurns>]
public sealed class MechanismTests(AgentGrid grid) : IAsyncLifetime
{
    private const CKM Eddsa = (CKM)0x1057;

    private static readonly byte[] Message = "a message that is longer than one block of SHA-256, so that it takes two"u8.ToArray();

    private TokenSite _site = null!;
    private LoadedModule _module = null!;

    public async ValueTask InitializeAsync()
    {
        _site = await TokenSite.OfAsync(grid);
        _module = new LoadedModule(_site.Socket);
    }

    public ValueTask DisposeAsync()
    {
        _module?.Dispose();
        return ValueTask.CompletedTask;
    }

    [Theory]
    [InlineData("vaultgrid", 20)]
    [InlineData("vaultgrid", 32)]
    [InlineData("vaultgrid", 48)]
    [InlineData("vaultgrid-secp256k1", 32)]
    [InlineData("vaultgrid-secp256k1", 64)]
    public void Ecdsa_signs_a_digest_of_any_length(string token, int length)
    {
        var key = token == "vaultgrid" ? _site.Shared : _site.Secp256k1;
        var digest = SHA512.HashData(Message)[..length];

        var signature = SignAndVerify(token, key, Mechanism(CKM.CKM_ECDSA), digest);

        using var ecdsa = ECDsa.Create();
        ecdsa.ImportSubjectPublicKeyInfo(key.SubjectPublicKeyInfo.Span, out _);
        Assert.True(ecdsa.VerifyHash(digest, signature));
    }

    [Fact]
    public void Eddsa_signs_the_message_itself()
    {
        var signature = SignAndVerify("vaultgrid-ed25519", _site.Ed25519, Mechanism(Eddsa), Message);
        Assert.True(Ed25519.Verify(_site.Ed25519.PublicKey!.Bytes.Span, Message, signature));
    }

    [Theory]
    [InlineData("SHA256")]
    [InlineData("SHA384")]
    [InlineData("SHA512")]
    public void Rsa_signs_a_digest_info(string name)
    {
        var hash = new HashAlgorithmName(name);
        var input = DigestInfo.Encode(hash, CryptographicOperations.HashData(hash, Message));

        var signature = SignAndVerify("vaultgrid", _site.Rsa, Mechanism(CKM.CKM_RSA_PKCS), input);

        using var rsa = PublicRsa();
        Assert.True(rsa.VerifyData(Message, signature, hash, RSASignaturePadding.Pkcs1));
    }

    [Theory]
    [InlineData(CKM.CKM_RSA_PKCS_PSS)]
    [InlineData(CKM.CKM_SHA256_RSA_PKCS_PSS)]
    public void Rsa_signs_with_pss(CKM type)
    {
        var signature = SignAndVerify(
            "vaultgrid",
            _site.Rsa,
            Pss(type, salt: 32),
            type == CKM.CKM_RSA_PKCS_PSS ? SHA256.HashData(Message) : Message
        );

        using var rsa = PublicRsa();
        Assert.True(rsa.VerifyData(Message, signature, HashAlgorithmName.SHA256, RSASignaturePadding.Pss));
    }

    [Fact]
    public void An_object_has_a_size()
    {
        using var session = _module.Open();
        Assert.InRange(session.GetObjectSize(Pair(session, _site.Rsa.Name).Public), 256UL, 4096UL);
    }

    [Fact]
    public void A_document_beyond_the_sockets_limit_is_signed_in_parts()
    {
        var document = RandomNumberGenerator.GetBytes(300_000);
        using var session = _module.Open();
        var key = Pair(session, _site.P256.Name);

        var signature = session.Sign(Mechanism(CKM.CKM_ECDSA_SHA256), key.Private, new MemoryStream(document), 1000);

        session.Verify(Mechanism(CKM.CKM_ECDSA_SHA256), key.Public, new MemoryStream(document), signature, out var isValid, 777);
        Assert.True(isValid);
        using var ecdsa = ECDsa.Create();
        ecdsa.ImportSubjectPublicKeyInfo(_site.P256.SubjectPublicKeyInfo.Span, out _);
        Assert.True(ecdsa.VerifyData(document, signature, HashAlgorithmName.SHA256));
    }

    [Theory]
    [InlineData(CKM.CKM_SHA256, "SHA256")]
    [InlineData(CKM.CKM_SHA384, "SHA384")]
    [InlineData(CKM.CKM_SHA512, "SHA512")]
    public void Digests_equal_OpenSSLs_at_every_length_of_three_blocks(CKM type, string name)
    {
        using var session = _module.Open();
        for (var length = 0; length <= 384; length++)
        {
            var data = RandomNumberGenerator.GetBytes(length);
            Assert.Equal(CryptographicOperations.HashData(new(name), data), session.Digest(Mechanism(type), new MemoryStream(data), 7));
        }
    }

    [Fact]
    public void Oaep_decrypts_what_OpenSSL_or_the_module_encrypted()
    {
        using var session = _module.Open();
        using var rsa = PublicRsa();
        var key = Pair(session, _site.Rsa.Name);

        Assert.Equal(Message, session.Decrypt(Oaep(), key.Private, rsa.Encrypt(Message, RSAEncryptionPadding.OaepSHA256)));
        Assert.Equal(Message, session.Decrypt(Oaep(), key.Private, session.Encrypt(Oaep(), key.Public, Message)));
    }

    [Fact]
    public void Rsa_refuses_input_and_parameters_that_enclaves_do_not_take()
    {
        using var session = _module.Open();
        using var rsa = PublicRsa();
        var key = Pair(session, _site.Rsa.Name);
        var oldPadding = rsa.Encrypt(Message, RSAEncryptionPadding.Pkcs1);

        AssertFails(CKR.CKR_MECHANISM_INVALID, () => session.Decrypt(Mechanism(CKM.CKM_RSA_X_509), key.Private, oldPadding));
        AssertFails(CKR.CKR_ENCRYPTED_DATA_INVALID, () => session.Decrypt(Oaep(), key.Private, oldPadding));
        AssertFails(CKR.CKR_ENCRYPTED_DATA_LEN_RANGE, () => session.Decrypt(Oaep(), key.Private, Message));
        AssertFails(CKR.CKR_DATA_LEN_RANGE, () => session.Encrypt(Oaep(), key.Public, new byte[191]));
        AssertFails(CKR.CKR_MECHANISM_PARAM_INVALID, () => session.Decrypt(Oaep(label: [1]), key.Private, oldPadding));
        AssertFails(CKR.CKR_MECHANISM_PARAM_INVALID, () => session.Sign(Pss(CKM.CKM_RSA_PKCS_PSS, salt: 20), key.Private, new byte[32]));
        AssertFails(CKR.CKR_DATA_LEN_RANGE, () => session.Sign(Pss(CKM.CKM_RSA_PKCS_PSS, salt: 32), key.Private, new byte[48]));
        AssertFails(CKR.CKR_DATA_INVALID, () => session.Sign(Mechanism(CKM.CKM_RSA_PKCS), key.Private, Message));
    }

    [Fact]
    public async Task More_threads_than_the_relay_takes_calls_each_get_the_signature_of_their_own_digest()
    {
        using var start = new Barrier(500);
        var signed = Enumerable
            .Range(0, 500)
            .Select(number => Task.Factory.StartNew(() => SignOwn(number), TaskCreationOptions.LongRunning));

        using var ecdsa = ECDsa.Create();
        ecdsa.ImportSubjectPublicKeyInfo(_site.P256.SubjectPublicKeyInfo.Span, out _);
        Assert.All(await Task.WhenAll(signed), pair => Assert.True(ecdsa.VerifyHash(pair.Digest, pair.Signature)));

        (byte[] Digest, byte[] Signature) SignOwn(int number)
        {
            using var session = _module.Open();
            var digest = SHA256.HashData(BitConverter.GetBytes(number));
            var key = Pair(session, _site.P256.Name).Private;
            start.SignalAndWait(Cancel);
            return (digest, session.Sign(Mechanism(CKM.CKM_ECDSA), key, digest));
        }
    }

    private static IMechanism Pss(CKM type, ulong salt) =>
        Factories.MechanismFactory.Create(
            type,
            Factories.MechanismParamsFactory.CreateCkRsaPkcsPssParams((ulong)CKM.CKM_SHA256, (ulong)CKG.CKG_MGF1_SHA256, salt)
        );

    private static IMechanism Oaep(byte[]? label = null) =>
        Factories.MechanismFactory.Create(
            CKM.CKM_RSA_PKCS_OAEP,
            Factories.MechanismParamsFactory.CreateCkRsaPkcsOaepParams(
                (ulong)CKM.CKM_SHA256,
                (ulong)CKG.CKG_MGF1_SHA256,
                (ulong)CKZ.CKZ_DATA_SPECIFIED,
                label
            )
        );

    private RSA PublicRsa()
    {
        var rsa = RSA.Create();
        rsa.ImportSubjectPublicKeyInfo(_site.Rsa.SubjectPublicKeyInfo.Span, out _);
        return rsa;
    }

    private byte[] SignAndVerify(string token, AgentKey key, IMechanism mechanism, byte[] data)
    {
        using var session = _module.Open(token);
        var pair = Pair(session, key.Name);
        var signature = session.Sign(mechanism, pair.Private, data);

        session.Verify(mechanism, pair.Public, data, signature, out var isValid);
        session.Verify(mechanism, pair.Public, data, [.. signature[..^1], (byte)(signature[^1] ^ 1)], out var isValidWhenChanged);
        Assert.True(isValid);
        Assert.False(isValidWhenChanged);
        return signature;
    }
}
