namespace VaultGrid.Grains.Signing;

/// <summary>
/// The shape of one signing protocol: how its packets travel, and how its results become a signature. Choosing signers, timeouts, retries,
/// penalties and presignatures know no protocol. A flow is pure: no clock, no calls, no state.
/// </summary>
/// <remarks>
/// All signers are opened with the same plan, at once. A packet is held until its receiver has <see cref="Takes"/> of that round, and they
/// are brought in one step, for any number of rounds. A presignature is a session that has run as far as it can without the request. The
/// defaults are those of a protocol in which everybody speaks to everybody.
/// </remarks>
internal interface ISessionFlow
{
    /// <summary>The protocol's name, in session plans and in the table of key kinds.</summary>
    string Protocol { get; }

    /// <summary>The protocol's version in session plans.</summary>
    byte Version => 1;

    /// <summary>The round in which a prepared session takes its request; null where the protocol has no presignatures.</summary>
    byte? RequestRound => null;

    /// <summary>True where each pair of signers keeps a link, and writes to each other in sealed packets.</summary>
    bool HasLinks => false;

    /// <summary>Leaves out the candidates that can't sign together with a better one. The order, best first, stays.</summary>
    IEnumerable<NodeId> Compatible(IEnumerable<NodeId> ranked) => ranked;

    /// <summary>The number of packets of a round that a signer's step takes.</summary>
    int Takes(byte round, int signers) => signers - 1;

    /// <summary>True for a round whose packets to the coordinator go on to all other signers. Those of other rounds are results.</summary>
    bool IsBroadcast(byte round) => false;

    /// <summary>True for a signer that gets a prepared session's request first, before any new packet exists.</summary>
    bool BeginsRequest(int place, int signers) => true;

    /// <summary>The signature that a job is to give; or why this key can't give it.</summary>
    Outcome<IExpectedSignature> Expect(ThresholdKey key, SigningJob job);
}
