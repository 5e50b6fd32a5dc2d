using System.Formats.Asn1;
using System.Numerics;
using System.Security.Cryptography;

namespace VaultGrid.Signer;

/// <summary>Converts PKCS#11's forms of ECDSA keys and signatures into the usual ones.</summary>
internal static class EcdsaEncoding
{
    /// <summary>A token returns r and s side by side.</summary>
    public static byte[] ToDer(ReadOnlySpan<byte> signature)
    {
        var half = signature.Length / 2;
        var writer = new AsnWriter(AsnEncodingRules.DER);
        using (writer.PushSequence())
        {
            writer.WriteInteger(new BigInteger(signature[..half], isUnsigned: true, isBigEndian: true));
            writer.WriteInteger(new BigInteger(signature[half..], isUnsigned: true, isBigEndian: true));
        }

        return writer.Encode();
    }

    /// <summary>CKA_EC_PARAMS is the curve's OID, and CKA_EC_POINT an OCTET STRING of 04, x and y.</summary>
    public static ECDsa PublicKey(byte[] parameters, byte[] point)
    {
        var curve = ECCurve.CreateFromValue(AsnDecoder.ReadObjectIdentifier(parameters, AsnEncodingRules.DER, out _));
        var coordinates = AsnDecoder.ReadOctetString(point, AsnEncodingRules.DER, out _)[1..];
        var half = coordinates.Length / 2;
        var q = new ECPoint { X = coordinates[..half], Y = coordinates[half..] };
        return ECDsa.Create(new ECParameters { Curve = curve, Q = q });
    }
}
