namespace VaultGrid.Enclave;

/// <summary>Versions and shares of shared keys, their backups, and DiSE.</summary>
internal sealed class ShareModule : IEnclaveModule
{
    private readonly ShareUse _shares;
    private readonly Holdings _holdings;
    private readonly ShareBackups _backups;
    private readonly DiseUse _dise;

    /// <param name="services">What all subjects use.</param>
    /// <param name="sessions">Sessions end with the shares that they use.</param>
    /// <param name="ceremonies">What makes versions.</param>
    public ShareModule(EnclaveServices services, SessionModule sessions, CeremonyModule ceremonies)
    {
        _shares = new ShareUse(
            services.Clock,
            services.Standing,
            services.Requests,
            ceremonies.Gate,
            ceremonies.Evidence,
            ceremonies.Keeper,
            ceremonies.Table
        );
        _holdings = new Holdings(services.Standing, ceremonies.Table);
        _backups = new ShareBackups(services.Standing, new BackupSealing(services.Certificates));
        _dise = new DiseUse(services.Standing, services.Calls);
        Actions = new ShareActions(
            services.Standing,
            services.Requests,
            services.Maker,
            new HolderRecords(services.Records),
            new ShareRestoring(new BackupOpening(services.SessionKeys)),
            sessions.EndOf
        );
    }

    /// <summary>What administrators approve about shares.</summary>
    public ShareActions Actions { get; }

    /// <inheritdoc/>
    public void Register(CallTable calls)
    {
        calls.Add(
            EnclaveCallKind.DescribeShare,
            DescribeShareCall.Read,
            (call, context) => _shares.Describe(call, context.State),
            SignedStatement.Write
        );
        calls.Add(
            EnclaveCallKind.DescribeHolding,
            DescribeHoldingCall.Read,
            (call, context) => _holdings.Describe(call, context.State),
            SignedStatement.Write
        );
        calls.Add(EnclaveCallKind.LearnVersion, LearnVersionCall.Read, _shares.Learn);
        calls.Add(
            EnclaveCallKind.Vouch,
            VouchCall.Read,
            (call, context) => _shares.Vouch(call, context.State),
            (writer, proof) => writer.Bytes(proof)
        );
        calls.Add(
            EnclaveCallKind.BackupShare,
            BackupShareCall.Read,
            (call, context) => context.Noted(_backups.Make(call, context.State), _ => new AuditNote("share.backup") { Key = call.Key }),
            SignedStatement.Write
        );
        calls.Add(
            EnclaveCallKind.Evaluate,
            EvaluateCall.Read,
            (call, context) => context.Noted(_dise.Evaluate(call, context.State), made => made.Note),
            (writer, made) => EvaluateAnswer.Write(writer, made.Answer)
        );
        calls.Urge(EnclaveCallKind.Evaluate);
    }
}
