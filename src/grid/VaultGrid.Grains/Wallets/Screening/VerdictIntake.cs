using System.Text;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Approvals;
using VaultGrid.Grains.Authorities;
using VaultGrid.Grains.Wallets;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Json;

namespace VaultGrid.Grains.Screenings;

/// <summary>
/// Takes a verdict. Enclaves and sweepers verify it again; the check here keeps a false one from taking a true one's place.
/// </summary>
internal sealed class VerdictIntake(
    IGrainFactory grains,
    ScreeningDesk screenings,
    PolicyView policies,
    AuthoritiesView authorities,
    TimeProvider time
)
{
    private static readonly TimeSpan MaxWakeWait = TimeSpan.FromSeconds(10);

    public async Task<Outcome<ScreeningCase>> TakeAsync(Hash256 key, Hash256 sheet, GivenVerdict given, CancellationToken cancellationToken)
    {
        var unknown = new Refusal(RefusalCode.ResourceUnknown, $"nothing of this key waits for a verdict on {sheet}");
        if (await screenings.FindAsync(sheet, cancellationToken) is not { } found || found.Key != key)
            return unknown;
        if (!(await VerifyAsync(found, given, cancellationToken)).Is(out var verdict, out var refusal))
            return refusal;
        if (verdict.Clears && found.Screening.Holds() && verdict.Freeze != found.Screening.LastFreeze())
            return new Refusal(
                RefusalCode.StateConflict,
                "the verdict doesn't name the case's last freeze: read the case again, and decide anew"
            );
        if (!found.Screening.Awaits(verdict))
            return found;

        // A database that went back may lack a person's decision, which no later verdict may pass. Only a freeze is too urgent for that.
        var behind = found.Deposit is null ? null : await grains.CatchUpAsync(found.Deposit.Account, cancellationToken);
        if (behind is not null && verdict.Measure != DepositMeasure.Freeze)
            return behind;

        // Noted first: no verdict has an effect that the audit log lacks.
        if (await NoteAsync(found, verdict, cancellationToken) is { } unnoted)
            return unnoted;
        if (found.Deposit is not { } deposit)
            return await AddAsync(sheet, verdict, cancellationToken) is { } decided ? decided : unknown;

        var watcher = grains.GetGrain<IChainWatcherGrain>(deposit.Chain);
        if ((await watcher.JudgeAsync(deposit.Id, verdict, cancellationToken)).Refusal is { } unjudged)
            return unjudged.ToRefusal();
        return await screenings.FindAsync(sheet, cancellationToken) is { } judged ? judged : unknown;
    }

    private static Refusal? CheckReason(GivenVerdict verdict)
    {
        if (verdict.Reason.Length > Rejection.ReasonLimit || (!verdict.Clears && string.IsNullOrWhiteSpace(verdict.Reason)))
            return new Refusal(
                RefusalCode.ApprovalMalformed,
                $"a reason has at most {Rejection.ReasonLimit} characters, and a refusal needs one"
            );
        return PlainText.FirstUnseen(verdict.Reason) is { } unseen
            ? new Refusal(RefusalCode.ApprovalMalformed, $"a verdict's reason must be one line of visible text: {unseen}")
            : null;
    }

    private static string DeedOf(GivenVerdict verdict) =>
        verdict switch
        {
            { Measure: DepositMeasure.Block } => "blocked",
            { Measure: DepositMeasure.Freeze } => "frozen",
            { Clears: true } => "cleared",
            _ => "refused",
        };

    private static string Cut(string subject)
    {
        while (Encoding.UTF8.GetByteCount(subject) > AuditEntry.SubjectLimit || char.IsHighSurrogate(subject[^1]))
            subject = subject[..^1];
        return subject.TrimEnd();
    }

    private async Task<Outcome<GivenVerdict>> VerifyAsync(ScreeningCase found, GivenVerdict verdict, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        if (CheckReason(verdict) is { } unfit)
            return unfit;
        var statement = verdict.StatementOn(found.Screening.Id);
        if (!statement.IsFresh(now) || verdict.Time < found.Screening.Asked - VerdictStatement.Skew)
            return new Refusal(
                RefusalCode.CallExpired,
                "the verdict is older than the question, or dated ahead: compare the clocks, and sign it anew"
            );
        if (
            await policies.InForceAsync(grains, found.Key, found.Clusters, cancellationToken) is not { } policy
            || await authorities.GetAsync(grains, fresh: true, cancellationToken) is not { } trusted
        )
            return new Refusal(RefusalCode.GridUnavailable, "the key's policy can't be read now; repeat the call");
        if (!authorities.Certificates.Parse(verdict.Certificate.Span).Is(out var signer, out var refusal))
            return refusal;

        var role = VerdictAuthority.IsOfAdmin(found, verdict, signer) ? CertificateRole.Admin : CertificateRole.Client;
        return ChainVerifier
            .Verify(signer, role, trusted, now.NotBefore(trusted.HighestSignedTime))
            .Then(_ => VerdictAuthority.Check(found, verdict, signer, policy));
    }

    private async Task<Refusal?> NoteAsync(ScreeningCase found, GivenVerdict verdict, CancellationToken cancellationToken)
    {
        var about = (found.Deposit?.Id ?? found.Payment) is { } id ? $"{found.Account} {id}" : $"- {found.Request}";
        var action = JournalLine.Area + DeedOf(verdict);
        var grid = await grains.GetGrain<IGridGrain>(IGridGrain.Key).GetNodesAsync(cancellationToken);
        var nodes = found.Clusters.SelectMany(cluster => grid.Of(cluster)).ToList();
        if (nodes.Count == 0 && grid.Nodes is [var first, ..])
            nodes.AddRange(grid.Of(first.Cluster));
        return await new JournalWriter(grains, time).WriteAsync(
            nodes,
            new WalletNotesCall([new(action, Cut($"{verdict.By} {about} {verdict.Reason}"), found.Screening.Id)])
        );
    }

    private async Task<ScreeningCase?> AddAsync(Hash256 sheet, GivenVerdict verdict, CancellationToken cancellationToken)
    {
        var decided = await screenings.ChangeAsync(
            sheet,
            stored => stored?.Screening.Awaits(verdict) is true ? stored with { Screening = stored.Screening.With(verdict) } : stored,
            cancellationToken
        );

        // A screener doesn't wait for the signature. An account also finds a verdict at its next round.
        if (decided is { Account: { } account, Payment: { } payment })
        {
            var woken = grains.GetGrain<IWalletAccountGrain>(account).WakeAsync(payment, CancellationToken.None);
            woken.Ignore();

            // A reviewer signs the sheet that follows an inquiry at once, so it must be there. The verdict stands if this fails.
            if (verdict.IsReview)
                await Task.WhenAny(woken, Task.Delay(MaxWakeWait, time, cancellationToken));
        }
        else if (decided?.Request is { } request)
            grains.GetGrain<IWalletBridgeGrain>(IGridGrain.Key).NoticeApprovalAsync(request, CancellationToken.None).Ignore();
        return decided;
    }
}
