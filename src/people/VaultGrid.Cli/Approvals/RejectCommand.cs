using System.Text.Json.Nodes;
using VaultGrid.Ceremony.Approvals;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Requests;
using VaultGrid.Client;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Approvals;

/// <summary>Rejects requests on an administrator's own device, or takes in a rejection that was made with OpenSSL alone.</summary>
internal sealed class RejectCommand()
    : DecisionCommand(
        "reject",
        "rejection",
        "Reject requests, so that no enclave carries them out",
        "vaultgrid reject request.json --reason 'nobody knows this payee' --admin-cert admin-1.pem --admin-key admin-1.key --submit\n"
            + "with openssl alone (RSA: add -sigopt rsa_padding_mode:pss -sigopt rsa_pss_saltlen:32):\n"
            + "  { printf 'VaultGrid/v1/reject\\0'; openssl dgst -sha256 -binary request.json; \\\n"
            + "    printf %s 'paid already' | openssl dgst -sha256 -binary; } | openssl dgst -sha256 -sign admin-1.key -out admin-1.sig\n"
            + "  vaultgrid reject request.json --reason 'paid already' --signature admin-1.sig --cert admin-1.pem --submit"
    )
{
    private readonly Option<string> _reason = Inputs.Required(
        "--reason TEXT",
        "Why, for the requester, the other administrators and the audit log"
    );

    protected override Task<Report> RunWithoutRequestsAsync(Invocation run, Sitting sitting) =>
        throw CommandEndedException.Usage("give a request's file or its id", "'vaultgrid approve' without a file lists what waits for you");

    protected override async Task<Report> DecideAsync(Invocation run, Sitting sitting, PendingRequest request, bool submits)
    {
        var reason = PlainText.Tidy(run.Get(_reason));
        if (Rejection.CheckReason(reason).Refusal is { } unfit)
            throw CommandEndedException.Usage($"--reason: {unfit.Detail}");

        var rejection = run.IsGiven(Admin.Signature) ? TakeIn(run, request, reason) : await SignAsync(run, sitting, request, reason);
        var identity = RoleCertificate.Parse(rejection.Certificate.Span).OrEnd().Identity;
        var json = new JsonObject { ["rejecter"] = identity.Uri, ["rejection"] = RejectionFile.ToJson(rejection) };
        var report = Decided(run, request, json, $"{identity} rejected request {request.Id}", RejectionFile.ToText(rejection));
        if (!submits)
            return report.Line("it takes effect once the grid has it: vaultgrid request submit FILE --rejection FILE");

        var status = await FiledRequests.SendAsync(run, request.File, () => RejectionFile.SubmitAsync(run, request.File, rejection));

        // A request that was fetched and not read is only the grid's copy.
        json["status"] = await ListedRequests.JsonAsync(run, status, request.Status is not null && run.Get(Yes) ? null : request.File);
        return report.Field("the request is", StateOf(status)).AddAll(StatusText.Behind(status));
    }

    private static string StateOf(RequestStatus status) =>
        status.State == "open" ? "still open: it closes when so many have rejected it that no quorum remains" : "closed";

    private async Task<Rejection> SignAsync(Invocation run, Sitting sitting, PendingRequest request, string reason)
    {
        var certificate = sitting.Signer;
        Report shown;
        try
        {
            shown = await DescribeAsync(run, request);
        }
        catch (CommandEndedException unread) when (unread.Exit == ExitCode.Refused)
        {
            // What can't be read can't be approved, but it can be rejected.
            shown = new Report(new JsonObject())
                .Field("request", request.Id)
                .Field("hash", request.Hash)
                .Field("can't be read", unread.Message);
        }

        Confirmation.Ask(run, shown.Field("your reason", reason), run.Get(Yes), $"reject as {certificate.Identity}?", isRejection: true);
        return Approver.Reject(request.File.Request, reason, certificate, sitting.Key).OrEnd();
    }

    private Rejection TakeIn(Invocation run, PendingRequest request, string reason)
    {
        var (certificate, signature) = Admin.TakeIn(run, RejectionStatement.For(request.Hash, reason), "this request and this reason");
        return new Rejection(certificate.Der, signature, reason);
    }
}
