namespace VaultGrid.Enclave;

/// <summary>
/// What is asked about keys, audit signatures, and wrap keys for dealers. What administrators approve comes through
/// <see cref="ActionModule"/>.
/// </summary>
internal sealed class KeyModule : IEnclaveModule
{
    private readonly NodeCache _nodes = new();
    private readonly KeyCheck _checks;
    private readonly BackupTesting _backupTests;

    /// <param name="services">What all subjects use.</param>
    public KeyModule(EnclaveServices services)
    {
        var signer = new KeySigner(_nodes);
        Limits = new LimitKeeper(services.Clock);
        Rules = new RuleGate(Limits, signer, new NonceKeeper(services.Clock), new Clearances(services.Clock, services.Certificates));
        Use = new KeyUse(services.Standing, services.Requests, signer, Rules, services.Audits);
        Calls = new CalledUse(services.Standing, services.Calls, signer, Rules);
        Imports = new DealImport(services.Clock, services.Standing, services.Requests, services.Maker);
        Backups = new KeyBackups(services.Clock, services.Standing, services.Requests, new BackupSealing(services.Certificates));
        var opening = new BackupOpening(services.SessionKeys);
        Restoring = new KeyRestoring(services.Clock, services.Standing, services.Requests, services.Evidence, opening);
        _backupTests = new BackupTesting(services.Clock, services.Standing, Restoring, opening);
        _checks = new KeyCheck(services.Standing, services.Audits);
    }

    /// <summary>Signs.</summary>
    public KeyUse Use { get; }

    /// <summary>Signs for clients' own calls.</summary>
    public CalledUse Calls { get; }

    /// <summary>Asks policies' rules.</summary>
    public RuleGate Rules { get; }

    /// <summary>Counts their totals.</summary>
    public LimitKeeper Limits { get; }

    /// <summary>Takes parts of dealt keys.</summary>
    public DealImport Imports { get; }

    /// <summary>Backs keys up.</summary>
    public KeyBackups Backups { get; }

    /// <summary>Takes keys from backups.</summary>
    public KeyRestoring Restoring { get; }

    /// <summary>Wipes what was derived from a key that is closed.</summary>
    public void Forget(Hash256 key) => _nodes.Forget(key);

    /// <inheritdoc/>
    public void Register(CallTable calls)
    {
        calls.Add(
            EnclaveCallKind.AuditSign,
            AuditSignCall.Read,
            (call, context) => context.Noted(Use.Audit(call, context.State), _ => CallNotes.Audit(call)),
            EcdsaAnswer.Write
        );
        calls.Add(
            EnclaveCallKind.DescribeKey,
            DescribeKeyCall.Read,
            (call, context) => context.State.Keys.Find(call.Key).Then<KeyEvidence>(key => key.Evidence),
            KeyEvidence.Write
        );
        calls.Add(
            EnclaveCallKind.DeriveAccount,
            DeriveAccountCall.Read,
            (call, context) => Use.Account(call.Key, call.Path, context.State),
            (writer, account) => writer.Fixed(account.ToBytes())
        );
        calls.Add(EnclaveCallKind.VerifyBackup, VerifyBackupCall.Read, _backupTests.Verify, SignedStatement.Write);
        calls.Add(EnclaveCallKind.CheckKey, CheckKeyCall.Read, (call, context) => _checks.Check(call, context.State));
        calls.Add(
            EnclaveCallKind.DescribeThreshold,
            DescribeThresholdCall.Read,
            (call, context) => KeyUse.Describe(call, context.State),
            ThresholdDescription.Write
        );
        calls.Add(
            EnclaveCallKind.WrapKey,
            WrapKeyCall.Read,
            (call, context) => context.Change(state => Imports.Wrap(call, state), _ => new AuditNote(AuditActions.WrapKey)),
            SignedStatement.Write
        );
    }

    /// <inheritdoc/>
    public void Dispose() => _nodes.Dispose();
}
