using System.Text.Json.Nodes;
using VaultGrid.Cli.Keys;

namespace VaultGrid.Cli.Approvers;

/// <summary>What administrators do about the phones of a key: invite their own, and ask to remove anybody's.</summary>
internal static class PhoneRoutes
{
    public static void Map(ApproverRoutes routes) => routes.Post("/console/api/keys/{key}/phones/remove", RemoveAsync);

    /// <summary>For a door that signs with the key of the certificate: a phone invites no other.</summary>
    public static void MapInviting(ApproverRoutes routes) => routes.Post("/console/api/keys/{key}/phones/invite", InviteAsync);

    public static JsonArray Json(KeyPolicy policy) =>
        new([
            .. policy.OwnPasskeys.Select(passkey => new JsonObject
            {
                ["name"] = policy.Named(passkey.Identity).ToString(),
                ["origin"] = passkey.Origin,
                ["code"] = passkey.Code,
            }),
        ]);

    private static async Task<JsonNode> InviteAsync(ApproverCall call)
    {
        var origin = PhoneOptions.ReadOrigin(call.Text("origin"));
        var key = await AdministeredKeys.OfRouteAsync(call);
        return Invitation.For(key.Key, call.Now).Link(origin, call.Sign);
    }

    // Open requests end, since whoever has the phone may have approved them.
    private static async Task<JsonNode> RemoveAsync(ApproverCall call)
    {
        var key = await AdministeredKeys.OfRouteAsync(call);
        var next = KeyPasskeysCommand.Without(key.Policy, [call.Text("code")]).Following(key.Policy, keepsRequests: false).OrEnd();
        return await Proposals.ChangePolicyAsync(call.Run, key, next, call.Reason());
    }
}
