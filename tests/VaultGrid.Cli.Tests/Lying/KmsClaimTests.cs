using System.Security.Cryptography;
using System.Text.Json.Nodes;
using VaultGrid.Crypto;
using VaultGrid.LocalGrid;
using static VaultGrid.Cli.Tests.Lying.DomainDesk;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>The relay lies to an agent that serves the KMS API. The caller is curl.</summary>
public sealed class KmsClaimTests(LyingGrid grid) : LyingGridTest(grid)
{
    private const string AccessKey = "curl:0123456789abcdef0123";

    [Fact]
    public async Task Relay_neither_learns_a_data_key_nor_spoils_its_blob()
    {
        var (desk, domain) = (new DomainDesk(User), LocalTrusts.NewDomain());
        var chain = await desk.ChainAsync("operator");
        await User.RunAsync($"vaultgrid key create {domain} --custody domain --chain {chain} --user \"$C/client.pem\" {As("operator")}");
        await using var agent = await StartAgentAsync($"data={domain}");
        const string Generate = """{"KeyId":"alias/data","KeySpec":"AES_256"}""";

        var made = await CallAsync("GenerateDataKey", Generate);
        Assert.True(made["__type"] is null, $"{made}\n{await File.ReadAllTextAsync(User.PathOf("agent.log"), Cancel)}");
        var opened = await CallAsync("Decrypt", $$"""{"CiphertextBlob":"{{made["CiphertextBlob"]}}"}""");
        var dataKey = Convert.ToHexStringLower(Convert.FromBase64String((string)made["Plaintext"]!));

        Assert.Equal((string?)made["Plaintext"], (string?)opened["Plaintext"]);
        Assert.Contains(Relay.Seen, seen => seen.Call.Path.EndsWith("/calls", StringComparison.Ordinal));
        Assert.DoesNotContain(Relay.Seen, seen => (seen.Call.Body + seen.Answer.Body).Contains(dataKey, StringComparison.Ordinal));

        Relay.Change("POST */calls", answer => answer["result"] = Hex.Encode(RandomNumberGenerator.GetBytes(FileKeyWrap.Length)));

        Assert.Equal("KMSInternalException", (string?)(await CallAsync("GenerateDataKey", Generate))["__type"]);
    }

    private async Task<JsonNode> CallAsync(string operation, string body)
    {
        var log = await File.ReadAllLinesAsync(User.PathOf("agent.log"), Cancel);
        var address = log.First(line => line.StartsWith("kms:", StringComparison.Ordinal))["kms:".Length..].Trim();
        var run = await User.RunAsync(
            $"curl -q -sS --noproxy '*' --aws-sigv4 aws:amz:us-east-1:kms --user {AccessKey} "
                + $"-H 'X-Amz-Target: TrentService.{operation}' -d '{body}' {address}"
        );
        return JsonNode.Parse(run.Output)!;
    }

    private async Task<LocalProcess> StartAgentAsync(string offer)
    {
        var keys = User.PathOf("access-keys");
        await File.WriteAllTextAsync(keys, AccessKey, Cancel);
        string[] arguments =
        [
            "agent",
            "--kms",
            "127.0.0.1:0",
            "--kms-access-keys",
            keys,
            "--offer",
            offer,
            "--state",
            User.PathOf("state"),
        ];
        var log = User.PathOf("agent.log");
        var agent = new LocalProcess("agent", LocalProgram.Find(LocalProgram.Cli), arguments, log, User.Environment);
        await agent.StartAsync();
        await agent.WaitAsync(
            async _ => File.Exists(log) && (await File.ReadAllTextAsync(log, Cancel)).Contains("ready;", StringComparison.Ordinal),
            TimeSpan.FromMinutes(2),
            Cancel
        );
        return agent;
    }
}
