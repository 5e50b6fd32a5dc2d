namespace VaultGrid.Grains.Signing;

/// <summary>The end of a <see cref="SessionRunner"/>'s work.</summary>
/// <param name="Outcome">The signature, or the refusal that tells most.</param>
/// <param name="Tries">The tries that ended, in that order; the last one made the signature, if there is one.</param>
/// <param name="Blamed">The nodes that failed their part.</param>
internal sealed record SessionResult(
    Outcome<SessionSignature> Outcome,
    ImmutableArray<SessionTry> Tries,
    ImmutableArray<BlameReport> Blamed
)
{
    /// <summary>The signers of the last try.</summary>
    public ImmutableArray<NodeId> Signers => Tries[^1].Participants;

    /// <summary>True if the last try used a presignature.</summary>
    public bool IsPrepared => Tries is [.., { IsPrepared: true }];
}
