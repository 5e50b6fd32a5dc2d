using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Signing;

namespace VaultGrid.Grains.SharedKeys;

/// <content>Signatures and evaluations, with the version that the holders have in force.</content>
internal sealed partial class SharedKeyGrain
{
    private SharedKeySigner Signer => field ??= new(desk, GrainFactory, InUse);

    public async Task<Answer<MessageSignatureReport>> SignAsync(SignMessage command, CancellationToken cancellationToken)
    {
        if (MayServeUnderOldPolicy())
            await CarryOutPendingAsync(cancellationToken);
        if (
            !(await FindInUseAsync(cancellationToken)).Is(out var key, out var refusal)
            || !SigningIntent.Read(command.Request).Is(out var intent, out refusal)
        )
            return refusal;
        if (intent.Key != key.Version.Key)
            return new Refusal(RefusalCode.KeyUnknown, "this is asked of another key");
        if (command.IsUnfiled && key.Policy.Rules?.DepositScreener is not null)
            return new Refusal(RefusalCode.ScreeningHeld, "this key's deposits are screened, so it signs only what is filed as a request");
        if (!intent.AlgorithmFor(key.Birth.Kind).Is(out var raw, out refusal))
            return refusal;

        var job = SigningJob.ForRequest(command.Request, command.Approvals, intent.Clusters) with
        {
            Intent = intent,
            FixedSigners = intent.Keepers,
        };
        var signed = await SignWithNewestAsync(key, job, raw, cancellationToken);
        if (signed.Value is not null && CallDocument.Is(command.Request.Span))
            _signedCalls++;
        return signed;
    }

    public async Task<Answer<MessageSignatureReport>> AuditSignAsync(
        ReadOnlyMemory<byte> message,
        NodeId? holder,
        CancellationToken cancellationToken
    )
    {
        if (!(await FindInUseAsync(cancellationToken)).Is(out var key, out var refusal))
            return refusal;
        if (key.Birth.Kind is not (KeyKind.Ecdsa or KeyKind.EcdsaP256))
            return new Refusal(RefusalCode.InputUnsupported, $"a key of kind '{key.Birth.Kind.Name()}' makes no audit signatures");
        if (holder is { } node && !key.Nodes.Contains(node))
            return new Refusal(RefusalCode.KeyUnknown, $"node {node} holds no share of '{key.Birth.KeyId}'");

        var job = SigningJob.ForAudit(key.Version.Key, message, [.. key.Nodes.Select(one => one.Cluster).Distinct()]);
        var algorithm = key.Birth.Kind.Algorithm()!.Value;

        // A key on another curve takes its digests as messages.
        if (algorithm != SigningAlgorithm.EcdsaSecp256k1)
        {
            var digest = new SigningSubject.Message(algorithm, AuditSignCall.DigestOf(message.Span).ToArray(), null);
            job = job with { Intent = job.Intent! with { Subject = digest } };
        }

        return await SignWithNewestAsync(key, job with { RequiredSigner = holder }, algorithm, cancellationToken);
    }

    public async Task<Answer<EvaluationsReport>> EvaluateAsync(EvaluateKey command, CancellationToken cancellationToken)
    {
        if (MayServeUnderOldPolicy())
            await CarryOutPendingAsync(cancellationToken);
        if (!(await FindInUseAsync(cancellationToken)).Is(out var key, out var refusal))
            return refusal;
        if (key.Birth.Kind != KeyKind.Dise)
            return new Refusal(RefusalCode.InputUnsupported, $"a key of kind '{key.Birth.Kind.Name()}' encrypts nothing");
        var outcome = await Signer.EvaluateAsync(key, command, cancellationToken);
        if (outcome.Is(out var told, out _) && told.Evaluations.Any(one => one.Version != key.Version.Hash()))
            _ = await FindNewerAsync(key, cancellationToken);
        if (
            outcome.Refusal is { } stale
            && IsAcrossSites(key)
            && MayBeStale(stale.Code, key)
            && await FindNewerAsync(key, cancellationToken)
        )
            return await EvaluateAsync(command, cancellationToken);
        return outcome;
    }

    private bool MayBeStale(RefusalCode code, KnownKey key) =>
        code is RefusalCode.SessionAborted or RefusalCode.GridUnavailable
        || code.Cause() == RefusalCause.NodeUnfit
        || (code is RefusalCode.PolicySuperseded or RefusalCode.KeyUnknown && IsAcrossSites(key));

    private async Task<Answer<MessageSignatureReport>> SignWithNewestAsync(
        KnownKey key,
        SigningJob job,
        SigningAlgorithm raw,
        CancellationToken cancellationToken
    )
    {
        var started = desk.Time.GetTimestamp();
        var result = await SignAsync(key, job, cancellationToken);

        // Holders that are at another version refuse: a ceremony has just ended, and this grain hears of it from them.
        while (
            result.Outcome.Refusal is { } stale
            && MayBeStale(stale.Code, key)
            && desk.Time.GetElapsedTime(started) < desk.Options.Deadline
            && await FindNewerAsync(key, cancellationToken)
            && InUse().Is(out var newer, out _)
        )
            result = await SignAsync(key = newer, job, cancellationToken);

        var algorithm = raw.Name();
        desk.Instruments.OnSigned(algorithm, result.IsPrepared, result.Outcome.Refusal?.Code, desk.Time.GetElapsedTime(started));
        if (!result.Outcome.Is(out var signature, out var refusal))
            return refusal;
        return new MessageSignatureReport(
            algorithm,
            signature.Bytes,
            signature.PublicKey,
            job.Intent!.Path.ToString(),
            key.Version.Number,
            result.Signers,
            result.Blamed,
            result.IsPrepared
        )
        {
            Ecdsa = signature.Ecdsa is { } ecdsa
                ? ecdsa with
                {
                    Node = result.Signers[0],
                    Session = result.Tries[^1].Id,
                    Participants = result.Signers,
                }
                : null,
        };
    }

    private async Task<SessionResult> SignAsync(KnownKey key, SigningJob job, CancellationToken cancellationToken)
    {
        var result = await Signer.SignAsync(key, job, cancellationToken);
        foreach (var blame in result.Blamed)
        {
            desk.Instruments.OnBlamed(blame.Node, blame.Why);

            // Honest holders are late whenever a machine is busy.
            var level = blame.Why == SessionFailures.Late ? LogLevel.Debug : LogLevel.Warning;
            LogBlamed(logger, level, key.Birth.KeyId, blame.Node, blame.Why, blame.By.Length);
        }

        return result;
    }

    // True where this grain knows a newer version now than the one that was tried.
    private async Task<bool> FindNewerAsync(KnownKey tried, CancellationToken cancellationToken)
    {
        if (Known().Is(out var now, out _) && now.Version.Number > tried.Version.Number)
            return true;
        var survey = await SurveyAsync(tried, cancellationToken);
        await LearnVersionAsync(survey.Census, survey.Key, cancellationToken);
        return Known().Is(out now, out _) && now.Version.Number > tried.Version.Number;
    }
}
