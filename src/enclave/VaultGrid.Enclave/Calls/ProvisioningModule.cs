namespace VaultGrid.Enclave;

/// <summary>What an enclave is and whom it trusts: identity, certificate, authorities, administrators, members.</summary>
/// <param name="services">What all subjects use.</param>
/// <param name="sessions">How many sessions hold secrets now.</param>
/// <param name="deletion">Destroys keys that others of the cluster have destroyed.</param>
internal sealed class ProvisioningModule(EnclaveServices services, Func<int> sessions, KeyDeletion deletion) : IEnclaveModule
{
    private readonly Provisioning _provisioning = new(services.Clock, services.Certificates, services.Adapter);
    private readonly Learning _learning = new(
        services.Records,
        services.Memberships,
        services.Evidence.Changes,
        deletion,
        new RootChanging(services.Clock, services.Certificates, services.Maker)
    );

    /// <inheritdoc/>
    public void Register(CallTable calls)
    {
        calls.Add(EnclaveCallKind.Ping, PingCall.Read, (_, _) => default(Done));
        calls.Add(EnclaveCallKind.Status, StatusCall.Read, (_, context) => Status(context.State), (writer, status) => status.Write(writer));
        calls.Add(
            EnclaveCallKind.DescribeHost,
            DescribeHostCall.Read,
            (_, _) => (Outcome<HostFacts>)HostReport.Of(services.Vault.Folder, services.Time),
            HostFacts.Write
        );
        calls.Add(EnclaveCallKind.Provision, ProvisionCall.Read, Provision, (writer, answer) => answer.Write(writer));
        calls.Add(EnclaveCallKind.Certify, CertifyCall.Read, (call, context) =>
            context.Change(state => _provisioning.Certify(call, state), Says<Done>(AuditActions.Certify))
        );
        calls.Add(EnclaveCallKind.AddAuthorities, AddAuthoritiesCall.Read, (call, context) =>
            context.Change(state => _provisioning.AddAuthorities(call, state), Says<Done>(AuditActions.Authorities))
        );
        calls.Add(
            EnclaveCallKind.Records,
            RecordsCall.Read,
            (_, context) => (Outcome<RecordsPart>)Learning.Known(0, context.State),
            (writer, part) => writer.List(part.Records, ApprovedRecord.Write)
        );
        calls.Add(
            EnclaveCallKind.RecordsFrom,
            RecordsFromCall.Read,
            (call, context) => (Outcome<RecordsPart>)Learning.Known(call.From, context.State),
            RecordsPart.Write
        );
        calls.Add(EnclaveCallKind.Learn, LearnCall.Read, (call, context) =>
            context.Change(state => _learning.Learn(call, state), Says<Done>(AuditActions.Learn))
        );
        calls.Add(EnclaveCallKind.Attest, AttestCall.Read, (call, context) => Attest(call, context.State), SignedStatement.Write);
        calls.Add(
            EnclaveCallKind.PeerEvidence,
            PeerEvidenceCall.Read,
            (call, context) => (Outcome<EvidenceNeed>)services.Recipients.Take(call, context.State),
            EvidenceNeed.Write
        );
    }

    private static Func<T, AuditNote> Says<T>(string action) => _ => new AuditNote(action);

    private Outcome<ProvisionAnswer> Provision(ProvisionCall call, CallContext context)
    {
        var answer = context.Change(state => _provisioning.Provision(call, state), Says<ProvisionAnswer>(AuditActions.Provision));
        if (answer.Refusal is null)
            services.Naming.Show(context.State.Identity!);
        return answer;
    }

    private Outcome<SignedStatement> Attest(AttestCall call, VaultState state) =>
        services.Attesting.Say(call, state.Chains.All.Where(chain => !chain.IsRetired).Select(chain => chain.WrapKey.Hash), state);

    private Outcome<EnclaveStatus> Status(VaultState state) =>
        StatusReport.Of(state, services.Adapter.Kind, Software.Version, services.Clock.NowInSeconds, sessions());
}
