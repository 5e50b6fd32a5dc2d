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

    // CKG_MGF1_ constants
    private const ulong Mgf1Sha256 = 2;
    private const ulong Mgf1Sha384 = 3;
    private const ulong Mgf1Sha512 = 4;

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
                MechanismType.Sha384RsaPkcsPss,
                MechanismType.Sha512RsaPkcsPss,
                MechanismType.RsaPkcsOaep,
                MechanismType.Sha256,
                MechanismType.Sha384,
                MechanismType.Sha512,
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
            MechanismType.Sha256 or MechanismType.Sha384 or MechanismType.Sha512 => new(0, 0, Digests),
            MechanismType.Eddsa => new(255, 255, InDevice | Signs | Verifies),
            MechanismType.Ecdsa or MechanismType.EcdsaSha256 => new(
                256,
                256,
                InDevice | Signs | Verifies | PrimeField | NamedCurve | Uncompressed
            ),
            MechanismType.RsaPkcsOaep => new(2048, 8192, InDevice | Encrypts | Decrypts),
            MechanismType.RsaPkcs => new(2048, 8192, InDevice | Signs | Verifies | Encrypts | Decrypts),
            _ => new(2048, 8192, InDevice | Signs | Verifies),
        };

    public static bool Serves(MechanismType mechanism, OperationKind kind) =>
        mechanism switch
        {
            MechanismType.Sha256 or MechanismType.Sha384 or MechanismType.Sha512 => kind is OperationKind.Digest,
            MechanismType.RsaPkcsOaep => kind is OperationKind.Encrypt or OperationKind.Decrypt,
            MechanismType.RsaPkcs => kind is not OperationKind.Digest,
            _ => kind is OperationKind.Sign or OperationKind.Verify,
        };

    public static KeyFamily Family(MechanismType mechanism) =>
        mechanism switch
        {
            MechanismType.Eddsa => KeyFamily.EcEdwards,
            MechanismType.Ecdsa or MechanismType.EcdsaSha256 => KeyFamily.Ec,
            _ => KeyFamily.Rsa,
        };

    /// <summary>The length of the digest that the module computes for a mechanism; 0 if it computes none.</summary>
    public static int HashLength(MechanismType mechanism) =>
        mechanism switch
        {
            MechanismType.Sha256 or MechanismType.EcdsaSha256 or MechanismType.Sha256RsaPkcs or MechanismType.Sha256RsaPkcsPss =>
                Sha256.Length,
            MechanismType.Sha384 or MechanismType.Sha384RsaPkcsPss => Sha512.Sha384Length,
            MechanismType.Sha512 or MechanismType.Sha512RsaPkcsPss => Sha512.Length,
            _ => 0,
        };

    /// <summary>The length of the digest that PSS parameters are for; 0 unless hash, mask and salt go together.</summary>
    public static int PssLength(Mechanism mechanism) =>
        Parameters<PssParameters>(mechanism) switch
        {
            { Hash: MechanismType.Sha256, MaskFunction: Mgf1Sha256, SaltLength: Sha256.Length } => Sha256.Length,
            { Hash: MechanismType.Sha384, MaskFunction: Mgf1Sha384, SaltLength: Sha512.Sha384Length } => Sha512.Sha384Length,
            { Hash: MechanismType.Sha512, MaskFunction: Mgf1Sha512, SaltLength: Sha512.Length } => Sha512.Length,
            _ => 0,
        };

    public static bool HasSupportedParameters(Mechanism mechanism) =>
        mechanism.Type switch
        {
            MechanismType.RsaPkcsPss => PssLength(mechanism) > 0,
            MechanismType.Sha256RsaPkcsPss or MechanismType.Sha384RsaPkcsPss or MechanismType.Sha512RsaPkcsPss => PssLength(mechanism)
                == HashLength(mechanism.Type),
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
