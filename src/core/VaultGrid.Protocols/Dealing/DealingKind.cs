namespace VaultGrid.Protocols;

/// <summary>What dealings are for.</summary>
public enum DealingKind
{
    /// <summary>A new key: random constant terms, with proofs of possession, committed to before they are revealed.</summary>
    Generate = 1,

    /// <summary>New shares of the same key for the same parties: constant terms of 0.</summary>
    Refresh = 2,

    /// <summary>New shares of the same key for other parties or another f: the dealers' old shares as constant terms.</summary>
    Reshare = 3,

    /// <summary>The first shares of a key that exists: one dealer, with the key as its constant term.</summary>
    Import = 4,

    /// <summary>New shares out of a backup: f + 1 dealers, each with one of its shares as its constant term.</summary>
    Restore = 5,
}
