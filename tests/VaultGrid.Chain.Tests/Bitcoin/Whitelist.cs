using Microsoft.AspNetCore.Http;

namespace VaultGrid.Chain.Tests;

internal static class Whitelist
{
    /// <summary>Answers a method as Bitcoin Core does where <c>rpcwhitelist</c> lacks it: HTTP 403 without a body.</summary>
    public static void Forbid(this NodeProxy node, string method) => node.On(method, call =>
        {
            call.Http.Response.StatusCode = StatusCodes.Status403Forbidden;
            return Task.CompletedTask;
        });
}
