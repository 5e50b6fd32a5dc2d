using VaultGrid.Cli.Keys;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Approvers;

/// <summary>Takes a phone that comes with an <see cref="Invitation"/>, and files the request that lists its passkey.</summary>
internal sealed class EnrolmentRoutes(string origin, IReadOnlyList<RoleCertificate> people)
{
    public void Map(ApproverRoutes routes)
    {
        routes.PostOpen("/console/api/phone/invitation", ReadAsync);
        routes.PostOpen("/console/api/phone/enrol", EnrolAsync);
    }

    private async Task<InvitedPhone> ReadAsync(ApproverCall call)
    {
        var (_, identity, key) = await OpenAsync(call);
        return new InvitedPhone(identity, key.Policy.Named(identity).ToString(), key.Policy.KeyId.ToString());
    }

    private async Task<PhoneEnrolment> EnrolAsync(ApproverCall call)
    {
        var (request, identity, key) = await OpenAsync(call);
        var passkey = new OwnPasskey(identity, origin, CertificateKey.Parse(call.Bytes("publicKey")).OrEnd());
        var filed = await call.ProposeAsync(key, KeyActions.EnrolPhone(passkey), $"a phone for {NamedAdmin.Short(identity)}", request);
        call.Run.Screen.Progress($"{identity} asks for the passkey {passkey.Code} in request {request}");
        return new PhoneEnrolment(filed.RequestId, filed.Hash, passkey.Code);
    }

    // The signature comes first, so that strangers cause no call to the grid.
    private async Task<(RequestId Request, string Identity, NamedKey Key)> OpenAsync(ApproverCall call)
    {
        var run = call.Run;
        var (invitation, person) = Invitation.Open(call.Text("invitation"), origin, people, run.Now).OrEnd();
        if ((await run.Grid.GetRequestAsync(invitation.Request, run.Cancellation)).Refusal is null)
            throw CommandEndedException.Refused(
                new Refusal(RefusalCode.RequestConflict, $"this link was used; if not by you, have request {invitation.Request} rejected")
            );
        var key = await AdministeredKeys.FindAsync(run, invitation.Key);
        return (invitation.Request, person.Identity.Uri, AdministeredKeys.CheckListed(key, person));
    }
}
