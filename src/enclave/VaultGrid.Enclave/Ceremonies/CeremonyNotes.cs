namespace VaultGrid.Enclave;

/// <summary>What the audit log says of ceremonies; what comes of them it says with the change of the store.</summary>
internal static class CeremonyNotes
{
    /// <summary>The name of an opening.</summary>
    public const string Open = "ceremony.open";

    /// <summary>The receivers have agreed that a request makes no version.</summary>
    public static AuditNote Withdrawn(CeremonyPlan plan) => new("ceremony.withdraw") { Key = plan.Key, Request = plan.Request };

    /// <summary>A ceremony was opened, on the approvals that this enclave checked when it began.</summary>
    public static AuditNote? Opened(OpenCeremonyCall call, Func<Hash256, IReadOnlyList<Approval>> approvalsOf) =>
        CeremonyPlan.Parse(call.Plan.Span).Is(out var plan, out _)
            ? new AuditNote(Open)
            {
                Key = plan.Key,
                Request = plan.Request,
                Approvals = AuditNote.Fingerprints(approvalsOf(plan.Id)),
                Subject = $"{plan.Kind} {plan.Id}".ToLowerInvariant(),
            }
            : null;
}
