using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Requests;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Verifying;

/// <summary>The check that enclaves make, made here: certificates, listing in the policy, distinctness, signatures, quorum.</summary>
internal sealed class VerifyApprovalsCommand()
    : LeafCommand(
        "approvals",
        "Verify that approvals satisfy a policy's quorum for a request, as an enclave would",
        "vaultgrid verify approvals request.json --approval admin-1.approval --approval admin-2.approval --policy policy.json --authorities authorities.pem"
    )
{
    private readonly RequestFileInput _input = new();
    private readonly Option<string> _policy = Inputs.Required(
        "--policy FILE",
        "The policy under which the request is approved; across sites, one site's"
    );
    private readonly Option<string> _authorities = Inputs.Required("--authorities FILE", "CA bundle, from 'ca bundle'");

    protected override Task<Report> RunAsync(Invocation run)
    {
        var file = _input.Read(run);
        var approvals = _input.ReadApprovals(run);
        var policy = KeyPolicy.Parse(InputFile.Utf8(run.Get(_policy))).OrEnd(run.Get(_policy));
        var trusted = CertificateFile.ReadTrusted(run.Get(_authorities), run.Now);
        if (!policy.Keeps(file.Request.Request) && !SiteApprovals.SitesOf(file.Request.Request).Any(site => site.Policy == policy.Hash()))
            throw CommandEndedException.Refused(
                new Refusal(
                    RefusalCode.PolicySuperseded,
                    $"the request is approved under policy {file.Request.Request.Policy}, and this is {policy.Hash()}"
                )
            );

        _ = file.Request.CheckTime(run.Now).OrEnd();
        if (file.Request.Request is SignRequest sign)
            _ = policy.CheckUse(sign).OrEnd();
        var certificates = new CertificateCache();
        var admins = ApprovalCheck
            .Check(
                file.Request,
                SiteApprovals.Own(file.Request.Request, approvals, policy, certificates),
                policy,
                certificates,
                certificate => ChainVerifier.Verify(certificate, CertificateRole.Admin, trusted, run.Now)
            )
            .OrEnd();
        return Task.FromResult(new Report(
                new JsonObject
                {
                    ["valid"] = true,
                    ["quorum"] = policy.Quorum,
                    ["approvers"] = new JsonArray([.. admins.Select(admin => (JsonNode)admin.Identity)]),
                }
            ).Line($"the approvals satisfy the quorum: {policy.Quorum} of {policy.Admins.Length}").Field("approved by", string.Join(", ", admins.Select(admin => admin.Identity))));
    }
}
