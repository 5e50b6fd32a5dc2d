using QRCoder;

namespace VaultGrid.Cli.Approvers;

/// <summary>
/// For a door that signs with the key of the certificate: an administrator invites their phone. A phone invites no other.
/// </summary>
internal static class PhoneRoutes
{
    public static void MapInviting(ApproverRoutes routes) => routes.Post("/console/api/keys/{key}/phones/invite", InviteAsync);

    private static async Task<PhoneLink> InviteAsync(ApproverCall call)
    {
        var origin = PhoneOptions.ReadOrigin(call.Text("origin"));
        var key = await AdministeredKeys.OfRouteAsync(call);
        var link = Invitation.For(key.Key, call.Now).Link(origin, call.Sign);
        using var code = QRCodeGenerator.GenerateQrCode(link, QRCodeGenerator.ECCLevel.M);
        return new PhoneLink(
            link,
            [.. code.ModuleMatrix.Select(row => string.Concat(row.Cast<bool>().Select(isDark => isDark ? '1' : '0')))]
        );
    }
}
