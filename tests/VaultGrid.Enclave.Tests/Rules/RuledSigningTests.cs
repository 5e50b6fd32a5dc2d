using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Enclave.Tests;

/// <summary>Requests to sign with a key that has rules, through the enclave's own door.</summary>
public sealed class RuledSigningTests : IAsyncLifetime
{
    private readonly ManualTime _time = new();
    private readonly TestGrid _grid;
    private readonly TestStore _store;
    private TestNode _node = null!;
    private Hash256 _key;
    private KeyPolicy _policy = null!;
    private readonly SharedClient _payouts;

    public RuledSigningTests()
    {
        _grid = new TestGrid(_time.GetUtcNow().AddDays(-1)) { Now = _time.GetUtcNow() };
        _store = new TestStore(_time);
        _payouts = new SharedClient(_grid, "payouts");
    }

    public async ValueTask InitializeAsync()
    {
        _node = _store.Start(_grid);
        await _node.JoinClusterAsync(TestGrid.Membership([1]));
        _policy = Ruled.Policy(
            _grid,
            "permit transfer to clients each 1 ETH with 1 of desk",
            "permit transfer to clients each 0.002 ETH total 0.005 ETH in 1d fee 0.0001 ETH by payouts"
        ) with
        {
            Permissions = [_payouts.May(KeyOperations.Sign)],
        };
        _key = await Ruled.CreateAsync(_node, _policy);
    }

    public ValueTask DisposeAsync()
    {
        _store.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task A_transaction_is_signed_as_its_rules_allow_and_not_as_the_quorum_would()
    {
        var request = _grid.Sign(_key, _policy, Transaction(1_000_000_000));
        var call = _grid.Approved(request);
        Assert.IsType<Performed.Signed>(await _node.AskAsync(call with { Approvals = [call.Approvals[0]] }));
        await _node.RefusesAsync(RefusalCode.PolicyRules, call with { Approvals = [] });
        await _node.RefusesAsync(RefusalCode.PolicyRules, _grid.Approved(request with { Subject = Transaction(1_000_000_001) }));
        await _node.RefusesAsync(RefusalCode.PolicyRules, _grid.Approved(request with { Subject = Transaction(1, Ruled.Other) }));
    }

    [Fact]
    public async Task Approvals_algorithm_and_path_are_checked_before_the_rules_are_asked()
    {
        var request = _grid.Sign(_key, _policy, Transaction(1));
        var call = _grid.Approved(request);
        await _node.RefusesAsync(RefusalCode.ApprovalDuplicate, call with { Approvals = [call.Approvals[0], call.Approvals[0]] });
        await _node.RefusesAsync(RefusalCode.PolicyAlgorithm, _grid.Approved(_grid.Sign(_key, _policy)));
        await _node.RefusesAsync(RefusalCode.PolicyPath, _grid.Approved(request with { Path = DerivationPath.Master }));
        await _node.RefusesAsync(
            RefusalCode.TransactionMalformed,
            _grid.Approved(request with { Subject = new SigningSubject.EthereumTransaction(new byte[] { 0xc0 }) })
        );
    }

    [Fact]
    public async Task A_client_whom_a_permit_names_signs_without_people_and_within_it()
    {
        Assert.IsType<Performed.Signed>(await _node.AskAsync(Call(_payouts, Transaction(1_000_000, nonce: 1))));
        var same = Call(_payouts, Transaction(2_000_000, nonce: 2));
        for (var i = 0; i < 3; i++)
            Assert.IsType<Performed.Signed>(await _node.AskAsync(same));
        await _node.RefusesAsync(RefusalCode.PolicyRules, Call(_payouts, Transaction(2_000_001, nonce: 3)));
        await _node.RefusesAsync(RefusalCode.PolicyRules, Call(_payouts, Transaction(1, Ruled.Other, nonce: 3)));
        Assert.IsType<Performed.Signed>(await _node.AskAsync(Call(_payouts, Transaction(1_900_000, nonce: 3))));
        await _node.RefusesAsync(RefusalCode.PolicyRules, Call(_payouts, Transaction(100_001, nonce: 4)));
    }

    [Fact]
    public async Task Clock_that_is_set_forward_renews_totals_only_until_the_lists_end()
    {
        const int DaysLeftOfLists = 6;
        var (start, nonce) = (_time.GetUtcNow(), 0ul);
        for (var day = 1; day <= DaysLeftOfLists; day++)
        {
            await _node.AskAsync(Pay());
            await _node.AskAsync(Pay());
            await _node.RefusesAsync(RefusalCode.PolicyRules, Pay());
            SetClock(start.AddHours(28 * day));
        }

        await _node.RefusesAsync(RefusalCode.RevocationsOverdue, Pay());

        // The same days can't be used again.
        SetClock(start);
        await _node.RefusesAsync(RefusalCode.PolicyRules, Pay());

        PerformCall Pay() => Call(_payouts, Transaction(2_000_000, nonce: nonce++));

        void SetClock(DateTimeOffset to)
        {
            _time.Jump(to - _time.GetUtcNow());
            _grid.Now = to;
        }
    }

    [Fact]
    public async Task Whoever_is_not_named_and_whatever_else_is_called_is_refused()
    {
        var call = Call(_payouts, Transaction(1));
        await _node.RefusesAsync(RefusalCode.InputMalformed, call with { Document = new byte[1] });
        await _node.RefusesAsync(RefusalCode.CallInvalid, call with { Approvals = _grid.Approved(_grid.Sign(_key, _policy)).Approvals });
        await _node.RefusesAsync(RefusalCode.CallDenied, Call(new SharedClient(_grid, "payouts"), Transaction(1)));
        await _node.RefusesAsync(
            RefusalCode.CallDenied,
            Call(_payouts, Transaction(1), change: body => body with { Action = "key-encrypt" })
        );
        await _node.RefusesAsync(
            RefusalCode.CallDenied,
            Call(_payouts, Transaction(1), change: body => body with { Target = new CallTarget.OfDomain(new DomainId(Guid.NewGuid())) })
        );
        await _node.RefusesAsync(
            RefusalCode.KeyUnknown,
            Call(_payouts, Transaction(1), change: body => body with { Target = new CallTarget.Key(default) })
        );
        await _node.RefusesAsync(RefusalCode.PolicyPath, Call(_payouts, Transaction(1), "m"));
        await _node.RefusesAsync(
            RefusalCode.TransactionMalformed,
            Call(_payouts, new SigningSubject.EthereumTransaction(new byte[] { 0xc0 }))
        );
        await _node.RefusesAsync(RefusalCode.InputMalformed, call with { Request = call.Request[..^1] });
        var signed = CallDocument.Parse(call.Request.Span).Value;
        await _node.RefusesAsync(
            RefusalCode.CallMalformed,
            call with
            {
                Request = (signed with { Call = signed.Call with { Body = signed.Call.Body[1..] } }).ToBytes(),
            }
        );
        await _node.RefusesAsync(
            RefusalCode.CallMalformed,
            new PerformCall(new CallDocument(CallDocument.Parse(call.Request.Span).Value.Call, new byte[] { 2 }).ToBytes(), [], default)
        );
        var (plain, _) = await _node.CreateKeyAsync("plain");
        await _node.RefusesAsync(
            RefusalCode.CallDenied,
            Call(_payouts, Transaction(1), change: body => body with { Target = new CallTarget.Key(plain) })
        );
        _time.Advance(TimeSpan.FromMinutes(6));
        await _node.RefusesAsync(RefusalCode.CallExpired, call);
        var without = TestGrid.Membership([2], TestGrid.Membership([1]));
        _grid.Now = _time.GetUtcNow();
        await _node.AskAsync(_grid.Approved(_grid.ChangeMembership(without, TestGrid.Membership([1]).Hash()), without.ToUtf8()));
        await _node.RefusesAsync(RefusalCode.NodeNotMember, Call(_payouts, Transaction(1)));
    }

    [Fact]
    public async Task Who_is_no_member_yet_hears_no_calls()
    {
        using var store = new TestStore(_time);
        var node = store.Start(_grid, "1/2");
        await node.CertifyAsync();
        await node.RefusesAsync(RefusalCode.PhaseRefused, Call(_payouts, Transaction(1)));
    }

    private static SigningSubject.EthereumTransaction Transaction(ulong gwei, string to = Ruled.Client, ulong nonce = 0) =>
        new(
            new Eip1559Transaction
            {
                ChainId = 1,
                Nonce = nonce,
                GasLimit = 21000,
                To = EthereumAddress.Parse(to).Value,
                Value = ((UInt256)gwei).TryMultiply(1_000_000_000, out var wei) ? wei : default,
                MaxFeePerGas = 100,
                MaxPriorityFeePerGas = 1,
            }.EncodeUnsigned()
        );

    private PerformCall Call(
        SharedClient client,
        SigningSubject.EthereumTransaction transaction,
        string path = "m/44'/60'/0'/0/0",
        Func<CallBody, CallBody>? change = null
    )
    {
        var subject = new SigningSubject.Document(SigningAlgorithm.EthereumTransaction, Hash256.Sha256(transaction.Unsigned.Span));
        return new PerformCall(client.Sign(_key, subject, path, change).ToBytes(), [], transaction.Unsigned);
    }
}
