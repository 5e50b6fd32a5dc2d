namespace VaultGrid.Client;

/// <summary>The machines of a grid, asked now. It is the grid's word: nobody signs it.</summary>
/// <param name="Relay">The relay that asked the silos. A grid's other relays are not known to it.</param>
/// <param name="Silos">The active silos, in order of name.</param>
/// <param name="Nodes">The attached enclaves, in order of node.</param>
public sealed record GridHosts(HostStatus Relay, IReadOnlyList<HostStatus> Silos, IReadOnlyList<HostStatus> Nodes);

/// <summary>What a relay, a silo or an enclave says of its machine.</summary>
/// <param name="Name">A silo's name, a node such as <c>1/2</c>, or <c>relay</c>.</param>
public sealed record HostStatus(string Name)
{
    /// <summary>The program's version. That of a node is in its status.</summary>
    public string? Version { get; init; }

    /// <summary>The machine's clock.</summary>
    public DateTimeOffset? Time { get; init; }

    /// <summary>A hash of a node's boot id: equal for nodes that share a kernel, also in containers, and new after each boot.</summary>
    public Hash256? Machine { get; init; }

    /// <summary>The volume of a node's store, or of a silo's SQLite files. Left out where there is none, or it can't be measured.</summary>
    public DiskStatus? Disk { get; init; }

    /// <summary>Why it told nothing: it is down, or too old for the question (<c>input.unsupported</c>).</summary>
    public Problem? Problem { get; init; }
}

/// <summary>The room on a volume.</summary>
/// <param name="FreeBytes">What the program can still write.</param>
/// <param name="TotalBytes">The volume's size.</param>
public sealed record DiskStatus(long FreeBytes, long TotalBytes);
