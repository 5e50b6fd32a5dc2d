namespace VaultGrid.Protocols.Dkls;

/// <summary>Why a signer stops (Dkls/SPEC.md, "Failures"). A closed list.</summary>
internal abstract record SignerFault
{
    private SignerFault() { }

    /// <summary>The link with this peer is burnt, or the peer names another.</summary>
    public sealed record Unlinked(int Peer) : SignerFault;

    /// <summary>A check failed on what these peers have signed.</summary>
    public sealed record Accused(DklsCheck Check, IReadOnlyList<int> Peers) : SignerFault;

    /// <summary>Nobody can be named.</summary>
    public sealed record Refused(Refusal Refusal) : SignerFault;
}
