namespace VaultGrid.Pkcs11;

/// <summary>The mechanisms of each token, with their keys and the only parameters that enclaves work with.</summary>
internal static unsafe class Mechanisms
{
    // CKF_ flags of CK_MECHANISM_INFO. CKF_HW means that the work isn't done in the caller's process.
    private const ulong InDevice = 0x1;
    private const ulong Encrypts = 0x100;
    private const ulong Decrypts = 0x200;
    private const ulong Digests = 0x400;
    private const ulong Signs = 0x800;
    private const ulong Verifies = 0x2000;
    private const ulong PrimeField = 0x10_0000;
    private const ulong NamedCurve = 0x80_0000;
    private const ulong Uncompressed = 0x100_0000;

    private const ulong Mgf1Sha256 = 2; // CKG_MGF1_SHA256

    public static ReadOnlySpan<MechanismType> Of(Slot slot) =>
        slot switch
        {
            Slot.Ed25519 => [MechanismType.Eddsa, MechanismType.Sha256],
            Slot.Secp256k1 => [MechanismType.Ecdsa, MechanismType.EcdsaSha256, MechanismType.Sha256],
            _ =>
            [
                MechanismType.Ecdsa,
                MechanismType.EcdsaSha256,
                MechanismType.RsaPkcs,
                MechanismType.Sha256RsaPkcs,
                MechanismType.RsaPkcsPss,
                MechanismType.Sha256RsaPkcsPss,
                MechanismType.RsaPkcsOaep,
                MechanismType.Sha256,
            ],
        };

    public static bool Offers(Slot slot, MechanismType mechanism)
    {
        foreach (var offered in Of(slot))
        {
            if (offered == mechanism)
                return true;
        }

        return false;
    }

    public static MechanismInfo Info(MechanismType mechanism) =>
        mechanism switch
        {
            MechanismType.Sha256 => new(0, 0, Digests),
            MechanismType.Eddsa => new(255, 255, InDevice | Signs | Verifies),
            MechanismType.Ecdsa or MechanismType.EcdsaSha256 => new(
                256,
                256,
                InDevice | Signs | Verifies | PrimeField | NamedCurve | Uncompressed
            ),
            MechanismType.RsaPkcsOaep => new(2048, 8192, InDevice | Encrypts | Decrypts),
            _ => new(2048, 8192, InDevice | Signs | Verifies),
        };

    public static bool Serves(MechanismType mechanism, OperationKind kind) =>
        mechanism switch
        {
            MechanismType.Sha256 => kind is OperationKind.Digest,
            MechanismType.RsaPkcsOaep => kind is OperationKind.Encrypt or OperationKind.Decrypt,
            _ => kind is OperationKind.Sign or OperationKind.Verify,
        };

    public static KeyFamily Family(MechanismType mechanism) =>
        mechanism switch
        {
            MechanismType.Eddsa => KeyFamily.EcEdwards,
            MechanismType.Ecdsa or MechanismType.EcdsaSha256 => KeyFamily.Ec,
            _ => KeyFamily.Rsa,
        };

    public static bool Hashes(MechanismType mechanism) =>
        mechanism is MechanismType.Sha256 or MechanismType.EcdsaSha256 or MechanismType.Sha256RsaPkcs or MechanismType.Sha256RsaPkcsPss;

    public static bool HasSupportedParameters(Mechanism mechanism) =>
        mechanism.Type switch
        {
            MechanismType.RsaPkcsPss or MechanismType.Sha256RsaPkcsPss => Parameters<PssParameters>(mechanism)
                is { Hash: MechanismType.Sha256, MaskFunction: Mgf1Sha256, SaltLength: Sha256.Length },
            MechanismType.RsaPkcsOaep => Parameters<OaepParameters>(mechanism)
                is { Hash: MechanismType.Sha256, MaskFunction: Mgf1Sha256, LabelLength: 0 },
            MechanismType.Eddsa when mechanism.ParameterLength > 0 => Parameters<EddsaParameters>(mechanism)
                is { Prehash: 0, ContextLength: 0 },
            _ => mechanism.ParameterLength == 0,
        };

    private static T? Parameters<T>(Mechanism mechanism)
        where T : unmanaged =>
        mechanism.Parameter is not null && mechanism.ParameterLength == (ulong)sizeof(T) ? *(T*)mechanism.Parameter : null;
}
