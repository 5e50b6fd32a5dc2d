namespace VaultGrid.Protocols.Refresh;

/// <summary>What one receiver has signed about the outcome of a request (SPEC.md, "Settlement").</summary>
/// <param name="Receiver">Who signed it.</param>
/// <param name="Step">What kind of statement it is.</param>
/// <param name="Round">0 for the ceremony's own statements, from 1 for the settlement's.</param>
/// <param name="Outcome">The hash of a version; zeros for no version.</param>
public readonly record struct SettlementWord(PartyIndex Receiver, SettlementStep Step, uint Round, Hash256 Outcome);

/// <summary>The kinds of <see cref="SettlementWord"/>. Numbers are wire format.</summary>
public enum SettlementStep : byte
{
    /// <summary>In the ceremony: the receiver has its share of the version on disk.</summary>
    Sealed = 1,

    /// <summary>In the ceremony: the receiver votes for the version. A vote names no request.</summary>
    Voted = 2,

    /// <summary>The receiver supports this outcome in this round, and no other.</summary>
    Prepared = 3,

    /// <summary>The receiver has seen a quorum prepare this outcome in this round, and is locked on it.</summary>
    Committed = 4,
}
