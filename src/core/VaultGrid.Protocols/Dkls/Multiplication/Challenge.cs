using System.Runtime.CompilerServices;
using VaultGrid.Crypto.Groups;

namespace VaultGrid.Protocols.Dkls;

/// <summary>The public values that both sides of a multiplication derive from Q (Dkls/SPEC.md, "Multiplication").</summary>
internal sealed class Challenge
{
    private readonly LimbField _field;
    private readonly Hash256 _key; // k4
    private readonly LimbScalar[] _chi; // χ1 and χ2, tabulated

    public Challenge(LimbField field, Hash256 k3, ReadOnlySpan<byte> q)
    {
        (_field, _key) = (field, DklsHash.Of("challenge", k3.AsSpan(), q));
        using var pads = new Pads(field);
        _chi = field.Tabulate(pads.Of(_key, 0, [])[..2]);
    }

    /// <summary>dot(a) = χ1·a1 + χ2·a2 + a3.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public LimbScalar Dot(in LimbScalar a1, in LimbScalar a2, in LimbScalar a3) => _field.Add(_field.Combine([a1, a2], _chi), a3);

    /// <summary>μ: the hash of all rows' encoded dots.</summary>
    public Hash256 HashRows(ReadOnlySpan<byte> dots) => DklsHash.Of("rows", _key.AsSpan(), dots);

    /// <summary>Writes g_0 … g_703. They are fixed only by v ‖ μ, when Alice can change nothing any more.</summary>
    public void WriteGadget(ReadOnlySpan<byte> vAndMu, Span<LimbScalar> gadget)
    {
        var k5 = DklsHash.Of("gadget", _key.AsSpan(), vAndMu);
        using var pads = new Pads(_field);
        for (var m = 0; m < gadget.Length; m += Pads.Batch * Pads.Width)
        {
            var scalars = pads.Of(k5, m / Pads.Width, []);
            scalars[..Math.Min(scalars.Length, gadget.Length - m)].CopyTo(gadget[m..]);
        }
    }
}
