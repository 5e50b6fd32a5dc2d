using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Enclave.Tests;

/// <summary>Keys of several clusters keep the rules of their policy: each enclave asks them before its part of a signature.</summary>
public sealed class RuledSessionTests : IAsyncLifetime
{
    private const string Account = "m/44/60/0/0/7";

    private readonly ThresholdGrid _site = new(clusters: 2);
    private readonly SharedClient _payouts;
    private TestDeal _deal = null!;

    public RuledSessionTests() => _payouts = new SharedClient(_site.Grid, "payouts");

    private TestGrid Grid => _site.Grid;

    public async ValueTask InitializeAsync()
    {
        await _site.StartAsync();
        _deal = await _site.PlantAsync(2, policy: name =>
            Ruled.With(
                TestGrid.Policy(KeyId.Parse(name), 2, Grid.Admins, null, "m/44/60/*/0/*") with
                {
                    Permissions = [_payouts.May(KeyOperations.Sign)],
                },
                "permit transfer to clients each 1 ETH total 2 ETH in 1d with 1 of desk",
                "permit transfer to clients each 0.002 ETH total 0.005 ETH in 1d fee 0.01 ETH by payouts"
            ) with
            {
                Algorithms = [SigningAlgorithm.EthereumTransaction, SigningAlgorithm.EthereumMessage],
            }
        );
        _site.Time.Advance(TimeSpan.FromDays(2));
        Grid.Now = _site.Time.GetUtcNow();
    }

    public ValueTask DisposeAsync() => _site.DisposeAsync();

    [Fact]
    public async Task A_request_is_signed_as_the_rules_allow_and_not_as_the_quorum_would()
    {
        var paid = Transaction(1_000_000_000, 0);
        var request = Request(paid);
        await SignsAsync(request with { Approvals = [request.Approvals[0]] }, paid);
        await RefusesAsync(RefusalCode.PolicyRules, request with { Approvals = [] });
        await RefusesAsync(RefusalCode.PolicyRules, Request(Transaction(1_000_000_001, 1)));
        await RefusesAsync(RefusalCode.PolicyRules, Request(Transaction(1, 1, Ruled.Other)));

        // The same bytes cost nothing; another payment takes what is left of the day.
        await SignsAsync(request, paid);
        await SignsAsync(Request(Transaction(990_000_000, 1)), Transaction(990_000_000, 1));
        await RefusesAsync(RefusalCode.PolicyRules, Request(Transaction(20_000_000, 2)));
    }

    [Fact]
    public async Task A_session_that_was_prepared_asks_the_rules_when_its_request_comes_and_an_announcement_takes_nothing_of_a_limit()
    {
        var (paid, session) = (Transaction(1_000_000_000, 0), await TestSession.PlanAsync(_site, _deal, ["1/1", "2/1"], null));
        await session.SignAsync();
        var request = Request(paid);
        for (var i = 0; i < 5; i++)
        {
            var announced = Request(Transaction(1_000_000_000, 10 + (ulong)i));
            await _site["1/1"].AskAsync(new AnnounceRequestCall(session.Plan.Session, announced.Request, announced.Approvals));
        }

        var wrong = Request(Transaction(1, 1, Ruled.Other));
        await _site["1/1"]
            .RefusesAsync(
                RefusalCode.PolicyRules,
                new StepSessionCall(session.Plan.Session, Protocols.ThresholdEcdsa.EcdsaRound.Go, [], wrong.Request, wrong.Approvals)
            );
        Verify(await session.GoAsync(request), paid);
        await SignsAsync(Request(Transaction(900_000_000, 1)), Transaction(900_000_000, 1));
    }

    [Fact]
    public async Task A_client_whom_a_permit_names_signs_by_its_own_call_within_it()
    {
        await SignsAsync(Call(_payouts, Transaction(1_000_000, 0)), Transaction(1_000_000, 0));
        await RefusesAsync(RefusalCode.PolicyRules, Call(_payouts, Transaction(2_000_001, 1)));
        await RefusesAsync(RefusalCode.PolicyRules, Call(_payouts, Transaction(1, 1, Ruled.Other)));
        await RefusesAsync(RefusalCode.CallDenied, Call(new SharedClient(Grid, "other"), Transaction(1, 1)));
        var alone = RequestPart.Parse(Call(_payouts, Transaction(1, 1)).Request.Span).Value;
        await _site["1/1"].RefusesAsync(RefusalCode.RequestCluster, new PerformCall(alone.Request, [], alone.Document));
        await RefusesAsync(RefusalCode.InputMalformed, new PerformCall(alone.ToBytes().AsMemory()[..^1], [], default));
        await RefusesAsync(
            RefusalCode.CallInvalid,
            Call(_payouts, Transaction(1, 1)) with
            {
                Approvals = Request(Transaction(1, 1)).Approvals,
            }
        );
    }

    [Fact]
    public async Task Nothing_travels_beside_a_request_that_names_no_document_and_no_part_is_signed_that_it_lacks()
    {
        var (paid, request) = (Transaction(1, 0), Request(Transaction(1, 0)));
        await RefusesAsync(
            RefusalCode.InputMalformed,
            request with
            {
                Request = new RequestPart(request.Request, paid.Unsigned, 0).ToBytes(),
            }
        );
        var named = Grid.Approved(
            Asked(new SigningSubject.Document(SigningAlgorithm.EthereumTransaction, Hash256.Sha256(paid.Unsigned.Span)))
        );
        await SignsAsync(named with { Request = new RequestPart(named.Request, paid.Unsigned, 0).ToBytes() }, paid);
        await RefusesAsync(
            RefusalCode.SessionMismatch,
            named with
            {
                Request = new RequestPart(named.Request, paid.Unsigned, 1).ToBytes(),
            }
        );
        await RefusesAsync(
            RefusalCode.InputMalformed,
            named with
            {
                Request = new RequestPart(named.Request, Transaction(2, 0).Unsigned, 0).ToBytes(),
            }
        );
        await RefusesAsync(RefusalCode.InputMalformed, named);
    }

    [Fact]
    public async Task A_stuck_payment_is_sped_up_by_all_clusters_and_takes_no_more_of_a_limit_than_its_fee()
    {
        var paid = Transaction(1_000_000_000, 0);
        var request = Grid.Approved(Asked(paid) with { FeeCeiling = 21_000 * 300 });
        await SignsAsync(request, paid);
        await SignsAsync(Instead(request, Transaction(1_000_000_000, 0, price: 300)), Transaction(1_000_000_000, 0, price: 300));
        await RefusesAsync(RefusalCode.RequestMalformed, Instead(request, Transaction(1_000_000_000, 0, price: 301)));
        await SignsAsync(Request(Transaction(999_000_000, 1)), Transaction(999_000_000, 1));
    }

    [Fact]
    public async Task Payment_that_keepers_sign_with_another_nonce_is_counted_once()
    {
        var request = Kept(Transaction(1_000_000_000, 0));

        await SignsAsync(Instead(request, Transaction(1_000_000_000, 5)), Transaction(1_000_000_000, 5));
        await SignsAsync(Instead(request, Transaction(1_000_000_000, 5, price: 300)), Transaction(1_000_000_000, 5, price: 300));
        await SignsAsync(Request(Transaction(999_000_000, 6)), Transaction(999_000_000, 6));
    }

    [Fact]
    public async Task Prepared_session_gives_no_part_for_a_second_nonce()
    {
        var request = Kept(Transaction(1, 0));
        var (moved, prepared) = (Transaction(1, 5), await TestSession.PlanAsync(_site, _deal, ["1/1", "2/1"], null));
        await prepared.SignAsync();
        await SignsAsync(Instead(request, moved), moved);

        await RefusesAsync(RefusalCode.RequestConflict, request);
        var go = new StepSessionCall(prepared.Plan.Session, Protocols.ThresholdEcdsa.EcdsaRound.Go, [], request.Request, request.Approvals);
        await _site["1/1"].RefusesAsync(RefusalCode.RequestConflict, go);
    }

    private static SigningSubject.EthereumTransaction Transaction(ulong gwei, ulong nonce, string to = Ruled.Client, ulong price = 100) =>
        new(
            new Eip1559Transaction
            {
                ChainId = 1,
                Nonce = nonce,
                GasLimit = 21000,
                To = EthereumAddress.Parse(to).Value,
                Value = ((UInt256)gwei).TryMultiply(1_000_000_000, out var wei) ? wei : default,
                MaxFeePerGas = price,
                MaxPriorityFeePerGas = 1,
            }.EncodeUnsigned()
        );

    private static PerformCall Instead(PerformCall request, SigningSubject.EthereumTransaction next)
    {
        var replacement = new ReplacementDocument(request.Request, default, Hash256.Sha256(next.Unsigned.Span));
        return request with { Request = new RequestPart(replacement.ToBytes(), next.Unsigned, 0).ToBytes() };
    }

    private PerformCall Kept(SigningSubject.EthereumTransaction transaction)
    {
        var keepers = ((string[])["1/1", "2/1"]).Select(node => new KeeperNode(_site[node].Id, _site[node].Inside.State.Self.Device));
        return Grid.Approved(Asked(transaction) with { FeeCeiling = 21_000 * 300, Keepers = new([.. keepers], Grid.In(TimeSpan.Zero)) });
    }

    private SignRequest Asked(SigningSubject subject) =>
        Grid.Sign(_deal.Key, _deal.Policy, subject, Account) with
        {
            Clusters = ClusterSet.Of(1, 2),
        };

    private PerformCall Request(SigningSubject.EthereumTransaction transaction) => Grid.Approved(Asked(transaction));

    private PerformCall Call(SharedClient client, SigningSubject.EthereumTransaction transaction)
    {
        var call = client.Sign(
            _deal.Key,
            new SigningSubject.Document(SigningAlgorithm.EthereumTransaction, Hash256.Sha256(transaction.Unsigned.Span)),
            Account
        );
        return new PerformCall(new RequestPart(call.ToBytes(), transaction.Unsigned, 0).ToBytes(), [], default);
    }

    private async Task SignsAsync(PerformCall asked, SigningSubject.EthereumTransaction transaction) =>
        Verify(await (await TestSession.PlanAsync(_site, _deal, ["1/1", "2/1"], asked)).SignAsync(), transaction);

    // Each enclave says no by itself.
    private async Task RefusesAsync(RefusalCode code, PerformCall asked)
    {
        var session = await TestSession.PlanAsync(_site, _deal, ["1/1", "2/1"], asked);
        foreach (var node in (string[])["1/1", "2/1"])
            await _site[node].RefusesAsync(code, session.Opening);
    }

    private void Verify(ReadOnlyMemory<byte>? result, SigningSubject.EthereumTransaction transaction)
    {
        Assert.Equal(65, result?.Length);
        var digest = EthereumTransaction.DecodeUnsigned(transaction.Unsigned.Span).Value.SigningHash;
        var account = _deal.Statement.ExtendedPublicKey.Derive([.. DerivationPath.Parse(Account).Value.Steps]).Value.PublicKey;
        Assert.True(account.Verify(digest.AsSpan(), EcdsaSignature.FromCompact(result!.Value.Span[..64], result.Value.Span[64]).Value));
    }
}
