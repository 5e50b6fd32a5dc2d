namespace VaultGrid.Simulation;

/// <summary>What a life's grid and desk can have. <see cref="Setup"/> says how often, and beside what.</summary>
[Flags]
internal enum Feature
{
    None = 0,
    Evm = 1 << 0,
    Bitcoin = 1 << 1,

    /// <summary>The backend has the account's key, and signs by itself.</summary>
    OwnKey = 1 << 2,
    Schnorr = 1 << 3,
    ClusterKey = 1 << 4,
    Ecdsa = 1 << 5,
    FourSites = 1 << 6,
    FourHolders = 1 << 7,

    /// <summary>A node beside a wallet's holders, for resharings. A shared key without a wallet always has one.</summary>
    SpareNode = 1 << 8,

    /// <summary>A second account on each chain.</summary>
    Treasury = 1 << 9,
    Token = 1 << 10,

    /// <summary>A limit on each own call.</summary>
    Each = 1 << 11,

    /// <summary>A daily total for own calls, or for all that a key without a wallet signs.</summary>
    Total = 1 << 12,
    QuorumTotal = 1 << 13,

    /// <summary>Approved payments wait before they are signed.</summary>
    Delay = 1 << 14,

    /// <summary>As on the first day, own calls pay only the address book. So on an EVM chain they can't cancel.</summary>
    Book = 1 << 15,

    /// <summary>A screener and a reviewer.</summary>
    Screening = 1 << 16,

    /// <summary>The backend books by a webhook, and not by the feed.</summary>
    Webhook = 1 << 17,

    /// <summary>Silos ask enclaves and blockchain nodes less often than by default.</summary>
    SlowPolls = 1 << 18,

    /// <summary>A symmetric Domain beside the key, with programs that outlive its rotations.</summary>
    Domain = 1 << 19,

    /// <summary>Two holders at each. Only tests have it: the loss of either site is more than the key outlives.</summary>
    TwoSites = 1 << 20,
}
