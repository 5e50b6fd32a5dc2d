using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Net.Pkcs11Interop.Common;
using Net.Pkcs11Interop.HighLevelAPI;

namespace VaultGrid.Benchmarks;

/// <summary>
/// A token as a program sees it that has just loaded its module, through Pkcs11Interop: the same calls for the vault and SoftHSM2.
/// </summary>
internal sealed class Pkcs11Token : IDisposable
{
    private static readonly Pkcs11InteropFactories Make = new();

    private readonly IPkcs11Library _module;
    private readonly ISlot _slot;
    private readonly ISession _session;

    // Pkcs11Interop imports "libdl", which glibc has only as libdl.so.2 since 2.34.
    static Pkcs11Token() =>
        NativeLibrary.SetDllImportResolver(typeof(Pkcs11InteropFactories).Assembly, (name, _, _) =>
            name == "libdl" ? NativeLibrary.Load("libdl.so.2") : 0
        );

    public Pkcs11Token(string module, string label)
    {
        _module = Make.Pkcs11LibraryFactory.LoadPkcs11Library(Make, module, AppType.MultiThreaded);
        _slot = _module.GetSlotList(SlotsType.WithTokenPresent).Single(slot => slot.GetTokenInfo().Label == label);
        _session = _slot.OpenSession(SessionType.ReadOnly);
        _session.Login(CKU.CKU_USER, SoftHsm.Pin);
    }

    /// <summary>Reads label and id of every private key, and counts them.</summary>
    public int ListKeys() =>
        _session.FindAllObjects([PrivateKey()]).Count(key => _session.GetAttributeValue(key, [CKA.CKA_LABEL, CKA.CKA_ID]).Count > 0);

    /// <summary>A signature of a fresh digest, in a session of its own: for one thread.</summary>
    public Action Signing(string label, bool isRsa = false)
    {
        var session = _slot.OpenSession(SessionType.ReadOnly);
        var key = session.FindAllObjects([PrivateKey(), Attribute(CKA.CKA_LABEL, label)]).Single();
        var mechanism = Make.MechanismFactory.Create(isRsa ? CKM.CKM_RSA_PKCS : CKM.CKM_ECDSA);
        return () =>
        {
            var digest = RandomNumberGenerator.GetBytes(SHA256.HashSizeInBytes);
            _ = session.Sign(mechanism, key, isRsa ? DigestInfo.Encode(HashAlgorithmName.SHA256, digest) : digest);
        };
    }

    /// <summary>Has the token generate a key on secp256k1, or an RSA key of so many bits.</summary>
    public void Generate(string label, int? rsaBits = null)
    {
        var attributes = Make.ObjectAttributeFactory;
        List<IObjectAttribute> shape = rsaBits is { } bits
            ? [attributes.Create(CKA.CKA_MODULUS_BITS, (ulong)bits)]
            : [attributes.Create(CKA.CKA_EC_PARAMS, SoftHsm.Secp256k1)];
        List<IObjectAttribute> both =
        [
            attributes.Create(CKA.CKA_TOKEN, true),
            Attribute(CKA.CKA_LABEL, label),
            Attribute(CKA.CKA_ID, label),
        ];
        using var session = _slot.OpenSession(SessionType.ReadWrite);
        using var mechanism = Make.MechanismFactory.Create(rsaBits is null ? CKM.CKM_EC_KEY_PAIR_GEN : CKM.CKM_RSA_PKCS_KEY_PAIR_GEN);
        session.GenerateKeyPair(mechanism, [.. both, .. shape], [.. both, attributes.Create(CKA.CKA_SIGN, true)], out _, out _);
    }

    public void Dispose()
    {
        _session.Dispose();
        _module.Dispose();
    }

    private static IObjectAttribute PrivateKey() => Make.ObjectAttributeFactory.Create(CKA.CKA_CLASS, CKO.CKO_PRIVATE_KEY);

    private static IObjectAttribute Attribute(CKA type, string value) => Make.ObjectAttributeFactory.Create(type, value);
}
