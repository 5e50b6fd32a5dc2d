using System.Collections.Immutable;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Enclave.Tests;

/// <summary>Keys with rules, and payments that ask them.</summary>
internal static class Ruled
{
    public const string Client = "0x52908400098527886E0F7030069857D2E4169EE7",
        Other = "0x8617E340B3D01FA5F11F306F4090FD50E238070D";

    /// <summary>The usual policy of a key, with rules.</summary>
    public static KeyPolicy Policy(TestGrid grid, params string[] rules) => With(grid.KeyPolicy(), rules);

    public static KeyPolicy With(KeyPolicy policy, params string[] rules) =>
        policy with
        {
            Algorithms = [SigningAlgorithm.EthereumTransaction],
            Rules = PolicyRules
                .Create(
                    rules.Select(rule => PolicyRule.Understand(rule).Value),
                    [PolicyToken.TryParse("eip155:1/coin ETH 18", out var coin) ? coin : throw new FormatException()],
                    [NamedAddress.TryParse($"clients {Client}", out var client) ? client : throw new FormatException()],
                    [ApproverGroup.TryParse("desk 1 2", out var desk) ? desk : throw new FormatException()]
                )
                .Value,
        };

    /// <summary>Makes a key under a policy.</summary>
    public static async Task<Hash256> CreateAsync(TestNode node, KeyPolicy policy)
    {
        var created = Assert.IsType<Performed.KeyCreated>(
            await node.AskAsync(node.Grid.Approved(node.Grid.CreateKey(policy, node.Id.Index), policy.ToUtf8()))
        );
        return BirthRecord.Parse(created.Evidence.Birth.Document.Span).Value.Hash();
    }

    /// <summary>A payment in wei; another nonce is another payment.</summary>
    public static SigningReading Pay(ulong wei, int nonce, string to = Client) =>
        new()
        {
            Parts =
            [
                new SigningPart(
                    DerivationPath.Parse("m/44'/60'/0'/0/0").Value,
                    Hash256.Sha256([.. BitConverter.GetBytes(wei), .. BitConverter.GetBytes(nonce)])
                ),
            ],
            Effects =
            [
                new Effect
                {
                    Kind = EffectKind.Transfer,
                    Chain = "eip155:1",
                    Text = $"{wei} wei",
                    Asset = Effect.Coin,
                    Amount = (UInt256)wei,
                    Beneficiary = to,
                },
            ],
            Chain = "eip155:1",
            Spends = [$"eip155:1/nonce/{nonce}"],
        };

    /// <summary>Asks an enclave's rules, as a request that administrators approved.</summary>
    public static Refusal? Ask(this CorePort port, Hash256 key, SigningReading reading, params PolicyAdmin[] approvers) =>
        port
            .Rules.Admit(
                port.State.Keys.Find(key).Value,
                reading,
                new RuleAsker(Hash256.Sha256([1]), [.. approvers]),
                port.Call(EnclaveCallKind.Perform)
            )
            .Refusal;

    /// <summary>The call for a key's totals, and for the wish of the last payment that came without a ticket.</summary>
    public static CountCall Counting(this CorePort port, Hash256 key) =>
        new(key, [.. RuleLimits.Of(port.Key(key).Policies.Current.Rules!).Select(limit => TotalCount.NameOf(key, limit))], [default], []);

    /// <summary>Carries statements between the nodes that answer, together with those of liars.</summary>
    public static async Task PoolAsync(CountCall call, IEnumerable<TestNode> nodes, params SignedStatement[] lies)
    {
        var said = new Dictionary<TestNode, SignedStatement>();
        foreach (var (pass, node) in Enumerable.Range(0, 4).SelectMany(_ => nodes, (pass, node) => (pass, node)))
        {
            var others = pass == 0 ? [] : said.Where(one => one.Key != node).Select(one => one.Value).Concat(lies);
            if ((await node.TryAsync(call with { Others = [.. others] })).Is(out var statement, out _))
                said[node] = statement;
        }
    }

    public static PolicyAdmin[] People(TestGrid grid, int count) =>
        [.. grid.Admins.Take(count).Select(admin => PolicyAdmin.Of(admin.Parsed))];

    /// <summary>True where what was let out within any window stays below a limit.</summary>
    public static bool Holds(IEnumerable<(DateTimeOffset At, ulong Amount)> signed, TimeSpan window, ulong limit)
    {
        var all = signed.OrderBy(one => one.At).ToImmutableArray();
        return all.All(last =>
            (ulong)all.Where(one => one.At <= last.At && one.At > last.At - window).Sum(one => (long)one.Amount) <= limit
        );
    }
}
