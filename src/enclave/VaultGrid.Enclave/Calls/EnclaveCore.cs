using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Enclave;

/// <summary>
/// The enclave without its socket: admits calls by phase, has the module answer that a call belongs to, and lets no answer go before what
/// it rests on is on disk. Safe for use from any thread; what changes state is serialised by the vault.
/// </summary>
internal sealed class EnclaveCore : IDisposable
{
    private static readonly TimeSpan SweepEvery = TimeSpan.FromSeconds(30);

    private readonly SealedVault _vault;
    private readonly IVaultAdapter _adapter;
    private readonly CallTable _calls = new();
    private readonly IEnclaveModule[] _modules;
    private readonly CeremonyTable _ceremonies;
    private readonly NoiseFilling _filling;
    private readonly ITimer _sweeping;

    /// <param name="vault">The opened vault; it belongs to this object from now on.</param>
    /// <param name="adapter">The adapter that it was opened with; likewise.</param>
    /// <param name="time">The host's time.</param>
    /// <param name="witness">Told of every nonce that is spent: in tests of what is above an enclave; null in service.</param>
    /// <param name="naming">The host's part in naming the device; null for none.</param>
    public EnclaveCore(
        SealedVault vault,
        IVaultAdapter adapter,
        TimeProvider time,
        INonceWitness? witness = null,
        DeviceNaming? naming = null
    )
    {
        (_vault, _adapter) = (vault, adapter);
        var services = new EnclaveServices(vault, adapter, time, naming ?? DeviceNaming.None);
        var keys = new KeyModule(services);
        var trusts = new TrustModule(services);
        var sessions = new SessionModule(services, keys.Rules, witness);
        var ceremonies = new CeremonyModule(services, sessions);
        var shares = new ShareModule(services, sessions, ceremonies);
        var deletion = new KeyDeletion(services.Standing, services.Requests, services.Maker, services.Records, key =>
        {
            sessions.EndOf(key);
            keys.Forget(key);
        });
        _modules =
        [
            new ProvisioningModule(services, () => sessions.Live, deletion),
            new ActionModule(services, keys, trusts, sessions, ceremonies, shares, deletion),
            keys,
            new CountModule(services, keys.Limits),
            new DuplicationModule(services),
            trusts,
            new DomainModule(services, trusts),
            sessions,
            ceremonies,
            shares,
            new FreezeModule(),
            new WitnessModule(services),
            new AuditModule(services),
            new LedgerModule(vault.Folder),
            new StatementModule(services.Clock, keys.Use),
            new RejectionModule(services.Clock, services.Certificates, ceremonies.Table),
        ];
        foreach (var module in _modules)
            module.Register(_calls);
        (_ceremonies, _filling) = (ceremonies.Table, sessions.Filling);
        _sweeping = time.CreateTimer(_ => Sweep(), null, SweepEvery, SweepEvery);
        vault.Trail.Wait(vault.Trail.Write(new AuditNote(AuditActions.Start) { Subject = Software.Version }));
        if (vault.State.Identity is { Key: not null } device)
            services.Naming.Show(device);
    }

    /// <summary>True once the store could not be written.</summary>
    public bool IsBroken => _vault.IsBroken;

    /// <summary>
    /// Answers one call, once what it wrote into the audit log is on disk; a fault of the enclave itself is a refusal too, without details.
    /// </summary>
    public Outcome<ReadOnlyMemory<byte>> Handle(EnclaveCallKind kind, ReadOnlySpan<byte> body)
    {
        var context = new CallContext(kind, _vault);
        var answer = Decide(kind, body, context);
        var isKept = _vault.Trail.Wait(context.Entries.Awaited);
        _vault.Trail.Announce(context.Entries.Urgency);
        return isKept ? answer : Broken();
    }

    /// <inheritdoc cref="CallTable.IsUrgent"/>
    public bool IsUrgent(EnclaveCallKind kind, ReadOnlySpan<byte> body) => _calls.IsUrgent(kind, body);

    /// <summary>A call has come and will be handled in its turn: the audit log waits a moment for what it will write.</summary>
    public AuditTrail.ExpectedEntry Expect(EnclaveCallKind kind) => kind == EnclaveCallKind.Perform ? _vault.Trail.Expect() : default;

    /// <summary>
    /// The same without holding up the caller's thread: the answer is handed over once the audit log is on disk, perhaps by the thread that
    /// brought it there.
    /// </summary>
    /// <param name="kind">Which call.</param>
    /// <param name="body">Its body.</param>
    /// <param name="take">Takes the answer.</param>
    /// <param name="expected">What <see cref="Expect"/> said of it.</param>
    /// <param name="isReader">
    /// True on a thread that has other calls to read: what is left to do once the answer has gone is done by others.
    /// </param>
    public void Handle(
        EnclaveCallKind kind,
        ReadOnlySpan<byte> body,
        Action<Outcome<ReadOnlyMemory<byte>>> take,
        AuditTrail.ExpectedEntry expected = default,
        bool isReader = false
    )
    {
        var context = new CallContext(kind, _vault);
        var answer = Decide(kind, body, context);
        expected.Dispose();
        if (context.Entries.Awaited == 0)
            take(answer);
        else
            _vault.Trail.WhenKept(context.Entries.Awaited, kept => take(kept ? answer : Broken()));
        _vault.Trail.Announce(context.Entries.Urgency, mayBring: !isReader);
    }

    /// <summary>From now on idle time is used: noise for threshold keys is drawn ahead.</summary>
    public void UseIdleTime() => _filling.Start();

    /// <summary>An orderly stop, after the last call: modules store what a crash would lose.</summary>
    public void Stop()
    {
        foreach (var module in _modules)
            module.Stop();
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _filling.Dispose();
        _sweeping.Dispose();
        foreach (var module in _modules)
            module.Dispose();
        _vault.Stop();
        _vault.Dispose();
        _adapter.Dispose();
    }

    private static Refusal Broken() =>
        new(RefusalCode.EnclaveFault, "store or audit log could not be written; the enclave answers nothing until it is started again");

    private Outcome<ReadOnlyMemory<byte>> Decide(EnclaveCallKind kind, ReadOnlySpan<byte> body, CallContext context)
    {
        _filling.Begin();
        try
        {
            var answer = Answer(kind, body, context);
            if (context.LeftWaiting is not { } waiting)
                return answer;
            waiting.Call = (WitnessNeed.CallHash(kind, body), answer.Is(out var bytes, out _) ? bytes : default);
            return new Refusal(RefusalCode.WitnessPending, "the step is stored and takes effect once other members have recorded it");
        }
        finally
        {
            _filling.End(kind);
        }
    }

    private Outcome<ReadOnlyMemory<byte>> Answer(EnclaveCallKind kind, ReadOnlySpan<byte> body, CallContext context)
    {
        try
        {
            if (_calls.Find(kind) is not { } handler)
                return new Refusal(RefusalCode.InputUnsupported, $"this enclave does not know call {(byte)kind}");
            if (!PhaseTable.Answers(_vault.State.Phase, kind))
                return PhaseTable.Refused(_vault.State.Phase, $"{kind} calls");

            _ceremonies.Recall();
            var answer = handler(body, context);
            _vault.KeepFloor();
            return _vault.IsBroken && kind != EnclaveCallKind.Ping ? Broken() : answer;
        }
        catch (Exception fault) when (fault is not OutOfMemoryException)
        {
            Notices.Failed($"a {kind} call ended in a fault", fault);
            return new Refusal(RefusalCode.EnclaveFault, "the enclave could not do this: a fault of its own, see its log");
        }
    }

    private void Sweep()
    {
        try
        {
            foreach (var module in _modules)
                module.Sweep();
            _vault.KeepMark();
        }
        catch (Exception fault) when (fault is not OutOfMemoryException)
        {
            Notices.Failed("what has lived too long could not be given up", fault);
        }
    }
}
