using VaultGrid.Model.Certificates;

namespace VaultGrid.Enclave.Tests;

/// <summary>The state that an enclave signs for clients.</summary>
public sealed class StateCallTests : IAsyncLifetime
{
    private static readonly DerivationPath Account = DerivationPath.Parse("m/44'/60'/0'").Value;

    private readonly ManualTime _time = new();
    private readonly TestGrid _grid;
    private readonly TestStore _store;
    private readonly MembershipRecord _membership = TestGrid.Membership([1]);
    private TestNode _node = null!;
    private Hash256 _key;
    private KeyPolicy _policy = null!;

    public StateCallTests()
    {
        _grid = new TestGrid(_time.GetUtcNow().AddDays(-1)) { Now = _time.GetUtcNow() };
        _store = new TestStore(_time);
    }

    private static StateQuery Query => new(Hash256.Sha256("nonce"u8).ToArray());

    public async ValueTask InitializeAsync()
    {
        _node = _store.Start(_grid);
        await _node.JoinClusterAsync(_membership);
        (_key, _policy) = await _node.CreateKeyAsync();
    }

    public ValueTask DisposeAsync()
    {
        _store.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Statement_has_the_documents_in_force()
    {
        var (state, status) = (await StateAsync(Query), await _node.StatusAsync());

        Assert.Equal((_node.Id, status.Admins, _membership.Hash()), (state.Node, state.Admins, state.Membership));
        Assert.Equal(status.RevocationLists.Select(list => list.Number), state.Lists.Select(list => list.Number));
        Assert.Null(state.Key);
    }

    [Fact]
    public async Task Statement_follows_a_key_to_its_deletion()
    {
        var query = Query with { Key = _key };
        var born = (await StateAsync(query)).Key!;
        Assert.Equal((_key, KeyStanding.Held, _policy.Hash()), (born.Birth.Hash(), born.Standing, born.Policy));

        var next = _grid.KeyPolicy(after: _policy);
        await _node.AskAsync(_grid.Approved(_grid.ChangePolicy(_key, _policy, next), next.ToUtf8()));
        var changed = (await StateAsync(query)).Key!;
        Assert.Equal((next.Hash(), 2ul), (changed.Policy, changed.PolicyNumber));

        await _node.AskAsync(_grid.Approved(_grid.DeleteKey(_key, next)));
        var deleted = (await StateAsync(query)).Key!;
        Assert.Equal((_key, KeyStanding.Deleted), (deleted.Birth.Hash(), deleted.Standing));
    }

    [Fact]
    public async Task Unknown_key_is_stated_as_absent() => Assert.Null((await StateAsync(Query with { Key = Hash256.Sha256([1]) })).Key);

    [Fact]
    public async Task Stated_account_is_the_derived_one()
    {
        var derived = ExtendedPublicKey.FromBytes((await _node.AskAsync(new DeriveAccountCall(_key, Account))).Span).Value;

        Assert.Equal(derived, (await StateAsync(Query with { Key = _key, Path = Account })).Account);
    }

    [Fact]
    public Task Path_outside_the_policy_is_refused() =>
        _node.RefusesAsync(RefusalCode.PolicyPath, new StateCall(Query with { Key = _key, Path = DerivationPath.Parse("m/7'").Value }));

    [Fact]
    public async Task Malformed_question_is_refused()
    {
        await _node.RefusesAsync(RefusalCode.InputMalformed, new StateCall(Query with { Path = Account }));
        await _node.RefusesAsync(RefusalCode.InputMalformed, new StateCall(new StateQuery(new byte[AuditHead.ShortestNonce - 1])));
    }

    [Fact]
    public async Task History_has_the_first_policy_and_the_approved_members()
    {
        var history = await _node.AskAsync(new ClusterHistoryCall());

        Assert.Equal((await _node.StatusAsync()).Admins, KeyPolicy.Parse(Assert.Single(history.Policies).Span).Value.Hash());
        Assert.Equal(_membership.ToUtf8(), Assert.Single(history.Records).Document.ToArray());
    }

    [Fact]
    public void Statement_has_its_frozen_bytes()
    {
        static Hash256 Of(byte fill) => new(Enumerable.Repeat(fill, 32).ToArray());
        static string Hashes(params byte[] fills) => string.Concat(fills.Select(fill => Convert.ToHexStringLower(Of(fill).AsSpan())));
        var birth = new BirthRecord
        {
            KeyId = KeyId.Parse("k"),
            Kind = KeyKind.Ed25519,
            Fingerprint = Of(1),
            Policy = Of(2),
            Request = Of(3),
        };
        var statement = new StateStatement
        {
            Node = NodeId.Parse("2/3"),
            Query = new StateQuery(Of(4).ToArray()) { Key = Of(5), Path = DerivationPath.Master },
            Time = DateTimeOffset.FromUnixTimeSeconds(0x6000_0000),
            Admins = Of(6),
            Membership = Of(7),
            Root = Of(8),
            Lists = [new StatedList(Of(9), 10)],
            Key = new StatedKey(birth, KeyStanding.Missing)
            {
                Policy = Of(11),
                PolicyNumber = 12,
                Clusters = [new ClusterId(2)],
                Needed = 13,
                Shares = Of(14),
                Holders = [NodeId.Parse("2/4")],
                PublicKey = new byte[] { 15 },
            },
        };
        string[] expected =
        [
            Convert.ToHexStringLower("VaultGrid/v1/state\0"u8),
            "00000002 00000003",
            $"00000020 {Hashes(4)} 01 {Hashes(5)} 00000001 6d",
            $"0000000060000000 {Hashes(6, 7, 8)}",
            $"00000001 {Hashes(9)} 000000000000000a",
            $"01 {birth.ToUtf8().Length:x8} {Convert.ToHexStringLower(birth.ToUtf8())} 03",
            $"{Hashes(11)} 000000000000000c 00000001 00000002 0000000d {Hashes(14)} 00000001 00000002 00000004 00000001 0f",
            "00000000",
        ];

        var bytes = statement.ToBytes();
        Assert.Equal(string.Concat(expected).Replace(" ", "", StringComparison.Ordinal), Convert.ToHexStringLower(bytes));
        Assert.Equal(bytes, StateStatement.Parse(bytes).Value.ToBytes());
    }

    private async Task<StateStatement> StateAsync(StateQuery query)
    {
        var signed = await _node.AskAsync(new StateCall(query));
        Assert.True(
            RoleCertificate.Parse(signed.Certificate.Span).Value.Key.VerifiesStatement(signed.Statement.Span, signed.Signature.Span)
        );
        var state = StateStatement.Parse(signed.Statement.Span).Value;
        Assert.Equal(query, state.Query);
        return state;
    }
}
