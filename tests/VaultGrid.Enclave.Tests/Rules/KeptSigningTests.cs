using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Enclave.Tests;

/// <summary>A silo brings requests that were approved under earlier policies.</summary>
public sealed class KeptSigningTests : IAsyncLifetime
{
    private readonly TestGrid _grid;
    private readonly TestStore _store;
    private TestNode _node = null!;
    private Hash256 _key;
    private KeyPolicy _policy = null!;

    public KeptSigningTests()
    {
        var time = new ManualTime();
        _grid = new TestGrid(time.GetUtcNow().AddDays(-1)) { Now = time.GetUtcNow() };
        _store = new TestStore(time);
    }

    public async ValueTask InitializeAsync()
    {
        _node = _store.Start(_grid);
        await _node.JoinClusterAsync(TestGrid.Membership([1]));
        _policy = Ruled.Policy(_grid, "permit transfer");
        _key = await Ruled.CreateAsync(_node, _policy);
    }

    public ValueTask DisposeAsync()
    {
        _store.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Kept_request_is_judged_by_the_newest_rules_and_quorum()
    {
        var (listed, other) = (Payment(Ruled.Client), Payment(Ruled.Other));

        await ChangeAsync(Ruled.With(_policy, "permit transfer to clients"));
        await _node.RefusesAsync(RefusalCode.PolicySuperseded, other);
        await _node.RefusesAsync(RefusalCode.PolicyRules, other with { Approvals = [] });
        await _node.RefusesAsync(RefusalCode.PolicyRules, Payment(Ruled.Other));
        Assert.IsType<Performed.Signed>(await _node.AskAsync(listed));

        await ChangeAsync(_policy with { Quorum = 3 });
        await _node.RefusesAsync(RefusalCode.PolicyRules, listed);
    }

    [Fact]
    public async Task Veto_rejection_and_lost_name_end_a_request_whatever_is_kept_later()
    {
        var vetoed = Payment(Ruled.Other);
        await ChangeAsync(_policy, keepsRequests: false);
        var (rejected, unnamed, kept) = (Payment(Ruled.Other), Payment(Ruled.Client), Payment(Ruled.Other));
        await ChangeAsync(_policy with { Rules = _policy.Rules!.With([], []).Value });
        await _node.AskAsync(
            new RejectCall(rejected.Request, [.. _grid.Admins.Select(admin => admin.Reject(Hash256.Sha256(rejected.Request.Span)))])
        );
        await ChangeAsync(Ruled.With(_policy, "permit transfer"));

        await _node.RefusesAsync(RefusalCode.PolicySuperseded, vetoed);
        await _node.RefusesAsync(RefusalCode.RequestRejected, rejected);
        await _node.RefusesAsync(RefusalCode.PolicySuperseded, unnamed);
        Assert.IsType<Performed.Signed>(await _node.AskAsync(kept));
    }

    [Fact]
    public async Task Of_two_open_changes_only_one_that_builds_on_the_other_follows_it()
    {
        var first = _policy.Following(_policy, keepsRequests: true).Value;
        var rival = Change(_policy, (_policy with { Quorum = 1 }).Following(_policy, keepsRequests: true).Value);
        var second = Change(first, first.Following(first, keepsRequests: true).Value);

        await _node.RefusesAsync(RefusalCode.StateStale, second);
        await _node.AskAsync(Change(_policy, first));
        await _node.RefusesAsync(RefusalCode.PolicySuperseded, rival);
        await _node.AskAsync(second);
    }

    private PerformCall Change(KeyPolicy from, KeyPolicy to) => _grid.Approved(_grid.ChangePolicy(_key, from, to), to.ToUtf8());

    private async Task ChangeAsync(KeyPolicy changed, bool keepsRequests = true)
    {
        var next = changed.Following(_policy, keepsRequests).Value;
        await _node.AskAsync(Change(_policy, next));
        _policy = next;
    }

    private PerformCall Payment(string to)
    {
        var transaction = new Eip1559Transaction
        {
            ChainId = 1,
            Nonce = 0,
            GasLimit = 21000,
            To = EthereumAddress.Parse(to).Value,
            Value = 1,
            MaxFeePerGas = 100,
            MaxPriorityFeePerGas = 1,
        };
        return _grid.Approved(_grid.Sign(_key, _policy, new SigningSubject.EthereumTransaction(transaction.EncodeUnsigned())));
    }
}
