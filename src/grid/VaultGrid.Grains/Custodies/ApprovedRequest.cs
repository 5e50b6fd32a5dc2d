using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Custodies;

/// <summary>What an executor is given. Only enclaves decide whether the approvals suffice.</summary>
/// <param name="Report">The request's bytes and document, and how far earlier attempts came.</param>
/// <param name="Request">The parsed request.</param>
/// <param name="Approvals">Administrators' approvals and screeners' clearances.</param>
/// <param name="Tried">The node of the last attempt.</param>
internal sealed record ApprovedRequest(RequestReport Report, Request Request, ImmutableArray<GivenApproval> Approvals, ITriedNode Tried)
{
    public PerformCall ToCall() =>
        new(Report.Request, [.. Approvals.Select(approval => new Approval(approval.Certificate, approval.Signature))], Report.Document);
}
