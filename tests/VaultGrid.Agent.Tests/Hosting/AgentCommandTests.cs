using System.Net.Sockets;
using System.Text.Json.Nodes;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Agent.Tests;

/// <summary>The life of the real process. Its Ethereum port stands for all front ends.</summary>
public sealed class AgentCommandTests(AgentGrid grid)
{
    private const string Message = "0x6e6f7420666f7220746865206c6f67";

    private static readonly SigningAlgorithm[] Messages = [SigningAlgorithm.EthereumMessage];

    [Theory]
    [InlineData("", "the agent has nothing to serve")]
    [InlineData("--ethereum 0.0.0.0:0 --key any --chain-id 1", "is not on loopback, so it needs TLS")]
    [InlineData("--ethereum 8550", "takes localhost or an IP address, and a port")]
    [InlineData("--offer a=1/one --offer a=1/two", "gives the name 'a' twice")]
    [InlineData("--wait 2d", "--wait is at most 24h")]
    [InlineData("--offer 1/one@0", "--offer")]
    [InlineData("--token-file /dev/null", "a token is one word")]
    public async Task Wrong_options_end_it_as_wrong_usage(string arguments, string reason)
    {
        await using var agent = grid.NewAgent(arguments.Split(' ', StringSplitOptions.RemoveEmptyEntries));

        Assert.Equal(2, await agent.RunAsync());
        Assert.Contains(reason, agent.Log, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Agent_starts_without_the_grid_keeps_a_request_through_a_kill_and_stops_cleanly()
    {
        var key = await grid.CopyAsync(grid.Attended("command-life", Messages, "m/0"));
        using var cable = new Cable(grid.Local.Address);
        await using var agent = await grid.StartAgentAsync([.. Serving(key), "--grid", cable.Address.ToString()]);
        Assert.Contains("can't list keys, and will keep trying", agent.Log, StringComparison.Ordinal);

        cable.Plug();
        _ = await agent.WaitForLogAsync("offering command-life");
        var request = await FileAsync(agent, Message);
        _ = await agent.WaitForLogAsync($"filed request {request}");
        var log = agent.Log;
        await agent.RestartAsync();
        await grid.ApproveAsync(request);

        Assert.NotNull((await SignAsync(agent, Message))["result"]);
        Assert.Equal(0, await agent.StopAsync());
        foreach (var secret in (string[])[grid.Token, Message[2..], "not for the log"])
            Assert.DoesNotContain(secret, log + agent.Log, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Running_agent_takes_its_next_certificate_and_the_next_revocation_list()
    {
        var key = await grid.CopyAsync(grid.Permitting("command-renewal", Messages, "m/0"));
        var (ceremony, folder) = (grid.Local.Ceremony, grid.NewFolder());
        var (certificate, privateKey) = (Path.Combine(folder, "desk.pem"), Path.Combine(folder, "desk.key"));
        File.Copy(Path.Combine(ceremony.Directory, "desk.pem"), certificate);
        File.Copy(Path.Combine(ceremony.Directory, "desk.key"), privateKey);
        await using var agent = await grid.StartAgentAsync([.. Serving(key), "--client-cert", certificate, "--client-key", privateKey]);
        Assert.EndsWith("may sign", await agent.WaitForLogAsync("offering command-renewal"), StringComparison.Ordinal);

        // The policy permits the desk's old key alone.
        string[] issue =
        [
            "ca",
            "issue",
            Path.Combine(ceremony.Directory, "ca"),
            "client",
            "desk",
            "--out",
            "next.pem",
            "--key-out",
            "next.key",
        ];
        var issued = await Command.RunAsync(
            LocalProgram.Find(LocalProgram.Cli),
            [.. issue, "--passphrase-file", ceremony.PassphraseFile, "--key-passphrase-file", ceremony.PassphraseFile],
            folder
        );
        Assert.True(issued.ExitCode == 0, issued.Error);
        File.Move(Path.Combine(folder, "next.key"), privateKey, overwrite: true);
        File.Move(Path.Combine(folder, "next.pem"), certificate, overwrite: true);
        _ = await agent.WaitForLogAsync("offering command-renewal: copied, Secp256k1, with approvals");

        var leaver = CertificateIdentity.Admin(99);
        ceremony.Certify(leaver).Key.Dispose();
        _ = ceremony.Revoke(leaver).Value;
        _ = await grid.Local.Client.PublishAuthoritiesAsync(ceremony.Bundle(), Cancel).Must();
        var number = 0;
        await Wait.UntilAsync(
            "requests name the new list",
            async () => await ListNamedByAsync(await FileAsync(agent, $"0x{number++:x8}")) == grid.Local.Requests.Revocations,
            pause: TimeSpan.FromMilliseconds(500)
        );
    }

    [Fact]
    public async Task Running_agent_takes_a_new_Root_from_its_CA_bundle()
    {
        var (ceremony, folder) = (grid.Local.Ceremony, grid.NewFolder());
        var bundle = Path.Combine(folder, "authorities.pem");
        File.Copy(ceremony.AuthoritiesFile, bundle);
        string[] serving = ["--socket", Path.Combine(folder, "agent.sock"), "--offer", "1/none"];
        await using var agent = await grid.StartAgentAsync([.. serving, "--grid-authorities", bundle]);

        // In a copy of the CA directory: the other tests keep their Root.
        const string Script = """
            cp -r "$1/ca" ca
            "$0" ca rotate ca root --out all --passphrase-file "$2" --unsafe-fast-passphrase
            "$0" ca bundle ca --out both.pem
            mv both.pem authorities.pem
            """;
        var rotated = await Command.RunAsync(
            "bash",
            ["-ec", Script, LocalProgram.Find(LocalProgram.Cli), ceremony.Directory, ceremony.PassphraseFile],
            folder
        );
        Assert.True(rotated.ExitCode == 0, rotated.Error);

        _ = await agent.WaitForLogAsync("trusting the new Root");
    }

    private static string[] Serving(KeyReference key) =>
        ["--ethereum", "127.0.0.1:0", "--chain-id", "1", "--key", $"{key}", "--offer", $"{key}"];

    private async Task<ulong> ListNamedByAsync(string request)
    {
        var filed = await grid.Client.GetRequestAsync(RequestId.Parse(request), Cancel).Must();
        return RequestDocument.Parse(filed.Request!.Value.Span).Value.Request.Revocations;
    }

    private async Task<string> FileAsync(AgentProcess agent, string message)
    {
        var answer = await SignAsync(agent, message);
        return (string?)answer["error"]?["data"]?["request"] ?? throw new InvalidOperationException($"No request was filed: {answer}");
    }

    private async Task<JsonNode> SignAsync(AgentProcess agent, string message) =>
        await CallAsync(agent, "personal_sign", message, (string)(await CallAsync(agent, "eth_accounts"))["result"]![0]!);

    private async Task<JsonNode> CallAsync(AgentProcess agent, string method, params string[] parameters)
    {
        using var client = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        client.DefaultRequestHeaders.Authorization = new("Bearer", grid.Token);
        using var answer = await client.PostAsJsonAsync(
            agent.Address("ethereum"),
            new
            {
                jsonrpc = "2.0",
                id = 1,
                method,
                @params = parameters,
            }
        );
        return JsonNode.Parse(await answer.Content.ReadAsStringAsync())!;
    }

    [Fact]
    public async Task Systemd_hears_that_it_is_ready_once_its_socket_listens()
    {
        var (manager, socket) = (Path.Combine(grid.NewFolder(), "notify"), Path.Combine(grid.NewFolder(), "agent.sock"));
        using var systemd = new Socket(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified);
        systemd.Bind(new UnixDomainSocketEndPoint(manager));
        await using var agent = grid.NewAgent(
            new Dictionary<string, string> { ["NOTIFY_SOCKET"] = manager },
            "--socket",
            socket,
            "--offer",
            "1/none"
        );

        var (starting, said) = (agent.RestartAsync(), new byte[64]);
        var length = await systemd.ReceiveAsync(said, Cancel).AsTask().WaitAsync(TimeSpan.FromMinutes(2), Cancel);

        Assert.True(Path.Exists(socket));
        Assert.Equal("READY=1"u8, said.AsSpan(0, length));
        Assert.Contains(
            "Type=notify",
            await File.ReadAllLinesAsync(Repository.PathOf("silo-config", "systemd", "vaultgrid-agent@.service"), Cancel)
        );
        await starting;
    }

    [Fact]
    public async Task Stopping_agent_answers_a_waiting_call_with_its_request()
    {
        var key = await grid.CopyAsync(grid.Attended("command-stop", Messages, "m/0"));
        await using var agent = await grid.StartAgentAsync([.. Serving(key), "--wait", "1h"]);
        var waiting = FileAsync(agent, Message);
        var request = await new FiledRequests(() => agent.Log).NextAsync();

        Assert.Equal(0, await agent.StopAsync());

        Assert.Equal(request, await waiting);
    }
}
