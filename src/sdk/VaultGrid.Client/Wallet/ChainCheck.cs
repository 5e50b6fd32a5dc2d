namespace VaultGrid.Client;

/// <summary>Has a chain's blockchain nodes checked.</summary>
public sealed record ChainCheckOrder
{
    /// <summary>The chain, by its name in the silos' settings or as <c>eip155:1</c>.</summary>
    public required string Chain { get; init; }

    /// <summary>True takes a check of the last ten minutes. It waits at most two seconds for a new one.</summary>
    public bool? Cached { get; init; }
}

/// <summary>What a chain's blockchain nodes can do of all that the wallet asks, as one silo found it.</summary>
public sealed record ChainCheck
{
    /// <summary>The chain's name in the silo's settings.</summary>
    public required string Name { get; init; }

    /// <summary>Such as <c>eip155:1</c>.</summary>
    public required string Chain { get; init; }

    /// <summary><c>ok</c>; <c>warning</c> where a node isn't; <c>failed</c> where no quorum has a method that is required.</summary>
    public required string Status { get; init; }

    /// <summary>When the check began.</summary>
    public required DateTimeOffset CheckedAt { get; init; }

    /// <summary>How many nodes must agree.</summary>
    public required int Quorum { get; init; }

    /// <summary>In the order of the settings.</summary>
    public required IReadOnlyList<CheckedNode> Nodes { get; init; }
}

/// <summary>What one blockchain node can do.</summary>
public sealed record CheckedNode
{
    /// <summary>Its name in the settings. Its address is never told.</summary>
    public required string Name { get; init; }

    /// <summary>The worst status of its methods; <c>failed</c> where it has a problem.</summary>
    public required string Status { get; init; }

    /// <summary>Its newest block, where it told that.</summary>
    public long? Height { get; init; }

    /// <summary>Why none of its answers counts: it is down, on another chain, syncing or behind.</summary>
    public string? Problem { get; init; }

    /// <summary>In the order in which they were tried.</summary>
    public required IReadOnlyList<CheckedMethod> Methods { get; init; }
}

/// <summary>One method at one blockchain node.</summary>
public sealed record CheckedMethod
{
    /// <summary>Its name in JSON-RPC.</summary>
    public required string Method { get; init; }

    /// <summary>How it was called, for people, where it is tried in several ways.</summary>
    public string? Use { get; init; }

    /// <summary><c>works</c>, <c>answers</c> (but untested), <c>missing</c>, <c>wrong</c> or <c>untried</c>.</summary>
    public required string Result { get; init; }

    /// <summary><c>ok</c>, <c>warning</c> or <c>failed</c>. A missing method is <c>ok</c> where the wallet has another way.</summary>
    public required string Status { get; init; }

    /// <summary>What was seen, often in the node's own words. Show it only as text.</summary>
    public string? Detail { get; init; }

    /// <summary>For a method that is missing or wrong: what follows unless other nodes make up the quorum.</summary>
    public string? Consequence { get; init; }
}
