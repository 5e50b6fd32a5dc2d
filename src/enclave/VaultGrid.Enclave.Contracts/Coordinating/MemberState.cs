namespace VaultGrid.Enclave.Contracts.Coordinating;

/// <summary>What a coordinator knows of a member's part in a ceremony.</summary>
internal enum MemberState
{
    /// <summary>Nobody has asked it to open its part.</summary>
    New,

    /// <summary>New, and it did not tell its session key. It is left alone until the next proposal.</summary>
    Unreached,

    /// <summary>It was asked to open its part, and may have. Its next call is an opening.</summary>
    Unconfirmed,

    /// <summary>It has answered. Its next call is a step.</summary>
    Open,

    /// <summary>Its last call failed. It is left alone until the next proposal, and is unconfirmed then.</summary>
    Failed,
}
