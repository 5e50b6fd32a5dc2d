namespace VaultGrid.Enclave;

/// <summary>Clients' calls on Domains.</summary>
internal sealed class DomainModule : IEnclaveModule
{
    private readonly CertificateGate _certificates;
    private readonly DomainUse _use;
    private readonly DomainVerifying _verifying;

    /// <param name="services">What all subjects use.</param>
    /// <param name="trusts">The chains that Domains stand under.</param>
    public DomainModule(EnclaveServices services, TrustModule trusts)
    {
        _certificates = services.Certificates;
        var finding = new DomainFinding(services.Vault, services.Certificates, trusts.Learning, trusts.Library);
        _use = new DomainUse(
            services.Vault,
            services.Clock,
            services.Standing,
            services.Calls,
            services.Recipients,
            finding,
            new MasterKeyUse(services.SessionKeys),
            trusts.Masters
        );
        _verifying = new DomainVerifying(services.Certificates, trusts.Learning, finding);
    }

    /// <inheritdoc/>
    public void Register(CallTable calls)
    {
        calls.Add(EnclaveCallKind.CreateDomain, CreateDomainCall.Read, _use.Create);
        calls.Add(EnclaveCallKind.UseDomain, UseDomainCall.Read, _use.Use, DomainAnswer.Write);
        calls.Add(EnclaveCallKind.RotateDomain, RotateDomainCall.Read, _use.Rotate);
        calls.Add(
            EnclaveCallKind.RewrapDomains,
            RewrapDomainsCall.Read,
            (call, context) => _use.Rewrap(call, _certificates.Cache, context),
            (writer, done) => writer.List(done, RewrappedDomain.Write)
        );
        calls.Add(EnclaveCallKind.VerifyDomain, VerifyDomainCall.Read, _verifying.Verify, KnownChain.Write);
    }
}
