using System.Text;

namespace VaultGrid.Testing.Chains;

/// <summary>The people outside the grid. They are the same in every run.</summary>
internal static class Strangers
{
    /// <summary>The 20 bytes of an address whose key nobody has.</summary>
    public static byte[] Payee(int number) => Digest($"payee {number}")[..20];

    public static PublicKey Payer(int number)
    {
        using var key = KeyOf(number);
        return key.PublicKey;
    }

    public static EcdsaSignature Sign(int payer, ReadOnlySpan<byte> digest)
    {
        using var key = KeyOf(payer);
        return key.SignDeterministic(digest);
    }

    private static PrivateKey KeyOf(int payer) => PrivateKey.Take(Digest($"payer {payer}")).Value;

    private static byte[] Digest(string name) => Hash256.Sha256(Encoding.ASCII.GetBytes(name)).ToArray();
}
