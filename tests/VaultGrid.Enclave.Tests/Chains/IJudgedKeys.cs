using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Enclave.Tests;

/// <summary>The enclaves that hold a judge's keys, and how they are made to sign.</summary>
internal interface IJudgedKeys : IAsyncDisposable
{
    TestGrid Grid { get; }

    /// <summary>What requests name; null for one cluster.</summary>
    ClusterSet? Clusters { get; }

    /// <summary>Who keeps a nonce; null where the keys sign nothing that has keepers.</summary>
    NonceKeepers? Keepers => null;

    Task<Hash256> CreateAsync(KeyPolicy policy);

    /// <summary>The account at a path as scripts take it: an extended key, or else an address.</summary>
    Task<string> AccountAsync(Hash256 key, DerivationPath path);

    /// <summary>One signature for each part. One of ECDSA that stands alone ends with its recovery id.</summary>
    Task<Outcome<IReadOnlyList<KeySignature>>> SignAsync(PerformCall call, int parts);
}
