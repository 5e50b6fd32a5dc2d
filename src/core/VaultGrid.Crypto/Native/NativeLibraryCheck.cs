using VaultGrid.Crypto.Native;

namespace VaultGrid.Crypto;

/// <summary>
/// Loads every native library and has each compute something that is known: a missing or broken one is found at a program's start, not at
/// its first signature.
/// </summary>
public static class NativeLibraryCheck
{
    /// <summary>Tries all of them.</summary>
    /// <exception cref="NativeLibraryMissingException">One is missing, or must not be used.</exception>
    /// <exception cref="NativeCallException">One computes something else.</exception>
    public static void Run()
    {
        Sodium.Ready();

        // 3⁵ mod 7, the generator of secp256k1, and that of P-256 in OpenSSL.
        using var three = SecretInteger.FromBytes([3]);
        using var five = SecretInteger.FromBytes([5]);
        using var seven = SecretInteger.FromBytes([7]);
        using var power = three.PowerMod(five, seven);
        Span<byte> result = stackalloc byte[1];
        power.CopyTo(result);
        NativeCallException.ThrowUnless(result[0] == 5, result[0], "mpz_powm_sec");
        using var one = PrivateKey.Take([.. new byte[31], 1]).Value;
        NativeCallException.ThrowUnless(one.PublicKey.Compressed[1] == 0x79, 0, "secp256k1_ec_pubkey_create");
        using var key = P256AgreementKey.Generate();
    }
}
