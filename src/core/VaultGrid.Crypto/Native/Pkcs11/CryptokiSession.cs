using System.Runtime.InteropServices;
using System.Security.Cryptography;

namespace VaultGrid.Crypto.Pkcs11;

/// <summary>
/// A session with a token. Used by one thread at a time: PKCS#11 allows one operation in a session. Function pointers take its number, so
/// it is no parameter of an import; the pool keeps it alive while it is lent.
/// </summary>
internal sealed unsafe class CryptokiSession(CryptokiModule module, nuint number) : SafeHandle(0, ownsHandle: true)
{
    private const int MostFound = 16;
    private const int LongestNonce = 16;
    private const int LongestRsaBlock = RsaOaepPublicKey.MaximumBits / 8;

    private readonly CryptokiFunctions _functions = module.Functions;

    public override bool IsInvalid => number == 0;

    /// <summary>Opens one.</summary>
    public static CryptokiSession Open(CryptokiModule module, nuint slot, bool writes = true)
    {
        nuint handle;
        var flags = Cryptoki.SerialSession | (writes ? Cryptoki.ReadWriteSession : 0);
        Cryptoki.Check(module.Functions.OpenSession(slot, flags, &handle), "C_OpenSession");
        return new CryptokiSession(module, handle);
    }

    /// <summary>Logs this process in; it stays so while it has a session.</summary>
    /// <returns>False where it was logged in already: the PIN was not looked at.</returns>
    public bool Login(SecretBytes pin, nuint user = Cryptoki.User)
    {
        nuint returned;
        fixed (byte* at = pin.Span)
            returned = _functions.Login(number, user, at, (nuint)pin.Length);
        GC.KeepAlive(pin);
        if (returned == Cryptoki.UserAlreadyLoggedIn)
            return false;
        Cryptoki.Check(returned, "C_Login");
        return true;
    }

    /// <summary>Handles of the objects that match, at most 16.</summary>
    public nuint[] Find(CryptokiTemplate template)
    {
        Cryptoki.Check(_functions.FindObjectsInit(number, template.Attributes, template.Count), "C_FindObjectsInit");
        var found = stackalloc nuint[MostFound];
        nuint count = 0;
        var returned = _functions.FindObjects(number, found, MostFound, &count);
        _ = _functions.FindObjectsFinal(number);
        Cryptoki.Check(returned, "C_FindObjects");
        return new ReadOnlySpan<nuint>(found, (int)count).ToArray();
    }

    /// <summary>A public attribute of an object; null where it has none or gives none.</summary>
    public byte[]? Attribute(nuint key, nuint type)
    {
        var attribute = new CkAttribute { Type = type };
        if (_functions.GetAttributeValue(number, key, &attribute, 1) != Cryptoki.Ok || attribute.Length == Cryptoki.Unavailable)
            return null;
        var value = new byte[attribute.Length];
        fixed (byte* at = value)
        {
            attribute.Value = at;
            Cryptoki.Check(_functions.GetAttributeValue(number, key, &attribute, 1), "C_GetAttributeValue");
        }

        return value[..(int)attribute.Length];
    }

    /// <summary>The SubjectPublicKeyInfo of a public key object; null where it is not of that algorithm.</summary>
    /// <param name="key">The object.</param>
    /// <param name="rsa">RSA, or else P-256.</param>
    public byte[]? PublicKeyInfo(nuint key, bool rsa)
    {
        if (rsa)
            return
                Attribute(key, Cryptoki.Modulus) is { Length: > 0 } modulus
                && Attribute(key, Cryptoki.PublicExponent) is { Length: > 0 } exponent
                ? DeviceKeyInfo.Rsa(modulus, exponent)
                : null;

        // CKA_EC_POINT is an OCTET STRING around the point; some modules give the point alone.
        return Attribute(key, Cryptoki.EcPoint) switch
        {
            { Length: P256PublicKey.Length } point => DeviceKeyInfo.P256(point),
            [0x04, P256PublicKey.Length, .. { Length: P256PublicKey.Length } point] => DeviceKeyInfo.P256(point),
            _ => null,
        };
    }

    /// <summary>Makes a secret key in the token.</summary>
    public nuint GenerateKey(nuint mechanism, CryptokiTemplate template)
    {
        var how = new CkMechanism { Type = mechanism };
        nuint key;
        Cryptoki.Check(_functions.GenerateKey(number, &how, template.Attributes, template.Count, &key), "C_GenerateKey");
        return key;
    }

    /// <summary>Makes a key pair in the token.</summary>
    public void GenerateKeyPair(nuint mechanism, CryptokiTemplate open, CryptokiTemplate secret)
    {
        var how = new CkMechanism { Type = mechanism };
        nuint openKey,
            secretKey;
        Cryptoki.Check(
            _functions.GenerateKeyPair(number, &how, open.Attributes, open.Count, secret.Attributes, secret.Count, &openKey, &secretKey),
            "C_GenerateKeyPair"
        );
    }

    /// <summary>Destroys an object.</summary>
    public void Destroy(nuint key) => Cryptoki.Check(_functions.DestroyObject(number, key), "C_DestroyObject");

    /// <summary>Bytes of the token's generator.</summary>
    public SecretBytes Random(int length)
    {
        using var drawn = new SecretBytes(length);
        fixed (byte* at = drawn.Span)
            Cryptoki.Check(_functions.GenerateRandom(number, at, (nuint)length), "C_GenerateRandom");
        return drawn.Clone();
    }

    /// <summary>
    /// AES-GCM in the token, once for each key. PKCS#11 lets the caller choose the nonce; under FIPS 140 a token chooses it and gives it
    /// back.
    /// </summary>
    /// <returns>The nonce that was used, of 12 or 16 bytes, and the ciphertext with its tag of 16 bytes.</returns>
    public (byte[] Nonce, byte[] Sealed) EncryptGcm(nuint key, ReadOnlySpan<byte> additionalData, ReadOnlySpan<byte> plaintext)
    {
        CryptokiException? first = null;

        // Ours; room for the token's, which has to be zero (AWS CloudHSM); none, which Luna wants in FIPS mode.
        foreach (var nonce in (byte[][])[RandomNumberGenerator.GetBytes(Aes256Gcm.NonceLength), new byte[Aes256Gcm.NonceLength], []])
        {
            try
            {
                var length = plaintext.Length + Aes256Gcm.TagLength;
                var output = new byte[length + LongestNonce];
                var written = Gcm(key, nonce, additionalData, plaintext, output, encrypt: true);

                // What is longer has the token's nonce at its end.
                var used = written == length ? nonce : output[length..written];
                return used.Length is Aes256Gcm.NonceLength or LongestNonce
                    ? (used, output[..length])
                    : throw new IOException($"the token took a nonce of {used.Length} bytes");
            }
            catch (CryptokiException refused) when (!Cryptoki.IsLost(refused.Returned))
            {
                first ??= refused;
            }
        }

        throw first!;
    }

    /// <summary>AES-GCM in the token: the plaintext into <paramref name="output"/>; its length.</summary>
    public int DecryptGcm(
        nuint key,
        ReadOnlySpan<byte> nonce,
        ReadOnlySpan<byte> additionalData,
        ReadOnlySpan<byte> ciphertext,
        Span<byte> output
    ) => Gcm(key, nonce, additionalData, ciphertext, output, encrypt: false);

    /// <summary>Signs in the token.</summary>
    /// <param name="key">A private key.</param>
    /// <param name="mechanism">ECDSA, RSA-PSS with SHA-256 and a salt of 32 bytes, or RSA with PKCS#1 v1.5.</param>
    /// <param name="hash">SHA-256, 32 bytes; for PKCS#1 v1.5 its DigestInfo.</param>
    /// <param name="pin">The PIN, for a key that wants it at each use.</param>
    /// <returns>The signature as X.509 has it: ECDSA's in DER.</returns>
    public byte[] Sign(nuint key, nuint mechanism, ReadOnlySpan<byte> hash, SecretBytes? pin = null)
    {
        var pss = new CkPssParameters
        {
            Hash = Cryptoki.Sha256,
            MaskGeneration = Cryptoki.Mgf1Sha256,
            SaltLength = Hash256.Length,
        };
        var how = new CkMechanism { Type = mechanism };
        if (mechanism == Cryptoki.RsaPss)
        {
            how.Parameter = &pss;
            how.Length = (nuint)sizeof(CkPssParameters);
        }

        Cryptoki.Check(_functions.SignInit(number, &how, key), "C_SignInit");
        if (pin is not null)
            Login(pin, Cryptoki.ContextSpecific);
        var room = new byte[LongestRsaBlock];
        var length = (nuint)room.Length;
        fixed (
            byte* data = hash,
                output = room
        )
            Cryptoki.Check(_functions.Sign(number, data, (nuint)hash.Length, output, &length), "C_Sign");
        var signature = room.AsSpan(0, (int)length);
        var half = signature.Length / 2;
        return mechanism == Cryptoki.Ecdsa ? DeviceKeyInfo.Signature(signature[..half], signature[half..]) : signature.ToArray();
    }

    /// <summary>ECDH in the token: the x coordinate of the shared point. The object that carries it out lives for this call only.</summary>
    public SecretBytes Agree(nuint key, P256PublicKey peer)
    {
        using var template = new CryptokiTemplate()
            .Number(Cryptoki.Class, Cryptoki.SecretKeyClass)
            .Number(Cryptoki.KeyType, Cryptoki.GenericSecret)
            .Number(Cryptoki.ValueLength, P256Curve.ScalarLength)
            .Flag(Cryptoki.Token, false)
            .Flag(Cryptoki.Sensitive, false)
            .Flag(Cryptoki.Extractable, true);
        nuint derived;
        fixed (byte* point = peer.Bytes)
        {
            var parameters = new CkEcdhParameters
            {
                Kdf = Cryptoki.NoKdf,
                Peer = point,
                PeerLength = P256PublicKey.Length,
            };
            var how = new CkMechanism
            {
                Type = Cryptoki.Ecdh,
                Parameter = &parameters,
                Length = (nuint)sizeof(CkEcdhParameters),
            };
            Cryptoki.Check(_functions.DeriveKey(number, &how, key, template.Attributes, template.Count, &derived), "C_DeriveKey");
        }

        try
        {
            using var shared = new SecretBytes(P256Curve.ScalarLength);
            fixed (byte* at = shared.Span)
            {
                var value = new CkAttribute
                {
                    Type = Cryptoki.Value,
                    Value = at,
                    Length = (nuint)shared.Length,
                };
                Cryptoki.Check(_functions.GetAttributeValue(number, derived, &value, 1), "C_GetAttributeValue");
            }

            return shared.Clone();
        }
        finally
        {
            _ = _functions.DestroyObject(number, derived);
        }
    }

    /// <summary>RSA-OAEP in the token, with SHA-256 in both places and no label.</summary>
    /// <param name="key">A private key.</param>
    /// <param name="ciphertext">As many bytes as the modulus has.</param>
    /// <param name="pin">The PIN, for a key that wants it at each use.</param>
    public SecretBytes DecryptOaep(nuint key, ReadOnlySpan<byte> ciphertext, SecretBytes? pin)
    {
        var parameters = new CkOaepParameters
        {
            Hash = Cryptoki.Sha256,
            MaskGeneration = Cryptoki.Mgf1Sha256,
            Source = Cryptoki.OaepLabelGiven,
        };
        var how = new CkMechanism
        {
            Type = Cryptoki.RsaOaep,
            Parameter = &parameters,
            Length = (nuint)sizeof(CkOaepParameters),
        };
        Cryptoki.Check(_functions.DecryptInit(number, &how, key), "C_DecryptInit");
        if (pin is not null)
            Login(pin, Cryptoki.ContextSpecific);
        using var room = new SecretBytes(LongestRsaBlock);
        var length = (nuint)room.Length;
        fixed (
            byte* from = ciphertext,
                to = room.Span
        )
            Cryptoki.Check(_functions.Decrypt(number, from, (nuint)ciphertext.Length, to, &length), "C_Decrypt");
        return room.Slice(0, (int)length);
    }

    protected override bool ReleaseHandle() => _functions.CloseSession(number) == Cryptoki.Ok;

    private int Gcm(
        nuint key,
        ReadOnlySpan<byte> nonce,
        ReadOnlySpan<byte> additionalData,
        ReadOnlySpan<byte> input,
        Span<byte> output,
        bool encrypt
    )
    {
        fixed (
            byte* iv = nonce,
                aad = additionalData,
                from = input,
                to = output
        )
        {
            var parameters = new CkGcmParameters
            {
                Nonce = iv,
                NonceLength = (nuint)nonce.Length,
                NonceBits = (nuint)nonce.Length * 8,
                AdditionalData = aad,
                AdditionalDataLength = (nuint)additionalData.Length,
                TagBits = 128,
            };
            var how = new CkMechanism
            {
                Type = Cryptoki.AesGcm,
                Parameter = &parameters,
                Length = (nuint)sizeof(CkGcmParameters),
            };
            var length = (nuint)output.Length;
            if (encrypt)
            {
                Cryptoki.Check(_functions.EncryptInit(number, &how, key), "C_EncryptInit");
                Cryptoki.Check(_functions.Encrypt(number, from, (nuint)input.Length, to, &length), "C_Encrypt");
            }
            else
            {
                Cryptoki.Check(_functions.DecryptInit(number, &how, key), "C_DecryptInit");
                Cryptoki.Check(_functions.Decrypt(number, from, (nuint)input.Length, to, &length), "C_Decrypt");
            }

            return (int)length;
        }
    }
}
