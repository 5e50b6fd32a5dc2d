using System.Buffers.Binary;
using System.Security.Cryptography;

namespace VaultGrid.Dpk;

/// <summary>The functions f1 to f5 of 3GPP TS 35.206, for the emulator. Its keys are made up, so they lie in ordinary memory.</summary>
internal sealed class Milenage(UInt128 k, UInt128 opc)
{
    public static UInt128 Draw() => BinaryPrimitives.ReadUInt128BigEndian(RandomNumberGenerator.GetBytes(16));

    public static byte[] Bytes(UInt128 block)
    {
        var bytes = new byte[16];
        BinaryPrimitives.WriteUInt128BigEndian(bytes, block);
        return bytes;
    }

    /// <summary>f1, over SQN (48 bits) ‖ AMF (16).</summary>
    public ulong Mac(UInt128 rand, ulong sqnAmf) =>
        (ulong)((Encrypt(Encrypt(rand ^ opc) ^ UInt128.RotateLeft(new UInt128(sqnAmf, sqnAmf) ^ opc, 64)) ^ opc) >> 64);

    /// <summary>f2.</summary>
    public ulong Response(UInt128 rand) => (ulong)Output(rand, 0, 1);

    /// <summary>f3 ‖ f4, which is CK ‖ IK: the Ks of GBA.</summary>
    public byte[] SessionKey(UInt128 rand) => [.. Bytes(Output(rand, 32, 2)), .. Bytes(Output(rand, 64, 4))];

    /// <summary>f5: 48 bits.</summary>
    public ulong AnonymityKey(UInt128 rand) => (ulong)(Output(rand, 0, 1) >> 80);

    private UInt128 Output(UInt128 rand, int r, UInt128 c) => Encrypt(UInt128.RotateLeft(Encrypt(rand ^ opc) ^ opc, r) ^ c) ^ opc;

    private UInt128 Encrypt(UInt128 block)
    {
        using var aes = Aes.Create();
        aes.Key = Bytes(k);
        return BinaryPrimitives.ReadUInt128BigEndian(aes.EncryptEcb(Bytes(block), PaddingMode.None));
    }
}
