using System.Diagnostics;

namespace VaultGrid.Protocols.Dkls;

/// <summary>One side of 128 base OTs in each direction: 12 KB of locked memory.</summary>
[DebuggerDisplay("LinkSecrets(redacted)")]
internal sealed class LinkSecrets(Hash256 id, SecretBytes delta) : IDisposable
{
    /// <summary>The number of base OTs, and of bits of Δ.</summary>
    public const int Columns = 128;

    /// <summary>Bytes of Δ.</summary>
    public const int DeltaLength = Columns / 8;

    /// <summary>Bytes of one seed.</summary>
    public const int SeedLength = 32;

    /// <summary>The hash of both messages that made the link: public, and the same on both sides.</summary>
    public Hash256 Id => id;

    /// <summary>Δ: this side's choice in each column.</summary>
    public SecretBytes Delta => delta;

    /// <summary>own_c: the seeds that this side chose.</summary>
    public SecretBytes Own { get; } = new(Columns * SeedLength);

    /// <summary>pair[c,0]: the seeds that the peer has where its bit is 0.</summary>
    public SecretBytes Zeros { get; } = new(Columns * SeedLength);

    /// <summary>pair[c,1]: the seeds that the peer has where its bit is 1.</summary>
    public SecretBytes Ones { get; } = new(Columns * SeedLength);

    public SecretBytes[] Parts => [delta, Own, Zeros, Ones];

    public void Dispose()
    {
        foreach (var part in Parts)
            part.Dispose();
    }
}
