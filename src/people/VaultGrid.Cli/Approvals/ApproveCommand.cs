using System.Text.Json.Nodes;
using VaultGrid.Ceremony.Approvals;
using VaultGrid.Cli.Approvers;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Requests;

namespace VaultGrid.Cli.Approvals;

/// <summary>
/// Approves requests on an administrator's own device, or takes in an approval that was made with OpenSSL alone. The administrator sees
/// what a request asks as decoded here, and confirms it. Without a request it lists what waits.
/// </summary>
internal sealed class ApproveCommand()
    : DecisionCommand(
        "approve",
        "approval",
        "Approve requests after showing what they ask, or list those that wait for you",
        "vaultgrid approve request.json --admin-cert admin-1.pem --admin-key admin-1.key --out admin-1.approval\n"
            + "what waits for you, and one of those:\n"
            + "  vaultgrid approve --admin-cert admin-1.pem --admin-key admin-1.key\n"
            + "  vaultgrid approve 0b0e7c1e-6a0f-4f36-9d0c-6f1f1d1c2f10 --admin-cert admin-1.pem --admin-key admin-1.key\n"
            + "with openssl alone (RSA: add -sigopt rsa_padding_mode:pss -sigopt rsa_pss_saltlen:32):\n"
            + "  { printf 'VaultGrid/v1/approve\\0'; openssl dgst -sha256 -binary request.json; } \\\n"
            + "    | openssl dgst -sha256 -sign admin-1.key -out admin-1.sig\n"
            + "  vaultgrid approve request.json --signature admin-1.sig --cert admin-1.pem --out admin-1.approval"
    )
{
    private readonly Option<string[]> _hashes = Inputs.Repeated(
        "--hash HASH",
        "Approve only a request with this hash; --yes needs this option for an id; may be given again"
    );

    // A script whose variable for the file is empty must not take a listing for an approval.
    protected override Task<Report> RunWithoutRequestsAsync(Invocation run, Sitting sitting) =>
        Array.Find<Option>([Out, Submit, Admin.Signature, _hashes], run.IsGiven) is { } option
            ? throw CommandEndedException.Usage($"{option.Name} needs a request: give its file or its id")
            : Inbox.ListAsync(run, sitting.Certificate);

    protected override async Task<Report> DecideAsync(Invocation run, Sitting sitting, PendingRequest request, bool submits)
    {
        CheckHash(run, request);
        request.CheckApprovable(run);

        // Without a grid only the enclaves check on top of which policy a change is approved.
        var check = submits || request.Status is not null ? await KeyCheck.OfChangeAsync(run, request.File) : null;
        if (check?.Objection is { } objection)
            throw CommandEndedException.Refused(objection);

        var (approval, isSignOnly) = run.IsGiven(Admin.Signature)
            ? (TakeIn(run, request), false)
            : await SignAsync(run, sitting, request, check);
        var identity = ApprovalFile.CertificateOf(approval).Identity;
        var json = new JsonObject { ["approver"] = identity.Uri, ["approval"] = ApprovalFile.ToJson(approval) };
        var report = Decided(run, request, json, $"{identity} approved request {request.Id}", ApprovalFile.ToText(approval, isSignOnly));
        if (!submits)
            return report;

        var status = await FiledRequests.SendAsync(run, request.File, () =>
            run.Grid.ApproveAsync(request.Id, ApprovalFile.ForGrid(approval), run.Cancellation).OrEnd()
        );
        json["status"] = await ListedRequests.JsonAsync(run, status, request.File);
        report.Field("the request has", status.Approvals == 1 ? "1 approval" : $"{status.Approvals} approvals");
        return await ChangeContext.AddRemovalsAsync(run, report, request);
    }

    // An id is the requester's choice and binds no bytes: a relay can answer with any request under it. Only a reader or a hash notices.
    private void CheckHash(Invocation run, PendingRequest request)
    {
        var hashes = run.Get(_hashes)
            .Select(text =>
                Hash256.TryParse(text, out var hash) ? hash : throw CommandEndedException.Usage($"--hash '{text}' is not a request's hash")
            )
            .ToList();
        if (hashes.Count == 0 && request.Status is not null && run.Get(Yes))
            throw CommandEndedException.Usage(
                "--yes with an id would approve whatever the grid sends under that id",
                "give the hash of the request that you have checked by --hash, or leave --yes out and read it"
            );
        if (hashes.Count == 0 || hashes.Contains(request.Hash))
            return;
        var why = request.Overtaken.Any(hashes.Contains)
            ? $"--hash names a request that another change has overtaken; read the one in its place: vaultgrid approve {request.Id}"
            : $"request {request.Id} has the hash {request.Hash}, which no --hash names";
        throw CommandEndedException.Refused(new Refusal(RefusalCode.RequestConflict, why));
    }

    private async Task<(Approval Approval, bool IsSignOnly)> SignAsync(
        Invocation run,
        Sitting sitting,
        PendingRequest request,
        KeyCheck? check
    )
    {
        var certificate = sitting.Signer;
        Confirmation.Ask(run, await DescribeAsync(run, request, check), run.Get(Yes), $"approve as {certificate.Identity}?");
        var (document, key) = (request.File.Request, sitting.Key);
        var approval = Approver.Approve(document, certificate, key).OrEnd();

        // Only here is the key at hand, so here it is tried: a certificate doesn't tell whether its key decrypts.
        var getsPiece = document.Request is BackupKeyRequest backup && backup.RecipientFor(PolicyAdmin.Of(certificate)) == key.Public.Hash;
        var unable = getsPiece && key.Token is not null ? key.TryOpening() : null;
        if (unable is not null)
            run.Screen.Progress($"warning: your piece of this backup needs a recovery key: {unable.Detail}");
        return (approval, unable is not null);
    }

    private Approval TakeIn(Invocation run, PendingRequest request)
    {
        var (certificate, signature) = Admin.TakeIn(run, ApprovalStatement.For(request.Hash), "this request");
        return new Approval(certificate.Der, signature);
    }
}
