namespace VaultGrid.Enclave;

/// <summary>Ceremonies of several nodes.</summary>
internal sealed class CeremonyModule : IEnclaveModule
{
    /// <param name="services">What all subjects use.</param>
    /// <param name="sessions">Sessions end with the shares that they use.</param>
    public CeremonyModule(EnclaveServices services, SessionModule sessions)
    {
        Evidence = new SharedEvidenceCheck(services.Certificates, services.Records);
        var restores = new RestoreGate(Evidence.Settled);
        Keeper = new ShareKeeper(services.Clock, restores, sessions.EndOf);
        var imports = new ImportGate(services.Requests, new ListedApprovals(services.Certificates));
        Gate = new CeremonyGate(services.Clock, services.Requests, Evidence, imports, restores);
        Table = new CeremonyTable(
            services.Vault,
            services.Clock,
            services.Peers,
            services.Standing,
            Gate,
            new CeremonyParts(services.Clock, services.SessionKeys, Keeper, services.Vault, imports, services.Recipients)
        );
    }

    public SharedEvidenceCheck Evidence { get; }

    public ShareKeeper Keeper { get; }

    public CeremonyGate Gate { get; }

    public CeremonyTable Table { get; }

    /// <inheritdoc/>
    public void Register(CallTable calls)
    {
        calls.Add(EnclaveCallKind.OpenCeremony, OpenCeremonyCall.Read, Open, CeremonyAnswer.Write);
        calls.Add(EnclaveCallKind.StepCeremony, StepCeremonyCall.Read, Table.Step, CeremonyAnswer.Write);
        calls.Add(EnclaveCallKind.CeremonyStatus, CeremonyStatusCall.Read, Table.Status, CeremonyAnswer.Write);
        calls.Add(
            EnclaveCallKind.BindingCeremony,
            BindingCeremonyCall.Read,
            (call, context) => Table.Binding(call, context.State),
            (writer, opening) => opening.Write(writer)
        );
        calls.Add(EnclaveCallKind.SettleCeremony, SettleCeremonyCall.Read, Table.Settle, SettlementAnswer.Write);
        calls.Add(EnclaveCallKind.CloseCeremony, CloseCeremonyCall.Read, (call, context) => Table.Close(call, context.State));
        calls.Urge(EnclaveCallKind.OpenCeremony);
        calls.Urge(EnclaveCallKind.StepCeremony);
    }

    /// <inheritdoc/>
    public void Sweep() => Table.Sweep();

    /// <inheritdoc/>
    public void Dispose() => Table.Dispose();

    // The answer needn't wait for the opening's audit entry, as in SessionModule: a ceremony takes effect by changing the store, and that
    // change waits for its own entry.
    private Outcome<CeremonyAnswer> Open(OpenCeremonyCall call, CallContext context)
    {
        var opened = context.Noted(Table.Open(call, context), _ => CeremonyNotes.Opened(call, Table.ApprovalsOf));

        // An import's answer must wait for the audit log, because an exporter's answer may carry parts of the old key.
        if (!CeremonyPlan.Parse(call.Plan.Span).Is(out var plan, out _) || plan.Kind != CeremonyKind.Import)
            context.Entries.WaitForNone(isNeeded: false);
        return opened;
    }
}
