using System.Security.Cryptography;
using VaultGrid.Crypto.Pkcs11;
using VaultGrid.Testing.Hardware;

namespace VaultGrid.Enclave.Tests;

/// <summary>People's keys on SoftHSM2, through the binding that the adapter uses too.</summary>
[Collection(SoftHsmTokens.Name)]
public sealed unsafe class TokenKeyTests
{
    private const int DecryptInit = 33;
    private const nuint Sha1 = 0x220,
        Mgf1Sha1 = 1,
        DeviceRemoved = 0x32;

    public TokenKeyTests() => Assert.SkipWhen(SoftHsm.Module is null, "SoftHSM2 is not installed (package softhsm2)");

    [Fact]
    public void Key_that_derives_opens_a_sealed_box_and_one_that_only_signs_says_so()
    {
        using var deriving = TokenKey.Open(NewKey(key => key.Flag(Cryptoki.Derive, true))).Value;
        using var signing = TokenKey.Open(NewKey(key => key.Flag(Cryptoki.Derive, false))).Value;
        static byte[] Box(TokenKey key) => SealedBox.Seal(PublicKeyOf(key), "header"u8, "header"u8, "piece"u8);

        using var opened = deriving.Decrypt(Box(deriving), "header"u8).Value;

        Assert.Equal("piece"u8, opened.Span);
        Refused.With(RefusalCode.InputMalformed, deriving.Decrypt(Box(signing), "header"u8));
        Refused.With(RefusalCode.InputUnsupported, signing.Decrypt(Box(signing), "header"u8), "can only sign");
        AssertSigns(signing);
    }

    [Fact]
    public void Key_that_wants_the_pin_at_each_use_signs_twice()
    {
        using var key = TokenKey.Open(NewKey(key => key.Flag(Cryptoki.AlwaysAuthenticate, true))).Value;

        AssertSigns(key);
        AssertSigns(key);
    }

    [Fact]
    public void Rsa_key_signs_with_both_paddings_and_asks_for_oaep_with_sha256()
    {
        using var hsm = new OtherHsm();
        using var key = TokenKey.Open(hsm.Module, NewKey(key => key.Flag(Cryptoki.Decrypt, true), rsa: true), null).Value;
        using var rsa = RSA.Create();
        rsa.ImportSubjectPublicKeyInfo(key.SubjectPublicKeyInfo.Span, out _);
        foreach (var padding in new[] { RSASignaturePadding.Pss, RSASignaturePadding.Pkcs1 })
            Assert.True(rsa.VerifyData("statement"u8, key.Sign("statement"u8, padding), HashAlgorithmName.SHA256, padding));
        Refused.With(RefusalCode.InputUnsupported, key.ForTls(), "P-256");

        // SoftHSM 2.6 has OAEP with SHA-1 alone, so what is asked of it is noted and then exchanged.
        (nuint, nuint) asked = default;
        hsm.Replace<OtherHsm.BeginFunction>(DecryptInit, own => (session, mechanism, handle) =>
            {
                var oaep = (CkOaepParameters*)mechanism->Parameter;
                asked = (oaep->Hash, oaep->MaskGeneration);
                (oaep->Hash, oaep->MaskGeneration) = (Sha1, Mgf1Sha1);
                return own(session, mechanism, handle);
            });
        using var opened = key.Decrypt(rsa.Encrypt("piece"u8, RSAEncryptionPadding.OaepSHA1), []).Value;
        Assert.Equal("piece"u8, opened.Span);
        Assert.Equal((Cryptoki.Sha256, Cryptoki.Mgf1Sha256), asked);
    }

    [Fact]
    public void Lost_session_is_replaced_but_a_refused_pin_is_not_sent_again()
    {
        const int SignInit = 42;
        using var hsm = new OtherHsm();
        using var key = TokenKey.Open(hsm.Module, NewKey(key => key), null).Value;
        var (losses, logins) = (1, 0);
        hsm.Replace<OtherHsm.BeginFunction>(SignInit, own =>
            (session, mechanism, handle) => losses-- > 0 ? DeviceRemoved : own(session, mechanism, handle)
        );
        AssertSigns(key);

        losses = 1;
        hsm.Replace<OtherHsm.LoginFunction>(OtherHsm.Login, _ => (_, _, _, _) =>
            {
                logins++;
                return Cryptoki.PinIncorrect;
            });
        Assert.Throws<CryptokiException>(() => AssertSigns(key));
        Assert.Throws<IOException>(() => AssertSigns(key));
        Assert.Equal(1, logins);
    }

    [Theory]
    [InlineData(
        "token=vault;manufacturer=SoftHSM%20project;model=SoftHSM%20v2;library-manufacturer=SoftHSM;slot-manufacturer=SoftHSM%20project",
        null
    )]
    [InlineData("token=vault;model=other", "0 tokens match")]
    [InlineData("token=vault;library-version=99", "0 tokens match")]
    [InlineData("token=vault;id=%ff%fe", "0 private keys match")]
    [InlineData("manufacturer=SoftHSM%20project", "3 tokens match")]
    public void Uri_selects_exactly_one_token_and_key(string attributes, string? refusal)
    {
        var uri = Pkcs11Uri.Parse(NewKey(key => key).Text.Replace("token=vault", attributes, StringComparison.Ordinal)).Value;

        var opened = TokenKey.Open(uri);

        if (refusal is null)
            opened.Value.Dispose();
        else
            Refused.With(RefusalCode.StoreSealed, opened, refusal);
    }

    [Fact]
    public void Pin_is_asked_for_without_a_source_and_shows_in_no_refusal()
    {
        var bare = Pkcs11Uri.Parse($"{NewKey(key => key)}?module-path={SoftHsm.Module}").Value;
        using (var key = TokenKey.Open(bare, _ => SecretBytes.Take(System.Text.Encoding.UTF8.GetBytes(SoftHsm.Pin))).Value)
            AssertSigns(key);

        Refused.With(RefusalCode.StoreSealed, TokenKey.Open(bare), "no PIN was given");
        var misplaced = TokenKey.Open(Pkcs11Uri.Parse($"{bare.Text}&pin-source=314159").Value).Refusal!;
        Assert.DoesNotContain("314159", misplaced.Detail, StringComparison.Ordinal);
    }

    private static P256PublicKey PublicKeyOf(TokenKey key) => P256PublicKey.ParseSubjectPublicKeyInfo(key.SubjectPublicKeyInfo.Span).Value;

    private static void AssertSigns(TokenKey key) =>
        Assert.True(PublicKeyOf(key).Verify("statement"u8, key.Sign("statement"u8, RSASignaturePadding.Pss)));

    private static Pkcs11Uri NewKey(Func<CryptokiTemplate, CryptokiTemplate> more, bool rsa = false)
    {
        var pinFile = SoftHsm.Instance.PinFile();
        var module = CryptokiModule.Load(SoftHsm.Module!).Value;
        using var session = CryptokiSession.Open(module, module.SlotOf("vault").Value);
        using var pin = PinFile.Read(pinFile).Value;
        session.Login(pin);

        var label = Guid.NewGuid().ToString("N");
        var name = System.Text.Encoding.ASCII.GetBytes(label);
        CryptokiTemplate Named() => new CryptokiTemplate().Flag(Cryptoki.Token, true).Bytes(Cryptoki.Id, name).Bytes(Cryptoki.Label, name);
        using var open = rsa
            ? Named().Number(Cryptoki.ModulusBits, 2048).Bytes(Cryptoki.PublicExponent, [1, 0, 1])
            : Named().Bytes(Cryptoki.EcParameters, Convert.FromHexString("06082a8648ce3d030107"));
        using var secret = more(Named().Flag(Cryptoki.Private, true).Flag(Cryptoki.Sensitive, true).Flag(Cryptoki.Sign, true));
        session.GenerateKeyPair(rsa ? Cryptoki.RsaKeyPairGen : Cryptoki.EcKeyPairGen, open, secret);
        return Pkcs11Uri.Parse($"pkcs11:token=vault;object={label}?module-path={SoftHsm.Module}&pin-source={pinFile}").Value;
    }
}
