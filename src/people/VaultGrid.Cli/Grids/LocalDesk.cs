using System.Text.Json.Nodes;
using VaultGrid.Client;
using VaultGrid.LocalGrid;

namespace VaultGrid.Cli.Grids;

/// <summary>What <c>grid up --desk</c> adds to a grid: two approvers, the agent, a deposit and a payment that waits.</summary>
internal sealed class LocalDesk(LocalVaultGrid grid, KeyId account) : IAsyncDisposable
{
    private const int UsualAgentPort = 8550,
        TokenBytes = 16;

    private const string Customer = "alice",
        Deposit = "2",
        Invoice = "invoice-17";

    private readonly LocalServices _services = new(Path.Combine(grid.Directory, "desk"), Variables(grid));
    private string[] _approvers = [];
    private string _agent = "";

    // The Python sample looks for it there.
    private string TokenFile => Path.Combine(grid.Ceremony.Directory, "token");

    /// <summary>True where a client may sign with the key, as the agent has to.</summary>
    public static bool Fits(KeyStatus key) => KeyPolicy.Parse(key.PolicyDocument.Span).Value is { Rules: not null, Permissions: [_, ..] };

    /// <summary>A grid that goes on has its deposit and its payment already.</summary>
    public async Task OpenAsync(Invocation run)
    {
        run.Screen.Progress("starting two approvers and the agent");
        var approvers = Task.WhenAll(grid.Ceremony.Admins.Take(2).Select((admin, place) => StartApproverAsync(run, admin, place)));
        await Task.WhenAll(approvers, StartAgentAsync(run), grid.IsLeft ? Task.CompletedTask : BeginDayAsync(run));
        _approvers = await approvers;
    }

    /// <summary>Adds the links and the line that pays to the grid's report.</summary>
    public void Describe(Report report)
    {
        report.Json["approvers"] = new JsonArray([.. _approvers.Select(address => (JsonNode)address)]);
        report.Json["agent"] = new JsonObject { ["address"] = _agent, ["tokenFile"] = TokenFile };
        report.Line($"the desk is up: {grid.Nodes.Count / grid.Clusters.Count()} nodes share the key '{account}'");
        if (!grid.IsLeft)
            report.Line($"the customer {Customer} has deposited {Deposit} ETH, and the payment {Invoice} waits for two approvals");
        report.Line("").Line("approve in your browser, as each of two administrators:").Line("");
        foreach (var address in _approvers)
            report.Line($"  {address}");

        var order = $$"""{"id":"invoice-18","to":"{{FirstDayRules.Payee}}","amount":"0.1","callerSigns":true}""";
        report
            .Line("")
            .Line("pay through the agent; a rule lets up to 1000 USD go to the address book without approvals:")
            .Line("")
            .Line(
                $"  curl {_agent}/v1/wallet/accounts/{account}/payments "
                    + $"-H 'Authorization: Bearer {File.ReadAllText(TokenFile).Trim()}' --json '{order}'"
            )
            .Line("");
    }

    public Task KeepUpAsync(CancellationToken cancellationToken) => _services.KeepUpAsync(grid, cancellationToken);

    public ValueTask DisposeAsync() => _services.DisposeAsync();

    // The user's own context file may name another grid.
    private static Dictionary<string, string> Variables(LocalVaultGrid grid) =>
        new(LocalVariables.Of(grid.Ceremony, [grid.Address]).Select(one => KeyValuePair.Create(one.Key, $"{one.Value}")))
        {
            ["VAULTGRID_CONTEXT"] = Path.Combine(grid.Directory, "desk", "context.json"),
        };

    // Ports move with the relay's, so a grid that goes on has the same again, and a second grid has others.
    private int PortOr(int usual) => LocalServices.PortOr(usual - LocalGridOptions.UsualPort + grid.Address.Port);

    private Task<string> StartApproverAsync(Invocation run, LocalAdmin admin, int place)
    {
        string[] arguments =
        [
            "approver",
            $"--admin-cert={admin.CertificateFile}",
            $"--admin-key={admin.KeyFile}",
            $"--admin-passphrase-file={grid.Ceremony.PassphraseFile}",
            $"--port={PortOr(Approvers.ApproverCommand.DefaultPort + place)}",
            $"--hours={ushort.MaxValue}",
        ];
        return _services.StartAsync($"approver-{place + 1}", arguments, run.Cancellation);
    }

    private async Task StartAgentAsync(Invocation run)
    {
        PrivateFile.Make(TokenFile, TokenBytes, isText: true);
        string[] arguments =
        [
            "agent",
            $"--wallet=127.0.0.1:{PortOr(UsualAgentPort)}",
            $"--token-file={TokenFile}",
            $"--sweep={account}",
            $"--chain-node={grid.Chain!.Url}",
            $"--state={Path.Combine(grid.Directory, "desk", "agent")}",
        ];
        _agent = await _services.StartAsync("agent", arguments, run.Cancellation);
    }

    private async Task BeginDayAsync(Invocation run)
    {
        _ = await grid.DepositAsync($"{account}", Customer, Deposit, run.Cancellation);
        string[] order = [$"--id={Invoice}", $"--to={FirstDayRules.Payee}", "--amount=1.5", "--purpose=hosting, January"];
        var request = Path.Combine(grid.Ceremony.Directory, $"{Invoice}.json");
        _ = await run.CallAsync(["wallet", "send", $"{account}", .. order, $"--out={request}", "--wait=none"]);
    }
}
