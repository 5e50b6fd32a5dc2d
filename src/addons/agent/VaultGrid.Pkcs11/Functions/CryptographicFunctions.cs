using System.Runtime.InteropServices;
using static VaultGrid.Pkcs11.OperationSteps;

namespace VaultGrid.Pkcs11;

/// <summary>Signing, verifying, encryption, decryption and digests.</summary>
internal static unsafe class CryptographicFunctions
{
    [UnmanagedCallersOnly]
    public static ReturnValue SignInit(ulong session, Mechanism* mechanism, ulong key) =>
        Begin(OperationKind.Sign, session, mechanism, key);

    [UnmanagedCallersOnly]
    public static ReturnValue Sign(ulong session, byte* data, ulong length, byte* signature, ulong* signatureLength) =>
        Produce(OperationKind.Sign, session, new Input(data, length), signature, signatureLength);

    [UnmanagedCallersOnly]
    public static ReturnValue SignUpdate(ulong session, byte* part, ulong length) => Update(OperationKind.Sign, session, part, length);

    [UnmanagedCallersOnly]
    public static ReturnValue SignFinal(ulong session, byte* signature, ulong* signatureLength) =>
        Produce(OperationKind.Sign, session, null, signature, signatureLength);

    [UnmanagedCallersOnly]
    public static ReturnValue VerifyInit(ulong session, Mechanism* mechanism, ulong key) =>
        Begin(OperationKind.Verify, session, mechanism, key);

    [UnmanagedCallersOnly]
    public static ReturnValue Verify(ulong session, byte* data, ulong length, byte* signature, ulong signatureLength) =>
        OperationSteps.Verify(session, new Input(data, length), signature, signatureLength);

    [UnmanagedCallersOnly]
    public static ReturnValue VerifyUpdate(ulong session, byte* part, ulong length) => Update(OperationKind.Verify, session, part, length);

    [UnmanagedCallersOnly]
    public static ReturnValue VerifyFinal(ulong session, byte* signature, ulong signatureLength) =>
        OperationSteps.Verify(session, null, signature, signatureLength);

    [UnmanagedCallersOnly]
    public static ReturnValue EncryptInit(ulong session, Mechanism* mechanism, ulong key) =>
        Begin(OperationKind.Encrypt, session, mechanism, key);

    [UnmanagedCallersOnly]
    public static ReturnValue Encrypt(ulong session, byte* plaintext, ulong length, byte* ciphertext, ulong* ciphertextLength) =>
        Produce(OperationKind.Encrypt, session, new Input(plaintext, length), ciphertext, ciphertextLength);

    [UnmanagedCallersOnly]
    public static ReturnValue DecryptInit(ulong session, Mechanism* mechanism, ulong key) =>
        Begin(OperationKind.Decrypt, session, mechanism, key);

    [UnmanagedCallersOnly]
    public static ReturnValue Decrypt(ulong session, byte* ciphertext, ulong length, byte* plaintext, ulong* plaintextLength) =>
        Produce(OperationKind.Decrypt, session, new Input(ciphertext, length), plaintext, plaintextLength);

    [UnmanagedCallersOnly]
    public static ReturnValue DigestInit(ulong session, Mechanism* mechanism) => Begin(OperationKind.Digest, session, mechanism, 0);

    [UnmanagedCallersOnly]
    public static ReturnValue Digest(ulong session, byte* data, ulong length, byte* digest, ulong* digestLength) =>
        Produce(OperationKind.Digest, session, new Input(data, length), digest, digestLength);

    [UnmanagedCallersOnly]
    public static ReturnValue DigestUpdate(ulong session, byte* part, ulong length) => Update(OperationKind.Digest, session, part, length);

    [UnmanagedCallersOnly]
    public static ReturnValue DigestFinal(ulong session, byte* digest, ulong* digestLength) =>
        Produce(OperationKind.Digest, session, null, digest, digestLength);
}
