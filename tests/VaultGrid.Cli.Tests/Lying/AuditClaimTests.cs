using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Client;
using VaultGrid.Client.Json;
using VaultGrid.Crypto;
using VaultGrid.Crypto.Merkle;
using VaultGrid.LocalGrid;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>The relay serves a log of its own making, with the size and Merkle root that fit it.</summary>
public sealed class AuditClaimTests(LyingGrid grid) : LyingGridTest(grid)
{
    private const string Verify = "vaultgrid audit verify 2";
    private const string Heads = "GET */audit-head";

    [Fact]
    public async Task Relay_cannot_change_an_entry()
    {
        var log = await Log.OfAsync(Real, cluster: 2);
        log.Entries[0] = log.Entries[0] with { Subject = "nothing to see" };
        log.Serve(Relay);

        await User.FailAsync($"{Verify} --json", "audit.tampered");
    }

    [Fact]
    public async Task Relay_cannot_cut_off_the_newest_entries()
    {
        (await Log.OfAsync(Real, cluster: 2)).Beginning().Serve(Relay);

        await User.FailAsync(Verify, "are missing at the end");

        // Nor by saying that the nodes are down.
        Relay.Withhold(Heads, RefusalCode.KeyUnknown);
        Assert.Equal(4, (await User.FailAsync(Verify, "node 2/1 didn't sign the end of its log")).ExitCode);
    }

    [Fact]
    public async Task Relay_cannot_leave_out_a_node()
    {
        var log = (await Log.OfAsync(Real, cluster: 2)).Beginning().Without(chain => chain.Node == Node(2, 3));
        log.Serve(Relay);
        Relay.Withhold(Heads, RefusalCode.KeyUnknown);

        Assert.Equal(1, (await User.FailAsync(Verify, "the log has no entry of node 2/3")).ExitCode);
        await User.FailAsync("vaultgrid audit export 2 --out log.jsonl", "the log has no entry of node 2/3");
        Assert.Contains("not verified", (await User.RunAsync($"unset VAULTGRID_PINS; {Verify}")).Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Chain_that_is_listed_without_its_entries_is_refused()
    {
        var log = (await Log.OfAsync(Real, cluster: 2)).Beginning();
        log.Entries.RemoveAll(entry => entry.Node == Node(2, 3));
        log.Serve(Relay);
        Relay.Withhold(Heads, RefusalCode.KeyUnknown);

        await User.FailAsync(Verify, "node 2/3: all");
    }

    [Fact]
    public async Task Log_of_no_node_is_refused_even_without_pins()
    {
        (await Log.OfAsync(Real, cluster: 2)).Without(_ => true).Serve(Relay);

        await User.FailAsync($"unset VAULTGRID_PINS; {Verify}", "has no entries of any node");
    }

    [Fact]
    public async Task Log_of_another_cluster_is_refused()
    {
        Relay.Substitute("GET /clusters/2/audit*", "/clusters/2", "/clusters/1");

        await User.FailAsync(Verify, "the log of cluster 1");
    }

    [Fact]
    public async Task Entries_forged_with_the_Cluster_CA_are_pointed_out()
    {
        using var forged = new CertifiedStranger(Real, Node(2, 1));
        var log = await Log.OfAsync(Real, cluster: 2);
        var (key, now) = (forged.Certificate.Key, DateTimeOffset.FromUnixTimeSeconds(TimeProvider.System.GetUtcNow().ToUnixTimeSeconds()));
        var entry = new AuditEntry
        {
            Node = Node(2, 1),
            Number = 1,
            Previous = AuditChain.Genesis(key),
            Time = now,
            Action = "sign",
        };
        var head = new AuditHead(entry.Node, 1, AuditEntry.HashOf(entry.ToBytes()), now, default);
        log.Chains.Add(new AuditChainStatus(entry.Node, key.Hash, forged.Certificate.Der, 1, head.Hash));
        log.Entries.Add(AuditEntryStatus.Of(0, key.Hash, entry, forged.Sign(head.ToBytes()).Signature));
        log.Serve(Relay);
        Relay.Withhold(Heads, RefusalCode.KeyUnknown);

        await User.FailAsync(Verify, $"the pins name no device key {key.Hash} as node 2/1");
    }

    [Fact]
    public async Task Relay_cannot_leave_out_a_replaced_node()
    {
        await using var own = await LyingGrid.StartAsync(new LocalGridOptions { Nodes = 2 });
        using var user = new GridUser(own);
        var (node, replaced) = (own.Real.Nodes[1], own.Real.Nodes[1].DeviceKey);
        await user.RunAsync("vaultgrid audit export 1 --out before.jsonl");
        await node.Process.KillAsync();
        Directory.Delete(node.Store, recursive: true);
        DurableFile.CreateDirectory(node.Store);
        await own.Real.RestartAsync(node.Id, Cancel);
        await own.Real.ReplaceAsync(node.Id, Cancel);

        var verified = await user.RunAsync("vaultgrid audit verify 1");
        Assert.Contains("is a former device key of node 1/2", verified.Output, StringComparison.Ordinal);
        var old = await user.RunAsync("vaultgrid audit verify --export before.jsonl");
        Assert.Contains($"{node.DeviceKey}: did it join later?", old.Error, StringComparison.Ordinal);

        (await Log.OfAsync(own.Real, cluster: 1)).Beginning().Without(chain => chain.Chain == replaced).Serve(own.Relay);
        own.Relay.Withhold(Heads, RefusalCode.KeyUnknown);
        await user.FailAsync("vaultgrid audit verify 1", $"the log has no entry of node 1/2 with the device key {replaced}");
    }

    private sealed record Log(ClusterId Cluster, List<AuditChainStatus> Chains, List<AuditEntryStatus> Entries)
    {
        public static async Task<Log> OfAsync(LocalVaultGrid grid, uint cluster)
        {
            var source = (await AuditSource.AskAsync(grid.Client, new ClusterId(cluster), Cancel)).Value;
            return new Log(
                source.Log.Cluster,
                [.. source.Log.Chains],
                await source.Entries.Select(entry => entry.Value).ToListAsync(Cancel)
            );
        }

        /// <summary>Each chain as far as its first signature: what a node would have shown long ago.</summary>
        public Log Beginning()
        {
            var signed = Entries.Where(entry => entry.Signature is not null).ToLookup(entry => entry.Chain, entry => entry.Number);
            return this with { Entries = [.. Entries.Where(entry => entry.Number <= signed[entry.Chain].Min())] };
        }

        public Log Without(Predicate<AuditChainStatus> dropped)
        {
            var kept = Chains.FindAll(chain => !dropped(chain));
            return this with { Chains = kept, Entries = Entries.FindAll(entry => kept.Exists(chain => chain.Chain == entry.Chain)) };
        }

        public void Serve(LyingRelay relay)
        {
            var tree = new MerkleAccumulator();
            var page = new JsonArray();
            foreach (var entry in Entries)
            {
                page.Add(JsonSerializer.SerializeToNode(entry with { Position = tree.Size }, VaultGridJson.Answers.AuditEntryStatus));
                tree.Append(AuditLog.Leaf(entry.Chain, entry.ToEntry().ToBytes()));
            }

            var status = JsonSerializer.SerializeToNode(
                new AuditLogStatus(Cluster, tree.Size, tree.Root, Chains),
                VaultGridJson.Answers.AuditLogStatus
            )!;
            var entries = new JsonObject { ["items"] = page, ["next"] = null };
            relay.On($"GET /clusters/{Cluster}/audit*", call =>
                Task.FromResult(RelayAnswer.Of(call.Path.EndsWith("/entries", StringComparison.Ordinal) ? entries : status))
            );
        }
    }
}
