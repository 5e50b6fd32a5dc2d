using System.Text.Json.Nodes;
using VaultGrid.Ceremony.Approvals;
using VaultGrid.Cli.Approvals;
using VaultGrid.Cli.Keys;

namespace VaultGrid.Cli.Approvers;

internal sealed class KeyEnrolCommand : LeafCommand
{
    private readonly KeyInput _key = new();
    private readonly Option<string> _origin = Inputs.Required(
        "--origin URL",
        "The address at which 'vaultgrid approver' serves your phone"
    );
    private readonly AdminKeyOptions _admin = new();

    public KeyEnrolCommand()
        : base(
            "enrol",
            "As an administrator, make the link by which your phone asks to approve for a key",
            "vaultgrid key enrol treasury --origin https://approve.example.org:8450 --admin-cert admin-1.pem --admin-key admin-1.key"
        ) => Omit(_admin.Signature, _admin.Signer);

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var origin = PhoneOptions.ReadOrigin(run.Get(_origin));
        using var sitting = new Sitting(run, _admin);
        _ = Approver.CheckSigner(sitting.Signer, sitting.Key).OrEnd();
        var located = await _key.LocateWithPolicyAsync(run, "policy");
        var key = located.Shared is { } shared
            ? await NamedKey.VerifyAsync(run, shared)
            : await NamedKey.FindAsync(run, located.Cluster, located.Name);

        var invitation = Invitation.For(AdministeredKeys.CheckListed(key, sitting.Signer).Key, run.Now);
        var link = invitation.Link(origin, statement => sitting.Key.SignStatement(statement));
        return new Report(new JsonObject { ["link"] = link, ["requestId"] = invitation.Request.ToString() })
            .Field("link", link)
            .Line($"open it on your phone within an hour; the quorum then approves request {invitation.Request}");
    }
}
