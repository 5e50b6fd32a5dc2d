using System.Text.Json.Nodes;
using VaultGrid.Crypto;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>Edits statements and records as they stand in the relay's JSON.</summary>
internal static class Forgery
{
    public static byte[] Bytes(JsonNode? hex) => Convert.FromHexString(((string)hex!)[2..]);

    /// <summary>Changes a signed statement of state, and returns its new bytes. The signature stays.</summary>
    public static byte[] Edit(JsonNode signed, Func<StateStatement, StateStatement> edit)
    {
        var bytes = edit(StateStatement.Parse(Bytes(signed["statement"])).Value).ToBytes();
        signed["statement"] = Hex.Encode(bytes);
        return bytes;
    }

    /// <summary>Answers for the wallet, whose only account is this one.</summary>
    public static void ShowAccount(this LyingRelay relay, JsonObject account) => relay.On("* /wallet/accounts*", call => Task.FromResult(
                RelayAnswer.Of(
                    call is { Method: "GET", Path: "/wallet/accounts" } ? Page(account.DeepClone())
                    : call.Path.EndsWith("/balances", StringComparison.Ordinal) ? Page()
                    : account
                )
            ));

    public static JsonObject Page(params JsonNode[] items) => new() { ["items"] = new JsonArray(items), ["next"] = null };

    public static JsonObject Record(RequestDocument request, IEnumerable<Approval> approvals, byte[] document) =>
        new()
        {
            ["request"] = Hex.Encode(request.Utf8.Span),
            ["approvals"] = new JsonArray([
                .. approvals.Select(approval => new JsonObject
                {
                    ["certificate"] = Hex.Encode(approval.Certificate.Span),
                    ["signature"] = Hex.Encode(approval.Signature.Span),
                }),
            ]),
            ["document"] = Hex.Encode(document),
        };
}
