using System.Security.Cryptography;
using System.Text;

namespace VaultGrid.Dpk;

/// <summary>A SIM card of a <see cref="GbaEmulator"/>.</summary>
public sealed class EmulatedSim
{
    private readonly Milenage _functions;
    private ulong _sequence;
    private UInt128? _rand;

    internal EmulatedSim(string impi, Milenage functions) => (Impi, _functions) = (impi, functions);

    /// <summary>Its private identity.</summary>
    public string Impi { get; }

    /// <summary>Ks_NAF of the last bootstrapping, for the application server of this name.</summary>
    public SecretBytes NafKey(string naf) =>
        NafKey(_functions, _rand ?? throw new InvalidOperationException("The card has not bootstrapped."), Impi, naf);

    /// <summary>TS 33.220, annex B: each parameter is followed by its length.</summary>
    internal static SecretBytes NafKey(Milenage functions, UInt128 rand, string impi, string naf)
    {
        byte[][] parameters = ["gba-me"u8.ToArray(), Milenage.Bytes(rand), Encoding.UTF8.GetBytes(impi), Encoding.UTF8.GetBytes(naf)];
        byte[] input =
        [
            1,
            .. parameters.SelectMany(parameter => (byte[])[.. parameter, (byte)(parameter.Length >> 8), (byte)parameter.Length]),
        ];
        return SecretBytes.Take(HMACSHA256.HashData(functions.SessionKey(rand), input));
    }

    /// <summary>AKA: RES, or null where AUTN is not of the card's own network or was seen before.</summary>
    internal ulong? Authenticate(UInt128 rand, UInt128 autn)
    {
        var sqnAmf = (ulong)(autn >> 64) ^ (_functions.AnonymityKey(rand) << 16);
        if (_functions.Mac(rand, sqnAmf) != (ulong)autn || sqnAmf >> 16 <= _sequence)
            return null;
        (_sequence, _rand) = (sqnAmf >> 16, rand);
        return _functions.Response(rand);
    }
}
