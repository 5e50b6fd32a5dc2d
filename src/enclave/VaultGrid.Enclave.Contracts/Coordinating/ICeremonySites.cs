namespace VaultGrid.Enclave.Contracts.Coordinating;

/// <summary>The sites of a ceremony that has members outside the coordinator's own.</summary>
internal interface ICeremonySites
{
    bool IsLocal(NodeId node);

    /// <summary>True for a node of another site that this resharing leaves without a share.</summary>
    bool IsLeftOut(NodeId node);

    /// <summary>The refusal to report, given that other sites may lie; null if nobody refused.</summary>
    Refusal? CredibleRefusal(IEnumerable<CeremonyMember> refusers);
}
