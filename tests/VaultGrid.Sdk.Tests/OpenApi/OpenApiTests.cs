using System.Net;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Client.Json;
using VaultGrid.Client.Operations;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Sdk.Tests;

/// <summary>The OpenAPI document that a real relay serves, judged by Ajv.</summary>
public sealed class OpenApiTests(WalletGrid grid) : IDisposable
{
    private static readonly Dictionary<string, string> Ids = new()
    {
        ["cluster"] = "1",
        ["node"] = "1",
        ["payment"] = "WD-1",
        ["batch"] = "B-1",
    };

    private readonly List<JsonObject> _calls = [];
    private readonly string _file = Path.GetTempFileName();

    public void Dispose() => File.Delete(_file);

    [Fact]
    public async Task Real_calls_and_answers_fit_it_and_so_do_its_examples()
    {
        var options = new VaultGridClientOptions { Address = grid.Local.Address };
        var known = new KnownAuthorities(grid.Local.Ceremony.Trusted());
        var tls = VaultGridClient.Handler(options, grid.Local.Identity, known, TimeProvider.System, OverdueLists.Refused);
        using var recorder = new Recorder(_calls) { InnerHandler = tls };
        using var http = new HttpClient(recorder, disposeHandler: false)
        {
            BaseAddress = grid.Local.Address,
            DefaultRequestVersion = HttpVersion.Version20,
        };
        using var client = VaultGridClient.Over(options, recorder, TimeProvider.System).Value;

        var document = JsonNode.Parse(await http.GetStringAsync("/openapi/v1.json", Cancel))!;
        _calls.Clear();
        var ids = await UseWalletAsync(client);
        foreach (var (path, item) in document["paths"]!.AsObject().Where(path => path.Value!["get"] is not null))
        {
            using var answer = await http.GetAsync(Fill(path, item!["get"]!["parameters"]?.AsArray() ?? [], ids), Cancel);

            // A proof needs one of two optional parameters.
            Assert.True(answer.StatusCode != HttpStatusCode.BadRequest || path.Contains("/proof", StringComparison.Ordinal), path);
        }

        // A small grid has no Trusts or Domains. Those answers are made up, with every member set and with none that may be missing.
        var made = OperationTable.All.SelectMany(operation =>
            new[] { nameof(Filled.Of), nameof(Filled.Sparse) }.Select(how => MadeUp(operation, how))
        );
        var report = new JsonObject
        {
            ["document"] = document,
            ["calls"] = new JsonArray([.. _calls]),
            ["madeUp"] = new JsonArray([.. made]),
        };
        await File.WriteAllTextAsync(_file, report.ToJsonString(), Cancel);
        var result = await NodeScripts.RunAsync("openapi.js", _file);
        Assert.True(result.ExitCode == 0, result.Output + result.Error);
        Assert.InRange(_calls.Count(call => (int)call["status"]! == 200), 40, int.MaxValue);

        foreach (var operation in OperationTable.All.Where(operation => operation.Route.BodyType is not null))
        {
            var example = document["paths"]!["/" + operation.Route.Path]!["post"]!["requestBody"]!["content"]!["application/json"]![
                "example"
            ];
            Assert.NotNull(example.Deserialize(operation.Route.BodyType!, VaultGridJson.Requests));
        }
    }

    private static JsonObject MadeUp(IOperation operation, string how)
    {
        var answer = typeof(Filled)
            .GetMethod(how, BindingFlags.Public | BindingFlags.Static)!
            .MakeGenericMethod(operation.AnswerType)
            .Invoke(null, []);
        return new JsonObject
        {
            ["id"] = operation.Id,
            ["answer"] = JsonSerializer.SerializeToNode(answer, operation.AnswerType, VaultGridJson.Answers),
        };
    }

    // Each required parameter is this grid's own, or else the document's example.
    private static string Fill(string path, JsonArray parameters, Dictionary<string, string> ids)
    {
        var query = new List<string>();
        foreach (var parameter in parameters.Where(parameter => (bool?)parameter!["required"] is true))
        {
            var name = (string)parameter!["name"]!;
            var value = ids.GetValueOrDefault(name) ?? (string?)parameter["schema"]!["examples"]?[0] ?? "1";
            if ((string)parameter["in"]! == "query")
                query.Add($"{name}={Uri.EscapeDataString(value)}");
            path = path.Replace($"{{{name}}}", value, StringComparison.Ordinal);
        }

        return $"{path}?{string.Join('&', query)}".TrimEnd('?');
    }

    private async Task<Dictionary<string, string>> UseWalletAsync(VaultGridClient client)
    {
        var (wallet, account) = (client.Wallet, (await grid.OpenAsync()).Name);
        var alice = await wallet.GetAddressAsync(account, "alice", null, Cancel).Must();
        await wallet.PreviewAsync(account, Order("WD-0"), Cancel).Must();
        await client.PayByOwnCallAsync(grid.Local.Identity, account, Order("WD-0") with { To = alice.Address }, Cancel).Must();
        var request = (await wallet.SendAsync(account, Order("WD-1", "2", "USDC"), Cancel).Must()).RequestId!.Value;
        await grid.ApproveAsync(request);
        var final = await Wait.ForAsync("both to end", async () =>
        {
            await grid.Local.Chain!.MineAsync(1, Cancel);
            var query = new EventQuery { Account = account, Types = [EventTypes.PaymentFinal, EventTypes.DepositFinal] };
            return (await client.Events.ListAsync(query, Cancel).Must()).Items.ElementAtOrDefault(2);
        });

        var batch = new BatchOrder
        {
            Id = "B-1",
            Payouts =
            [
                new()
                {
                    Id = "WD-2",
                    To = NewAddress(),
                    Amount = "1",
                },
            ],
        };
        await wallet.SendBatchAsync(account, batch, Cancel).Must();
        await wallet.CancelBatchAsync(account, batch.Id, new(), Cancel).Must();
        Assert.Equal(RefusalCode.WalletConflict, await wallet.SendAsync(account, Order("WD-1"), Cancel).Code());
        return new(Ids)
        {
            ["account"] = account,
            ["request"] = request.ToString(),
            ["cursor"] = final.Cursor,
        };
    }

    private sealed class Recorder(List<JsonObject> calls) : DelegatingHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var response = await base.SendAsync(request, cancellationToken);
            calls.Add(
                new JsonObject
                {
                    ["method"] = request.Method.Method,
                    ["path"] = request.RequestUri!.AbsolutePath,
                    ["body"] = request.Content is { } body ? JsonNode.Parse(await body.ReadAsStringAsync(cancellationToken)) : null,
                    ["status"] = (int)response.StatusCode,
                    ["type"] = response.Content.Headers.ContentType?.MediaType,
                    ["answer"] = JsonNode.Parse(await response.Content.ReadAsStringAsync(cancellationToken)),
                }
            );
            return response;
        }
    }
}
