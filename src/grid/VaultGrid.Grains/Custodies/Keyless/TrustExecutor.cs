using VaultGrid.Grains.Approvals;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Grains.Custodies;

/// <summary>Carries out <c>bootstrap-trust</c> through the lineage's grain, which decides who follows whom.</summary>
internal sealed class TrustExecutor(IGrainFactory grains) : IRequestExecutor
{
    public async Task<Attempt> ExecuteAsync(ApprovedRequest approved, CancellationToken cancellationToken) =>
        new(await SealAsync(approved.Report, approved.Approvals, cancellationToken), []);

    private async Task<Outcome<Carried>> SealAsync(
        RequestReport asked,
        ImmutableArray<GivenApproval> approvals,
        CancellationToken cancellationToken
    )
    {
        if (!TrustBody.Parse(asked.Document.Span, new CertificateCache()).Is(out var body, out var refusal))
            return refusal;
        var chain = grains.GetGrain<ITrustChainGrain>(body.Id.ToString());

        // Signatures that operators have given it already stay.
        var filed = await chain.FileAsync(new FileTrust(Trust.Of(body).ToBytes(), asked.Caller), cancellationToken);
        if (!filed.ToOutcome().Is(out var report, out refusal))
            return refusal;
        if (report.State == TrustState.Unsigned)
        {
            var approved = await chain.ApproveAsync(new ApproveTrust(body.Hash, asked.Request, approvals), cancellationToken);
            if (!approved.ToOutcome().Is(out report, out refusal))
                return refusal;
            var done = await chain.SealAsync(new SealTrust(body.Hash, null), cancellationToken);
            if (!done.ToOutcome().Is(out report, out refusal))
                return refusal;
        }

        return report is { State: TrustState.Signed, SealedBy: { } node }
            ? new Carried(node, null, null)
            : new Refusal(RefusalCode.StateConflict, "another Trust took this one's place");
    }
}
