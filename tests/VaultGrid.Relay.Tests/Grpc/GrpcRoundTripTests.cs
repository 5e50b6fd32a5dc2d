using System.Collections;
using System.Globalization;
using System.Text.Json;
using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using VaultGrid.Relay.Tests.Grid;

namespace VaultGrid.Relay.Tests;

/// <summary>Every method, called by gRPC and by REST: the grid sees the same call, and the caller the same answer.</summary>
[Long]
public sealed class GrpcRoundTripTests(RelayFixture fixture) : IClassFixture<RelayFixture>
{
    private const string Id = "0b5f3c1e-9a67-4c58-8e7f-1d2c3b4a5968";
    private const string Batch =
        "{'id':'B-1','payouts':[{'id':'p','to':'acme','amount':'1.5','asset':'USDC'}],'expires':'2030-01-02T03:04:05Z'}";

    // For each method: its message in the JSON form of Protocol Buffers, then the REST call. "AQI=" is 0x0102, and "Aw==" 0x03.
    private static readonly string Hash = Hash256.Sha256("a key"u8).ToString();
    private static readonly string Hash64 = Convert.ToBase64String(Hash256.Parse(Hash).AsSpan());

    private static readonly (string Method, string Message, string Path, string? Body)[] Calls =
    [
        ("GetGrid", "{}", "grid", null),
        ("GetCluster", "{'cluster':3}", "clusters/3", null),
        ("GetAuthorities", "{}", "authorities", null),
        ("ListKeys", "{'cluster':3}", "clusters/3/keys", null),
        ("ListKeys", "{'cluster':3,'after':'mark','limit':17}", "clusters/3/keys?after=mark&limit=17", null),
        ("GetKey", "{'cluster':3,'key':'hot'}", "clusters/3/keys/hot", null),
        ("GetAccount", "{'cluster':3,'key':'hot','path':'m/44/60'}", "clusters/3/keys/hot/accounts?path=m/44/60", null),
        ("ListSharedKeys", "{'after':'mark','limit':2,'name':'hot'}", "shared-keys?after=mark&limit=2&name=hot", null),
        ("GetSharedKey", $"{{'key':'{Hash64}'}}", $"shared-keys/{Hash}", null),
        (
            "ListDomains",
            $"{{'chain':'{Id}','owner':'vaultgrid://operator/3','below':4}}",
            $"domains?chain={Id}&owner=vaultgrid://operator/3&below=4",
            null
        ),
        ("GetDomain", $"{{'domain':'{Id}'}}", $"domains/{Id}", null),
        ("ListRequests", "{}", "requests", null),
        (
            "ListRequests",
            "{'cluster':3,'state':'open','caller':'vaultgrid://client/a','customer':'acme'}",
            "requests?cluster=3&state=open&caller=vaultgrid://client/a&customer=acme",
            null
        ),
        ("GetRequest", $"{{'request':'{Id}'}}", $"requests/{Id}", null),
        ("SubmitRequest", "{'request':'AQI='}", "requests", "{'request':'0x0102'}"),
        ("SubmitRequest", "{'request':'AQI=','document':''}", "requests", "{'request':'0x0102','document':'0x'}"),
        (
            "ApproveRequest",
            $"{{'request':'{Id}','approval':{{'certificate':'AQI=','signature':'Aw=='}}}}",
            $"requests/{Id}/approvals",
            "{'certificate':'0x0102','signature':'0x03'}"
        ),
        ("ListRequests", "{'awaits':'vaultgrid://admin/1'}", "requests?awaits=vaultgrid://admin/1", null),
        (
            "RejectRequest",
            $"{{'request':'{Id}','rejection':{{'certificate':'AQI=','signature':'Aw==','reason':'no'}}}}",
            $"requests/{Id}/rejections",
            "{'certificate':'0x0102','signature':'0x03','reason':'no'}"
        ),
        (
            "AddComparison",
            $"{{'request':'{Id}','comparison':{{'certificate':'AQI=','signature':'Aw=='}}}}",
            $"requests/{Id}/comparisons",
            "{'certificate':'0x0102','signature':'0x03'}"
        ),
        ("WithdrawRequest", $"{{'request':'{Id}'}}", $"requests/{Id}/withdraw", ""),
        ("ExecuteRequest", $"{{'request':'{Id}'}}", $"requests/{Id}/execute", ""),
        ("ExecuteApproved", "{'request':'AQI='}", "requests/execute-approved", "{'request':'0x0102','approvals':[]}"),
        (
            "ExecuteApproved",
            "{'request':'AQI=','approvals':[{'certificate':'Aw=='},{'signature':'Aw=='}],'document':'Aw=='}",
            "requests/execute-approved",
            "{'request':'0x0102','approvals':[{'certificate':'0x03','signature':'0x'},{'certificate':'0x','signature':'0x03'}],'document':'0x03'}"
        ),
        (
            "SignMessage",
            $"{{'key':'{Hash64}','call':{{'body':'AQI=','certificate':'Aw==','signature':'BA==','parameters':'BQ=='}}}}",
            $"shared-keys/{Hash}/sign",
            "{'body':'0x0102','certificate':'0x03','signature':'0x04','parameters':'0x05'}"
        ),
        (
            "CallDomain",
            $"{{'domain':'{Id}','call':{{'body':'AQI=','certificate':'Aw==','signature':'BA==','parameters':'BQ==','node':'3/2','domain':'Bg=='}}}}",
            $"domains/{Id}/calls",
            "{'body':'0x0102','certificate':'0x03','signature':'0x04','parameters':'0x05','node':'3/2','domain':'0x06'}"
        ),
        (
            "AuditSign",
            "{'cluster':3,'key':'hot','challenge':{'message':'AQI=','node':2}}",
            "clusters/3/keys/hot/audit",
            "{'message':'0x0102','node':2}"
        ),
        ("PreviewBatch", $"{{'account':'hot','order':{Batch}}}", "wallet/accounts/hot/batch-preview", Batch),
        ("SendBatch", $"{{'account':'hot','order':{Batch}}}", "wallet/accounts/hot/batches", Batch),
        ("GetBatch", "{'account':'hot','batch':'B-1'}", "wallet/accounts/hot/batches/B-1", null),
        (
            "CancelBatch",
            "{'account':'hot','batch':'B-1','order':{'freeId':true}}",
            "wallet/accounts/hot/batches/B-1/cancel",
            "{'freeId':true}"
        ),
        ("StartKeyAudit", "{'cluster':3}", "clusters/3/key-audit", "{'everything':false}"),
        ("StartKeyAudit", "{'cluster':3,'order':{'everything':true}}", "clusters/3/key-audit", "{'everything':true}"),
        ("GetKeyAudit", "{'cluster':3}", "clusters/3/key-audit", null),
        ("GetAuditLog", "{'cluster':3}", "clusters/3/audit", null),
        ("ListAudit", "{'cluster':3,'after':'7','limit':500}", "clusters/3/audit/entries?after=7&limit=500", null),
        ("ProveAudit", "{'cluster':3,'position':0,'size':9}", "clusters/3/audit/proof?position=0&size=9", null),
        ("ProveAudit", "{'cluster':3,'first':4}", "clusters/3/audit/proof?first=4", null),
        ("GetAuditHead", $"{{'cluster':3,'node':2,'nonce':'{Hash64}'}}", $"clusters/3/nodes/2/audit-head?nonce={Hash}", null),
        (
            "IssueDepositAddresses",
            "{'account':'hot','order':{'references':['a','B']}}",
            "wallet/accounts/hot/addresses",
            "{'references':['a','B']}"
        ),
        (
            "ListDepositAddresses",
            "{'account':'hot','reference':'a','address':'b'}",
            "wallet/accounts/hot/addresses?reference=a&address=b",
            null
        ),
        ("ReconcileAccount", "{'account':'hot'}", "wallet/accounts/hot/reconciliations", ""),
        ("ListReconciliations", "{'account':'hot','limit':2}", "wallet/accounts/hot/reconciliations?limit=2", null),
        ("ListDeposits", "{'account':'hot','limit':2,'state':'final'}", "wallet/accounts/hot/deposits?limit=2&state=final", null),
    ];

    public static TheoryData<string> Methods => [.. GrpcMethod.All.Select(method => method.Descriptor.Name)];

    [Theory, MemberData(nameof(Methods))]
    public async Task A_call_and_its_answer_are_those_of_REST(string method)
    {
        var (relay, issued) = (fixture.Relay, fixture.Authorities.Client("both"));
        using var grpc = new GrpcCaller(relay, issued);
        using var rest = relay.Raw(issued);
        var calls = Calls.Where(call => call.Method == method).ToList();
        Assert.NotEmpty(calls);
        foreach (var ((_, message, path, body), isSparse) in calls.SelectMany(call => new[] { (call, false), (call, true) }))
        {
            relay.Grid.Sparse = isSparse;
            relay.Grid.Calls.Clear();
            var request = JsonParser.Default.Parse(message.Replace('\'', '"'), GrpcCaller.Method(method).Descriptor.InputType);

            var answer = await grpc.CallAsync(method, request);
            using var response = await (
                body is null ? rest.GetAsync($"v1/{path}") : rest.PostAsync($"v1/{path}", TestRelay.Json(body.Replace('\'', '"')))
            );

            using var json = JsonDocument.Parse(await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync());
            Assert.Equal(Leaves(json.RootElement, "").Order(), Leaves(answer, "").Order());
            var seen = relay.Grid.Calls.ToArray();
            Assert.Equal(2, seen.Length);
            Assert.Equal((seen[1].Method, seen[1].Caller), (seen[0].Method, seen[0].Caller));
            Same.Assert(seen[1].Arguments, seen[0].Arguments);
        }
    }

    private static IEnumerable<string> Leaves(JsonElement json, string path) =>
        json.ValueKind switch
        {
            JsonValueKind.Object => json.EnumerateObject().SelectMany(member => Leaves(member.Value, $"{path}.{member.Name}")),
            JsonValueKind.Array => json.EnumerateArray().SelectMany((item, index) => Leaves(item, $"{path}[{index}]")),
            JsonValueKind.Null => [],
            _ => [$"{path} = {json}"],
        };

    private static IEnumerable<string> Leaves(object value, string path) =>
        value switch
        {
            Timestamp time => [$"{path} = {time.ToString().Trim('"')}"],
            IMessage message => message
                .Descriptor.Fields.InDeclarationOrder()
                .Where(field => !field.HasPresence || field.Accessor.HasValue(message))
                .SelectMany(field => Leaves(field.Accessor.GetValue(message), $"{path}.{field.JsonName}")),
            ByteString bytes => [$"{path} = {Hex.Encode(bytes.Span)}"],
            IList items => items.Cast<object>().SelectMany((item, index) => Leaves(item, $"{path}[{index}]")),
            _ => [string.Create(CultureInfo.InvariantCulture, $"{path} = {value}")],
        };
}
