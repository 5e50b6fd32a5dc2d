using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Grains.Approvals;

/// <summary>What rejections do to a request's row.</summary>
internal static class RejectionDecisions
{
    /// <summary>True where rejections have closed it.</summary>
    public static bool IsRejected(this RequestReport report) =>
        report.State == RequestState.Refused && report.Refusal!.Code == RefusalCode.RequestRejected.Name();

    public static bool IsRejectedBy(this RequestReport report, string admin) =>
        report.Rejections?.Any(rejection => rejection.By == admin) is true;

    public static Rejection Signed(this RejectionReport rejection) => new(rejection.Certificate, rejection.Signature, rejection.Reason);

    /// <summary>The call that tells an enclave.</summary>
    public static RejectCall CallOf(RequestReport report) => new(report.Request, [.. (report.Rejections ?? []).Select(Signed)]);

    /// <summary>Why it is too late to reject; null where it isn't.</summary>
    /// <param name="report">The request as it stands.</param>
    /// <param name="request">What it asks.</param>
    /// <param name="hasQuorum">True where an enclave could have accepted its approvals.</param>
    /// <param name="wasSent">True where it was sent to a node, whether or not an answer was stored.</param>
    public static Refusal? WhyTooLate(RequestReport report, Request request, bool hasQuorum, bool wasSent)
    {
        if (report.State == RequestState.Done)
            return new Refusal(RefusalCode.StateConflict, "the request was carried out already; a signed payment may still be cancelled");

        // A signature whose answer was lost has reached nobody. A change may be in force on some nodes, and the others must follow.
        return request is not SignRequest && report.State == RequestState.Open && hasQuorum && MayHaveBegun(report, wasSent)
            ? new Refusal(RefusalCode.StateConflict, "nodes may have begun to carry the request out; execute it again to hear how it ends")
            : null;
    }

    /// <summary>Closes a request by its rejections. One that had ended otherwise keeps that end.</summary>
    public static RequestReport Close(RequestReport report)
    {
        var words = report.Rejections!.Value.Select(rejection =>
            $"{rejection.By[CertificateIdentity.Scheme.Length..]}: {rejection.Reason}"
        );
        var refusal = new Refusal(RefusalCode.RequestRejected, $"rejected by {string.Join("; and by ", words)}");
        return report.State == RequestState.Open || report.IsRejected()
            ? report with
            {
                State = RequestState.Refused,
                Refusal = Refused.Of(refusal),
            }
            : report;
    }

    private static bool MayHaveBegun(RequestReport report, bool wasSent) =>
        report.Parts.Any(part => part.Node is not null || IsUncertain(part.Refusal!))
        || (report.Refusal is { } last ? IsUncertain(last) : wasSent);

    private static bool IsUncertain(Refused refusal) => refusal.ToRefusal().Code.IsRetriable();
}
