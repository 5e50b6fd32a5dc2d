namespace VaultGrid.Enclave.Tests;

/// <summary>Where an enclave is in two ceremonies, as read from its memory.</summary>
/// <param name="Next">What it has of the next version, once that is in force there.</param>
internal readonly record struct HolderState(Deeds A, Deeds B, ShareState? Next = null)
{
    public Deeds this[int which] => which == 0 ? A : B;

    /// <summary>The same with the ceremonies swapped.</summary>
    public HolderState Mirrored() => new(B, A, Next);

    /// <summary>The same with nothing set aside.</summary>
    public HolderState Awake() => new(A & ~Deeds.SetAside, B & ~Deeds.SetAside, Next);

    public override string ToString() => Next is { } share ? $"next version {share}" : $"A: {A}; B: {B}";
}

/// <summary>What a holder has done in one ceremony; the first five are also what it says.</summary>
[Flags]
internal enum Deeds
{
    None = 0,
    Dealt = 1,
    Acknowledged = 2,
    Sealed = 4,
    Voted = 8,
    Withdrawn = 16,
    Opened = 32,
    SetAside = 64,
    Left = 128,
    Bound = 256,
}
