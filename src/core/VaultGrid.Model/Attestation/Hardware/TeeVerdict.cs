namespace VaultGrid.Model.Tee;

/// <summary>Why evidence is refused.</summary>
public enum TeeFault
{
    /// <summary>A certificate, list or document that is needed wasn't given.</summary>
    Missing,

    /// <summary>A signature is wrong, or signed parts don't belong together.</summary>
    Forged,

    /// <summary>A chain doesn't end at a pinned root.</summary>
    Untrusted,

    /// <summary>A certificate, list or document isn't valid at that time.</summary>
    Expired,

    /// <summary>The maker has revoked a certificate.</summary>
    Revoked,

    /// <summary>The host can read or change the memory.</summary>
    Debug,

    /// <summary>The guest was launched with a setting that lets its host or another guest in.</summary>
    Unsafe,

    /// <summary>The maker doesn't call the firmware current, or it is below the lowest that is demanded.</summary>
    Firmware,

    /// <summary>A <see cref="TeeDemand"/> doesn't list the environment, the code or the machine.</summary>
    Unlisted,
}

/// <summary>What <see cref="TeeVerifier"/> found.</summary>
/// <param name="Fault">Null if the evidence is accepted.</param>
/// <param name="Detail">The fault, or what was verified, in words.</param>
public sealed record TeeVerdict(TeeFault? Fault, string Detail)
{
    /// <summary>Intel's status of the firmware, or <c>none</c> below every level. Null for AMD, and after an earlier fault.</summary>
    public string? TcbStatus { get; init; }

    /// <summary>Intel's advisories that apply to the firmware, such as INTEL-SA-00615.</summary>
    public IReadOnlyList<string> Advisories { get; init; } = [];

    /// <summary>The clauses that describe the evidence, where a <see cref="TeeDemand"/> judged it.</summary>
    public IReadOnlyList<string> Clauses { get; init; } = [];

    /// <summary>The generation of AMD's processor by its certificate, such as <c>milan</c>.</summary>
    internal string? Product { get; init; }

    /// <summary>The number of Intel's evaluation by which the firmware was judged. It rises when a flaw is published.</summary>
    internal int Evaluation { get; init; }
}
