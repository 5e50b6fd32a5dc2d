namespace VaultGrid.Enclave.Tests;

/// <summary>The total of a shared key at (3,1) and (4,1). The test is the silo, and at times a lying holder with its device key.</summary>
[Long]
public sealed class PooledTotalTests : IAsyncLifetime
{
    private const ulong Limit = 1000;
    private const string A = "1/1",
        B = "1/2",
        C = "1/3",
        Spare = "1/4";

    private static readonly TimeSpan Period = TimeSpan.FromHours(1);

    private SharedGrid _shared = null!;
    private TestCeremony _made = null!;
    private CountCall _call = null!;
    private string[] _holders = [A, B, C];
    private int _nonce;

    private DateTimeOffset Now => _shared[A].Inside.Clock.NowInSeconds;

    public async ValueTask InitializeAsync()
    {
        _shared = await SharedGrid.StartAsync(clusters: 1, nodesPerCluster: 4);
        await GenerateAsync("of-three");
    }

    public ValueTask DisposeAsync() => _shared.DisposeAsync();

    [Fact]
    public async Task The_whole_total_is_paid_by_any_signers_and_neither_a_refusal_nor_a_failed_session_takes_of_it()
    {
        for (var small = 0; small < 100; small++)
            Assert.True(await PayAsync(2, A, small % 2 == 0 ? B : C));
        Assert.True(Admits(A, 200, _nonce + 1, A, B));
        Assert.True(await PayAsync(200, A, C));
        Assert.False(await PayAsync(601, B, C));
        Assert.True(await PayAsync(597, B, C));
        Assert.True(await PayAsync(3, A, B));
        Assert.False(await PayAsync(1, A, C));

        _shared.Enclaves.Time.Advance(LimitTimes.MaxNoted(Period));
        Assert.True(await PayAsync(Limit, A, B));
    }

    [Fact]
    public async Task Without_a_holder_half_of_the_rest_is_paid_also_after_a_crash()
    {
        Assert.True(await PayAsync(600, A, B));
        _holders = [B, C];
        Array.ForEach(_holders, id => _shared.Enclaves.Restart(id));

        Assert.False(await PayAsync(201, B, C));
        Assert.True(await PayAsync(200, B, C));
    }

    [Fact]
    public async Task A_new_holder_takes_the_counts_over_before_it_admits_anything()
    {
        Assert.True(await PayAsync(400, A, B));
        _holders = [B, C, Spare];
        var reshared = await _shared.Reshare(_made.Certified, _made.Evidence, _holders, faulty: 1).RunAsync();

        Assert.False(Admits(Spare, 1, 0, C, Spare));
        Assert.False(await PayAsync(601, C, Spare));
        Assert.True(await PayAsync(600, C, Spare));
        await _shared[A].AskAsync(new LearnVersionCall(reshared.Certified, null, default, []));
        await _shared[A].RefusesAsync(RefusalCode.KeyUnknown, _call);
    }

    [Fact]
    public async Task Only_one_signed_statement_of_each_holder_about_this_version_counts()
    {
        var (b, c) = (await _shared[B].AskAsync(_call), await _shared[C].AskAsync(_call));
        SignedStatement[][] wrong =
        [
            [b],
            [b, b],
            [b, c, c],
            [b, c with { Signature = b.Signature }],
            [b, SignedBy(Spare, Read(c))],
            [b, SignedBy(B, Read(c))],
        ];
        foreach (var others in wrong)
            await _shared[A].RefusesAsync(RefusalCode.SessionMismatch, _call with { Others = others });
        await _shared[A].RefusesAsync(RefusalCode.InputMalformed, _call with { Others = [b, c with { Statement = c.Statement[..^1] }] });
        await _shared[Spare].RefusesAsync(RefusalCode.KeyUnknown, _call);
        _ = await _shared[A].AskAsync(_call with { Others = [b, c] });

        await _shared.Refresh(_made.Certified, _shared.RefreshRequest(_made.Certified)).RunAsync();
        await _shared[A].RefusesAsync(RefusalCode.SessionMismatch, _call with { Others = [b, c] });
    }

    [Fact]
    public async Task A_holder_uses_nothing_up_by_claiming_payments()
    {
        var said = Read(await _shared[C].AskAsync(_call));
        var claimed = said.Totals[0] with { Tally = Tally.Empty.Add(default, Fading.Of(400, Now + Period)) };

        await Ruled.PoolAsync(_call, [_shared[A], _shared[B]], SignedBy(C, said with { Totals = [claimed] }));

        Assert.True(await PayAsync(Limit, A, B));
    }

    [Fact]
    public async Task Old_statements_do_not_hide_what_a_holder_has_admitted_since()
    {
        var before = await _shared[B].AskAsync(_call);
        Assert.True(Admits(B, 500, 1, B, C));
        Assert.False(Admits(A, Limit, 2, A, C));

        for (var pass = 0; pass < 3; pass++)
        {
            var a = await _shared[A].AskAsync(_call);
            var b = await _shared[B].AskAsync(_call with { Others = [a, Echo(a)] });
            _ = await _shared[A].AskAsync(_call with { Others = [pass == 0 ? before : b, Echo(a)] });
        }

        Assert.False(Admits(A, Limit, 2, A, C));
    }

    [Fact]
    public async Task A_note_is_not_confirmed_while_its_holder_has_no_room_for_it()
    {
        // Each notes in the belief that all will be pooled. Towards A the liar denies B's payment, and the silo hides it at first.
        var before = await _shared[B].AskAsync(_call);
        Assert.True(Admits(B, 500, 1, B, C));
        Assert.True(Admits(A, 500, 2, A, C));
        var a = await _shared[A].AskAsync(_call);
        var both = Read(a).Totals[0].Tally.Add(NameOf(1), Fading.Of(500, Now + Period));
        var lie = Read(Echo(a)) with { Totals = [Read(a).Totals[0] with { Tally = both }] };
        var b = await _shared[B].AskAsync(_call with { Others = [a, SignedBy(C, lie)] });
        a = await _shared[A].AskAsync(_call with { Others = [before, Echo(a)] });
        _ = await _shared[A].AskAsync(_call with { Others = [b, Echo(a)] });

        Assert.False(Admits(A, 1, 3, A, C));
    }

    [Fact]
    public async Task A_lying_silo_and_a_lying_holder_exceed_the_total_in_no_period()
    {
        var random = new Random(1);
        var said = new Dictionary<string, List<SignedStatement>>
        {
            [A] = [await _shared[A].AskAsync(_call)],
            [B] = [await _shared[B].AskAsync(_call)],
        };
        var signed = new List<(DateTimeOffset At, ulong Amount)>();
        for (var nonce = 0; nonce < 150; nonce++)
        {
            // The liar signs whatever one honest holder admits.
            var (signer, other) = random.Next(2) == 0 ? (A, B) : (B, A);
            var amount = (ulong)random.Next(1, random.GetItems([4, 200, 1000], 1)[0]);
            var isSigned = Admits(signer, amount, nonce, signer, C);
            for (var step = isSigned ? 0 : random.Next(8); step > 0; step--)
            {
                var (to, from) = step % 2 == 0 ? (other, signer) : (signer, other);
                said[to]
                    .Add(
                        await _shared[to].AskAsync(_call with { Others = [Some(from), Echo(Some(random.Next(4) == 0 ? other : signer))] })
                    );
            }

            if (isSigned || Admits(signer, amount, nonce, signer, C))
                signed.Add((Now, amount));
            if (random.Next(25) == 0)
                _shared.Enclaves.Restart(signer);
            _shared.Enclaves.Time.Advance(TimeSpan.FromMinutes(random.Next(15) == 0 ? 70 : random.Next(6)));
        }

        Assert.True(Ruled.Holds(signed, Period, Limit));
        Assert.False(Ruled.Holds(signed, Period, Limit * 3 / 4));

        SignedStatement Some(string holder) => said[holder][random.Next(5) == 0 ? random.Next(said[holder].Count) : ^1];
    }

    [Fact]
    public async Task Of_four_holders_each_admits_a_third_alone_and_the_rest_only_with_all_others()
    {
        _holders = [A, B, C, Spare];
        await GenerateAsync("of-four");

        _holders = [A, B, C];
        Assert.False(await PayAsync(334, A, B));
        Assert.True(await PayAsync(333, A, B));
        Assert.False(await PayAsync(1, A, B));

        _holders = [A, B, C, Spare];
        Assert.False(await PayAsync(668, C, Spare));
        Assert.True(await PayAsync(667, C, Spare));
        Assert.False(await PayAsync(1, A, C));
    }

    [Fact]
    public async Task Small_payments_of_different_signers_add_up_among_four_holders()
    {
        _holders = [A, B, C, Spare];
        await GenerateAsync("of-four");

        Assert.True(await PayAsync(3, A, B));
        Assert.True(await PayAsync(3, C, Spare));

        Assert.False(await PayAsync(995, A, C));
        Assert.True(await PayAsync(994, A, C));
    }

    [Fact]
    public async Task A_resharing_drops_what_the_former_holders_confirmed()
    {
        Assert.True(await PayAsync(600, A, B));
        Assert.False(await IsUnconfirmedAsync());

        await _shared.Reshare(_made.Certified, _made.Evidence, [B, C, Spare], faulty: 1).RunAsync();

        Assert.True(await IsUnconfirmedAsync());

        async Task<bool> IsUnconfirmedAsync() => Read(await _shared[B].AskAsync(_call)).Totals[0].Tally.Of(NameOf(1)).Confirmed.IsZero;
    }

    private static CountStatement Read(SignedStatement signed) => CountStatement.Parse(signed.Statement.Span).Value;

    private static Model.Effects.SigningReading Reading(ulong wei, int nonce) =>
        Ruled.Pay(wei, nonce) with
        {
            Parts = [new(DerivationPath.Master, default)],
        };

    private async Task GenerateAsync(string name)
    {
        var policy = Ruled.With(_shared.Policy(KeyKind.Ecdsa, name), "permit transfer total 0.000000000000001 ETH in 1h");
        _made = await _shared.Generate(KeyKind.Ecdsa, policy: policy, nodes: _holders).RunAsync();
        _call = _shared[A].Inside.Counting(_made.Key);
    }

    private Hash256 NameOf(int nonce) => new Payments().Of(_made.Key, Reading(1, nonce)).Name;

    // The liar claims, wishes and notes whatever an honest holder does.
    private SignedStatement Echo(SignedStatement honest) => SignedBy(C, Read(honest) with { Node = NodeId.Parse(C) });

    private SignedStatement SignedBy(string node, CountStatement statement)
    {
        var (state, bytes) = (_shared[node].Inside.State, statement.ToBytes());
        return new SignedStatement(bytes, state.Certificate!.Der, state.Identity!.Key!.Sign(bytes));
    }

    private bool Admits(string holder, ulong wei, int nonce, params string[] signers)
    {
        var port = _shared[holder].Inside;
        var asker = new RuleAsker(default, [.. Ruled.People(_shared.Grid, 2)])
        {
            Signers = [.. signers.Select(NodeId.Parse)],
            Ticket = NameOf(nonce),
        };
        _call = _call with { Tickets = [asker.Ticket] };
        return port.Rules.Admit(port.Key(_made.Key), Reading(wei, nonce), asker, port.Call(EnclaveCallKind.Perform)).Refusal is null;
    }

    private async Task<bool> PayAsync(ulong wei, params string[] signers)
    {
        _nonce++;
        if (AllAdmit())
            return true;
        await Ruled.PoolAsync(_call, [.. _holders.Select(id => _shared[id])]);
        return AllAdmit();

        bool AllAdmit() => signers.Count(holder => Admits(holder, wei, _nonce, signers)) == signers.Length;
    }
}
