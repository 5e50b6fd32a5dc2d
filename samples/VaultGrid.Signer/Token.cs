using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Net.Pkcs11Interop.Common;
using Net.Pkcs11Interop.HighLevelAPI;

namespace VaultGrid.Signer;

/// <summary>A session with one token of any PKCS#11 module. It signs with ECDSA or RSA PKCS#1 v1.5 over SHA-256, as OpenSSL does.</summary>
internal sealed class Token : IDisposable
{
    private static readonly Pkcs11InteropFactories Factories = new();

    private readonly IPkcs11Library _library;
    private readonly ISession _session;

    // Pkcs11Interop imports "libdl", which glibc has only as libdl.so.2 since 2.34.
    static Token() =>
        NativeLibrary.SetDllImportResolver(typeof(Pkcs11InteropFactories).Assembly, (name, _, _) =>
            name == "libdl" && OperatingSystem.IsLinux() ? NativeLibrary.Load("libdl.so.2") : 0
        );

    public Token(string module, string label, byte[]? pin)
    {
        _library = Factories.Pkcs11LibraryFactory.LoadPkcs11Library(Factories, module, AppType.MultiThreaded);
        try
        {
            var slot = _library.GetSlotList(SlotsType.WithTokenPresent).Find(slot => slot.GetTokenInfo().Label == label)
                ?? throw new SignerException($"the module has no token '{label}'");
            _session = slot.OpenSession(SessionType.ReadOnly);
            if (pin is not null)
                _session.Login(CKU.CKU_USER, pin);
        }
        catch
        {
            _library.Dispose();
            throw;
        }
    }

    public IEnumerable<(string Label, CKK Type)> Keys() =>
        from key in _session.FindAllObjects([Factories.ObjectAttributeFactory.Create(CKA.CKA_CLASS, CKO.CKO_PRIVATE_KEY)])
        select (Attribute(key, CKA.CKA_LABEL).GetValueAsString(), TypeOf(key));

    public byte[] Sign(string label, Stream document)
    {
        var key = Find(CKO.CKO_PRIVATE_KEY, label);
        if (IsRsa(key))
        {
            using var rsa = Factories.MechanismFactory.Create(CKM.CKM_SHA256_RSA_PKCS);
            return _session.Sign(rsa, key, document);
        }

        // Not every token has CKM_ECDSA_SHA256.
        using var ecdsa = Factories.MechanismFactory.Create(CKM.CKM_ECDSA);
        return EcdsaEncoding.ToDer(_session.Sign(ecdsa, key, SHA256.HashData(document)));
    }

    /// <summary>Verifies outside the token, with nothing but the public key.</summary>
    public bool Verify(string label, Stream document, byte[] signature)
    {
        using var key = PublicKey(label);
        return key is RSA rsa
            ? rsa.VerifyData(document, signature, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1)
            : ((ECDsa)key).VerifyData(document, signature, HashAlgorithmName.SHA256, DSASignatureFormat.Rfc3279DerSequence);
    }

    public AsymmetricAlgorithm PublicKey(string label)
    {
        var key = Find(CKO.CKO_PUBLIC_KEY, label);
        return IsRsa(key)
            ? RSA.Create(new RSAParameters { Modulus = Bytes(key, CKA.CKA_MODULUS), Exponent = Bytes(key, CKA.CKA_PUBLIC_EXPONENT) })
            : EcdsaEncoding.PublicKey(Bytes(key, CKA.CKA_EC_PARAMS), Bytes(key, CKA.CKA_EC_POINT));
    }

    public void Dispose()
    {
        _session.Dispose();
        _library.Dispose();
    }

    private IObjectHandle Find(CKO kind, string label)
    {
        var attributes = Factories.ObjectAttributeFactory;
        var found = _session.FindAllObjects([attributes.Create(CKA.CKA_CLASS, kind), attributes.Create(CKA.CKA_LABEL, label)]);
        return found is [var only] ? only : throw new SignerException($"the token has {found.Count} keys named '{label}', expected one");
    }

    private bool IsRsa(IObjectHandle key) =>
        TypeOf(key) switch
        {
            CKK.CKK_RSA => true,
            CKK.CKK_EC => false,
            _ => throw new SignerException("the key is neither RSA nor ECDSA"),
        };

    private CKK TypeOf(IObjectHandle key) => (CKK)Attribute(key, CKA.CKA_KEY_TYPE).GetValueAsUlong();

    private byte[] Bytes(IObjectHandle key, CKA type) => Attribute(key, type).GetValueAsByteArray();

    private IObjectAttribute Attribute(IObjectHandle key, CKA type) => _session.GetAttributeValue(key, [type])[0];
}
