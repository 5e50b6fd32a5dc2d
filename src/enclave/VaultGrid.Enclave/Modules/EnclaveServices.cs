namespace VaultGrid.Enclave;

/// <summary>What every subject of the enclave uses: the vault, the clock, and the checks of evidence.</summary>
internal sealed class EnclaveServices
{
    private const int AuditBurst = 16;
    private const double AuditsPerSecond = 8;

    /// <param name="vault">The opened vault.</param>
    /// <param name="adapter">The adapter that it was opened with.</param>
    /// <param name="time">The host's time.</param>
    /// <param name="naming">The host's part in naming the device.</param>
    public EnclaveServices(SealedVault vault, IVaultAdapter adapter, TimeProvider time, DeviceNaming naming)
    {
        (Vault, Adapter, Time, Clock) = (vault, adapter, time, vault.Clock);
        (Naming, Memberships) = (naming, new Memberships(naming.IsRequired));
        Certificates = new CertificateGate(Clock);
        Standing = new Standing(Certificates);
        Requests = new RequestCheck(Clock, Certificates);
        Records = new RecordCheck(Certificates);
        Evidence = new EvidenceCheck(Records);
        Maker = new RecordMaker(Clock);
        Calls = new CallGate(Clock, Certificates);
        Audits = new TokenBucket(time, AuditBurst, AuditsPerSecond);
        SessionKeys = new SessionKeys(Clock);
        Attesting = new Attesting(adapter, Clock, SessionKeys);
        Recipients = new RecipientGate(Clock, Certificates, SessionKeys);
        Peers = new KnownPeers(Clock, Certificates);
    }

    public SealedVault Vault { get; }

    public IVaultAdapter Adapter { get; }

    public TimeProvider Time { get; }

    public EnclaveClock Clock { get; }

    public DeviceNaming Naming { get; }

    public Memberships Memberships { get; }

    public CertificateGate Certificates { get; }

    public Standing Standing { get; }

    public RequestCheck Requests { get; }

    public RecordCheck Records { get; }

    public EvidenceCheck Evidence { get; }

    public RecordMaker Maker { get; }

    /// <summary>Admits clients' signed calls, each once.</summary>
    public CallGate Calls { get; }

    /// <summary>How often audit signatures may be asked for, whatever makes them.</summary>
    public TokenBucket Audits { get; }

    public Attesting Attesting { get; }

    /// <summary>Says to which enclaves keys and shares may be sealed.</summary>
    public RecipientGate Recipients { get; }

    /// <summary>The enclave's own keys of this hour and the last.</summary>
    public SessionKeys SessionKeys { get; }

    /// <summary>Other enclaves' keys of the hour.</summary>
    public KnownPeers Peers { get; }
}
