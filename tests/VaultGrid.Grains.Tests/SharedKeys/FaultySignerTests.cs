using System.Collections.Concurrent;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Rules;
using VaultGrid.Model.Wire;

namespace VaultGrid.Grains.Tests.SharedKeys;

/// <summary>An <c>ecdsa</c> key signs whatever f holders answer, and tells who failed where that can be known.</summary>
[OnLoop]
public sealed class FaultySignerTests(EcdsaSite fixture) : IClassFixture<EcdsaSite>, IDisposable
{
    private static readonly ConcurrentDictionary<int, Task<EcdsaKey>> Keys = new();

    private VaultSite Site => fixture.Site;

    private LostMessages Way => fixture.Way;

    public void Dispose() => (Way.Changes, Way.SeesSession, Way.RefusesToDescribe) = (null, null, null);

    [Theory]
    [InlineData(3, 1, "down"), InlineData(4, 1, "down"), InlineData(7, 2, "down")]
    [InlineData(3, 1, "wrong part"), InlineData(4, 1, "wrong part"), InlineData(7, 2, "wrong part")]
    [InlineData(3, 1, "no part"), InlineData(7, 2, "no part")]
    [InlineData(3, 1, "mute"), InlineData(7, 2, "mute")]
    [InlineData(3, 1, "alarmed"), InlineData(7, 2, "alarmed")]
    [InlineData(3, 1, "unlinked")]
    public async Task Key_signs_without_f_faulty_holders(int n, int f, string fault)
    {
        var key = await Keys.GetOrAdd(n, _ => EcdsaKey.GenerateAsync(Site, n, f));

        // The first that answer are the faulty ones, so no order of holders avoids them.
        var faulty = new HashSet<NodeId>();
        Way.Changes = (node, answer) =>
        {
            lock (faulty)
                return faulty.Contains(node) || (faulty.Count < f && faulty.Add(node)) ? Spoiled(node, answer, fault) : answer;
        };
        var done = await Site.DoAsync(key.Request());

        Assert.Equal(f, faulty.Count);
        Assert.Empty(done.Signature!.Participants!.Intersect(faulty));

        // An honest holder is blamed only on a faulty one's word, and a wrong sum names nobody.
        var blamed = (done.Blamed ?? []).Where(blame => blame.Why != "late").ToList();
        Assert.All(blamed, blame => Assert.True(faulty.Contains(blame.Node) || (blame.By.Count > 0 && blame.By.All(faulty.Contains))));
        if (fault is "down" or "wrong part")
            Assert.Equal(fault == "down" ? f : 0, blamed.Count);
    }

    [Theory]
    [InlineData(3, 1, "seal", true), InlineData(7, 2, "seal", false)]
    [InlineData(3, 1, "input", true), InlineData(7, 2, "input", true)]
    [InlineData(7, 2, "view", false)]
    [InlineData(7, 2, "session.mismatch", false)]
    [InlineData(3, 1, "node.not-member", false), InlineData(7, 2, "node.not-member", false)]
    [InlineData(3, 1, "revocations.overdue", false)]
    public async Task Holder_that_makes_its_peers_fail_gets_none_of_them_blamed_or_left_out(int n, int f, string fault, bool isNamed)
    {
        var key = await Keys.GetOrAdd(n, _ => EcdsaKey.GenerateAsync(Site, n, f));
        var (sessions, first) = (new ConcurrentDictionary<Hash256, SessionPlan>(), default(SessionPlan));
        Way.SeesSession = plan => Interlocked.CompareExchange(ref first, sessions[plan.Session] = plan, null);
        Way.Changes = (node, answer) =>
            answer.Packets is [var sent, ..] && SignersOf(sessions[sent.Session]).Contains(Liar())
                ? Beside(Liar(), node, answer, fault)
                : answer;

        var done = await Site.DoAsync(key.Request());

        Assert.DoesNotContain(Liar(), done.Signature!.Participants!);
        Assert.InRange(sessions.Values.Count(plan => plan.Protocol == "dkls"), 1, 5);
        var blamed = (done.Blamed ?? []).Where(blame => blame.Why != "late");
        Assert.Equal(isNamed ? [Liar()] : Array.Empty<NodeId>(), blamed.Select(blame => blame.Node));

        NodeId Liar() => SignersOf(first!).First();
    }

    [Theory]
    [InlineData(RefusalCode.RevocationsOverdue, "^can lose 1 more holder: .* expired revocation lists$")]
    [InlineData(RefusalCode.EnclaveDetached, "^missing: ")]
    public async Task Holders_under_expired_lists_are_not_taken_for_lost(RefusalCode answer, string summary)
    {
        var key = await Keys.GetOrAdd(3, _ => EcdsaKey.GenerateAsync(Site, 3, 1));
        var hash = key.Request().Key;
        Way.RefusesToDescribe = _ => new Refusal(answer, "it states nothing");
        await Site.Grid.SharedKeys.GetAsync(hash, VaultSite.Cancellation);

        var keys = await Site.Grid.ListKeySafetyAsync(new(), VaultSite.Cancellation);

        Assert.Matches(summary, keys.Value.Items.Single(one => one.Key == hash).HoldersSummary);
    }

    [Fact]
    public async Task Signers_that_refuse_each_other_are_asked_only_twice()
    {
        var key = await Keys.GetOrAdd(3, _ => EcdsaKey.GenerateAsync(Site, 3, 1));
        var sessions = new ConcurrentDictionary<Hash256, SessionPlan>();
        Way.SeesSession = plan => sessions[plan.Session] = plan;
        Way.Changes = (_, _) => new Refusal(RefusalCode.RevocationsOverdue, "a list is overdue");

        Assert.Equal(RefusalCode.RevocationsOverdue, (await Site.ExecuteAsync(key.Request())).Refusal?.Code);
        Assert.Equal([2, 2, 2], sessions.Values.CountBy(plan => string.Join(' ', SignersOf(plan))).Select(pair => pair.Value));
    }

    [Fact]
    public async Task Signers_that_failed_a_check_are_not_asked_again_for_that_request()
    {
        var key = await EcdsaKey.GenerateAsync(Site, 3, 1);
        var sessions = new ConcurrentDictionary<Hash256, string>();
        Way.SeesSession = plan => sessions[plan.Session] = plan.Protocol;
        Way.Changes = (node, answer) => node == key.Holders[2] ? answer : Spoiled(node, answer, "wrong part");

        var refusal = (await Site.ExecuteAsync(key.Request())).Refusal!;
        Assert.Equal(RefusalCode.SessionAborted, refusal.Code);
        Assert.Contains("the cause is among 1/1, 1/2, 1/3", refusal.Detail, StringComparison.Ordinal);
        Assert.Equal(3, sessions.Values.Count(protocol => protocol == "dkls"));
    }

    [Fact]
    public async Task Accused_holder_is_in_the_status_of_request_and_key_until_a_refresh()
    {
        var key = await EcdsaKey.GenerateAsync(Site, 3, 1);
        var (accuser, accused) = (key.Holders[0], key.Holders[1]);
        var once = 0;
        Way.Changes = (node, answer) =>
            node == accuser && HasPart(answer) && Interlocked.Increment(ref once) == 1
                ? new SessionAnswer([], true, new SessionFailure(SessionFailureKind.Inconsistent, 0, [accused, accuser], "a check failed"))
                : answer;

        var done = await Site.DoAsync(key.Request());
        var stored = (await Site.Grid.GetRequestAsync(done.RequestId, VaultSite.Cancellation)).Value;
        Assert.All([done.Blamed, stored.Blamed, (await key.StatusAsync()).Blamed], blamed =>
        {
            var blame = Assert.Single(blamed!, blame => blame.Why != "late");
            Assert.Equal((accused, "session.aborted", accuser), (blame.Node, blame.Why, Assert.Single(blame.By)));
        });

        _ = await Site.DoAsync(Site.RefreshShared(await Site.VersionAsync(key.Hash)));
        Assert.Null((await key.StatusAsync()).Blamed);
    }

    [Fact]
    public async Task Total_holds_whichever_holders_sign()
    {
        const ulong Milliether = 1_000_000_000_000_000;
        PolicyRule[] rules = [PolicyRule.Understand("permit transfer total 3 ETH in 1d").Value];
        var limited = PolicyRules.Create([.. rules], [PolicyToken.Understand("eip155:1/coin ETH 18").Value], [], []).Value;
        var key = await EcdsaKey.GenerateAsync(Site, 4, 1, policy =>
            policy with
            {
                Algorithms = [SigningAlgorithm.EthereumTransaction],
                Rules = limited,
            }
        );

        // Holders that take no sessions still pool, so the total has room for three payments. A higher fee for the same one is none.
        var paid = new List<string>();
        foreach (var (nonce, pair) in EcdsaKey.Pairs(key.Holders).Reverse().Index())
        {
            var outcome = await PayAsync(pair, nonce, price: 100);
            if (outcome.Refusal is { } refusal)
                Assert.Equal(RefusalCode.PolicyRules, refusal.Code);
            else
                paid.Add(string.Join(' ', (await PayAsync(pair, nonce, price: 120)).Value.Signature!.Participants!));
        }

        Assert.Equal("1/3 1/4", paid[0]);
        Assert.InRange(paid.Count, 1, 3);

        Task<Outcome<RequestStatus>> PayAsync(NodeId[] signers, int nonce, ulong price)
        {
            var transaction = new Eip1559Transaction
            {
                ChainId = 1,
                Nonce = (ulong)nonce,
                To = EthereumAddress.Parse("0x52908400098527886E0F7030069857D2E4169EE7").Value,
                Value = 900 * Milliether,
                GasLimit = 21_000,
                MaxFeePerGas = price,
                MaxPriorityFeePerGas = 1,
            };
            var request = key.Request(new SigningSubject.EthereumTransaction(transaction.EncodeUnsigned()));
            return fixture.WithOnlyAsync(signers, () => Site.ExecuteAsync(request));
        }
    }

    /// <summary>
    /// What a faulty signer answers in place of an honest answer. Links are made honestly unless it is down, mute or alarmed.
    /// </summary>
    internal static Outcome<SessionAnswer> Spoiled(NodeId node, SessionAnswer answer, string fault) =>
        fault switch
        {
            "down" => new Refusal(RefusalCode.EnclaveDetached, $"node {node} does not answer"),
            "alarmed" => new Refusal(RefusalCode.SessionAlarmed, "its peers failed checks too often"),
            "mute" => answer with { Packets = [] },
            "no part" when HasPart(answer) => answer with { Packets = [] },
            "wrong part" when HasPart(answer) => answer with { Packets = [WithWrongPart(answer.Packets[0], node)] },
            "unlinked" when answer.Packets is [{ Round: 2 } sent, ..] => new SessionAnswer(
                [],
                true,
                new SessionFailure(SessionFailureKind.Unlinked, sent.Receiver, [], "no link")
            ),
            _ => answer,
        };

    // What a node answers in a session with a liar. Only the seal can be spoiled from outside: the other lies would need its device key.
    private static Outcome<SessionAnswer> Beside(NodeId liar, NodeId node, SessionAnswer answer, string fault) =>
        fault switch
        {
            "seal" when node == liar && answer.Packets[0].Round == 3 => answer with
            {
                Packets = [.. answer.Packets.Select(packet => packet with { Body = packet.Body[..^1] })],
            },
            _ when node == liar => answer,
            "input" when HasPart(answer) => Failed(SessionFailureKind.Inconsistent, liar, node),
            "view" when HasPart(answer) => Failed(SessionFailureKind.Refused),
            _ => RefusalCodes.TryParse(fault, out var code) ? new Refusal(code, $"it does not take {liar} for a signer") : answer,
        };

    private static SessionAnswer Failed(SessionFailureKind kind, params NodeId[] culprits) =>
        new([], true, new SessionFailure(kind, 0, culprits, "a check failed"));

    internal static IEnumerable<NodeId> SignersOf(SessionPlan plan) =>
        plan.Participants.Select(said => SessionKeyStatement.Parse(said.Statement.Span, said.Signature).Value.Node);

    private static bool HasPart(SessionAnswer answer) => answer.Packets is [{ Receiver: SessionPacket.Coordinator }];

    // The message ends with w. Each node changes another bit, or two changes could cancel out.
    private static SessionPacket WithWrongPart(SessionPacket packet, NodeId node)
    {
        var reader = new WireReader(packet.Body.Span);
        var message = reader.Bytes(SessionPacket.BodyLimit).ToArray();
        message[^(int)node.Index] ^= 1;
        return packet with { Body = new WireWriter().Bytes(message).Bytes(reader.Bytes(SessionPacket.BodyLimit)).ToArray() };
    }
}
