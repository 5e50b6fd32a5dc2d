using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Signing;

/// <summary>
/// A key and the nodes that hold it, as the coordinator needs them. Everything that differs between dealt and shared keys is here;
/// everything that differs between protocols is in the flow.
/// </summary>
internal sealed record SigningGroup(
    ThresholdKey Key,
    ICandidates Candidates,
    SessionLimits Limits,
    NodePenalties Penalties,
    TimeProvider Time
)
{
    // A link that another site may have made is tried before each new one, and sites that link at once may cross.
    private const int MissesAmongSites = 5;

    /// <summary>The signatures that presigning gives way to.</summary>
    public required SessionLoad Load { get; init; }

    /// <summary>Null where no try begins beside a slow one.</summary>
    public HedgingDelay? Hedging { get; init; }

    /// <summary>Null where every signature runs the whole protocol.</summary>
    public IPresignatures? Presignatures { get; init; }

    /// <summary>Up to how many sessions the pool grows now, within its size; 0 where idle time goes into links alone.</summary>
    public int MostPrepared { get; init; } = int.MaxValue;

    /// <summary>True where each step is recorded with the hashes of its packets.</summary>
    public bool HasJournal { get; init; }

    /// <summary>Null where signers need no links.</summary>
    public LinkMaker? Links { get; init; }

    /// <summary>The flow of the key's protocol, unless another is given.</summary>
    public ISessionFlow Flow
    {
        get =>
            field
            ?? SessionFlows.Of(Key.Kind)
            ?? throw new InvalidOperationException($"A key of kind '{Key.Kind.Name()}' signs in no session.");
        init;
    }

    /// <summary>An empty record for one signature.</summary>
    public SessionFailures NewFailures() =>
        new(Key.Threshold, Penalties, penalisesAbsence: !Candidates.TracksHealth)
        {
            Faulty = Key.Kind.IsShared() ? Key.Threshold - 1 : 1,
            IsAtOtherSite = Candidates.IsAtOtherSite,
            ExcusedMisses = Candidates.Home is null ? 1 : MissesAmongSites,
        };

    /// <summary>A node's enclave; one that doesn't answer a step in time is <c>enclave.detached</c>.</summary>
    public IEnclavePort Reach(NodeId node) => new TimedPort(Candidates.Enclave(node), node, Limits.StepTimeout, Time);

    /// <summary>Has signers wipe their parts of a session. Nobody waits for that: a part that isn't closed expires.</summary>
    public void Close(Hash256 session, ImmutableArray<NodeId> signers)
    {
        foreach (var node in signers)
            _ = Reach(node).AskAsync(new CloseSessionCall(session), CancellationToken.None);
    }
}

/// <summary>The bounds of one signature.</summary>
/// <param name="StepTimeout">For one call to one enclave.</param>
/// <param name="Deadline">For all tries together.</param>
/// <param name="Tries">The most tries.</param>
internal sealed record SessionLimits(TimeSpan StepTimeout, TimeSpan Deadline, int Tries);
