using System.Buffers.Binary;
using System.Numerics;

namespace VaultGrid.Pkcs11;

/// <summary>SHA-256 (FIPS 180-4). The framework's would load OpenSSL into the host, which may itself be loading this module.</summary>
internal unsafe struct Sha256
{
    public const int Length = 32;

    private const int BlockLength = 64;

    private fixed uint _state[8];
    private fixed byte _block[BlockLength];
    private ulong _hashed;

    // csharpier-ignore
    private static ReadOnlySpan<uint> InitialState =>
    [
        0x6a09e667, 0xbb67ae85, 0x3c6ef372, 0xa54ff53a, 0x510e527f, 0x9b05688c, 0x1f83d9ab, 0x5be0cd19,
    ];

    // csharpier-ignore
    private static ReadOnlySpan<uint> RoundConstants =>
    [
        0x428a2f98, 0x71374491, 0xb5c0fbcf, 0xe9b5dba5, 0x3956c25b, 0x59f111f1, 0x923f82a4, 0xab1c5ed5,
        0xd807aa98, 0x12835b01, 0x243185be, 0x550c7dc3, 0x72be5d74, 0x80deb1fe, 0x9bdc06a7, 0xc19bf174,
        0xe49b69c1, 0xefbe4786, 0x0fc19dc6, 0x240ca1cc, 0x2de92c6f, 0x4a7484aa, 0x5cb0a9dc, 0x76f988da,
        0x983e5152, 0xa831c66d, 0xb00327c8, 0xbf597fc7, 0xc6e00bf3, 0xd5a79147, 0x06ca6351, 0x14292967,
        0x27b70a85, 0x2e1b2138, 0x4d2c6dfc, 0x53380d13, 0x650a7354, 0x766a0abb, 0x81c2c92e, 0x92722c85,
        0xa2bfe8a1, 0xa81a664b, 0xc24b8b70, 0xc76c51a3, 0xd192e819, 0xd6990624, 0xf40e3585, 0x106aa070,
        0x19a4c116, 0x1e376c08, 0x2748774c, 0x34b0bcb5, 0x391c0cb3, 0x4ed8aa4a, 0x5b9cca4f, 0x682e6ff3,
        0x748f82ee, 0x78a5636f, 0x84c87814, 0x8cc70208, 0x90befffa, 0xa4506ceb, 0xbef9a3f7, 0xc67178f2,
    ];

    public static Sha256 Begin()
    {
        var hash = default(Sha256);
        InitialState.CopyTo(new Span<uint>(hash._state, 8));
        return hash;
    }

    public void Add(byte* data, ulong length)
    {
        for (ulong index = 0; index < length; index++)
            Add(data[index]);
    }

    public void Finish(scoped Span<byte> digest)
    {
        // 5.1.1: a one bit, zeros, and the length in bits.
        var bits = _hashed * 8;
        Add(0x80);
        while (_hashed % BlockLength != BlockLength - sizeof(ulong))
            Add(0);
        for (var shift = 56; shift >= 0; shift -= 8)
            Add((byte)(bits >> shift));

        for (var word = 0; word < 8; word++)
            BinaryPrimitives.WriteUInt32BigEndian(digest[(4 * word)..], _state[word]);
    }

    private static uint Rotate(uint word, int bits) => BitOperations.RotateRight(word, bits);

    private void Add(byte value)
    {
        _block[_hashed++ % BlockLength] = value;
        if (_hashed % BlockLength == 0)
            Compress();
    }

    // 6.2.2
    private void Compress()
    {
        Span<uint> w = stackalloc uint[64];
        for (var t = 0; t < 16; t++)
            w[t] = (uint)((_block[4 * t] << 24) | (_block[(4 * t) + 1] << 16) | (_block[(4 * t) + 2] << 8) | _block[(4 * t) + 3]);
        for (var t = 16; t < 64; t++)
        {
            var sigma0 = Rotate(w[t - 15], 7) ^ Rotate(w[t - 15], 18) ^ (w[t - 15] >> 3);
            var sigma1 = Rotate(w[t - 2], 17) ^ Rotate(w[t - 2], 19) ^ (w[t - 2] >> 10);
            w[t] = sigma1 + w[t - 7] + sigma0 + w[t - 16];
        }

        var (a, b, c, d) = (_state[0], _state[1], _state[2], _state[3]);
        var (e, f, g, h) = (_state[4], _state[5], _state[6], _state[7]);
        for (var t = 0; t < 64; t++)
        {
            var t1 = h + (Rotate(e, 6) ^ Rotate(e, 11) ^ Rotate(e, 25)) + ((e & f) ^ (~e & g)) + RoundConstants[t] + w[t];
            var t2 = (Rotate(a, 2) ^ Rotate(a, 13) ^ Rotate(a, 22)) + ((a & b) ^ (a & c) ^ (b & c));
            (h, g, f, e) = (g, f, e, d + t1);
            (d, c, b, a) = (c, b, a, t1 + t2);
        }

        ReadOnlySpan<uint> result = [a, b, c, d, e, f, g, h];
        for (var word = 0; word < 8; word++)
            _state[word] += result[word];
    }
}
