using System.Text;

namespace VaultGrid.Enclave.Tests;

/// <summary>What an enclave takes as a freeze of a cluster's key, and what ends one. Two of three administrators approve.</summary>
public sealed class FreezeTests : IAsyncLifetime
{
    private readonly ThresholdGrid _site = new(clusters: 1, nodesPerCluster: 2, witnesses: true);
    private Hash256 _key;
    private KeyPolicy _policy = null!;

    private TestGrid Grid => _site.Grid;

    private TestNode Node => _site["1/1"];

    public async ValueTask InitializeAsync()
    {
        await _site.StartAsync();
        (_key, _policy) = await Node.CreateKeyAsync();
    }

    public ValueTask DisposeAsync() => _site.DisposeAsync();

    [Fact]
    public async Task One_administrator_stops_an_approved_signature_until_the_quorum_lifts_that()
    {
        var (waiting, freeze) = (Signature(), Grid.Admins[2].Freeze(_key));
        await Node.AskAsync(new FreezeCall(freeze));
        await Node.AskAsync(new FreezeCall(Grid.Admins[1].Freeze(_key)));

        await Node.RefusesAsync(RefusalCode.KeyFrozen, waiting);
        Assert.Equal([freeze.Mark], await ReceiptAsync());
        Assert.Equal(freeze, Assert.Single((await Node.AskAsync(new FreezesCall())).All));
        var entry = Assert.Single(await AuditFiles.ReadAsync(Node), one => one.Action == AuditActions.Freeze);
        Assert.Equal($"the key: {Freezes.Reason}", entry.Subject);

        await EnactAsync(_policy.Lifting(freeze));
        Assert.Empty(await ReceiptAsync());
        Assert.IsType<Performed.Signed>(await Node.AskAsync(waiting));
    }

    [Fact]
    public async Task Neither_a_freeze_nor_its_lift_can_be_played_again()
    {
        var first = Grid.Admins[2].Freeze(_key);
        await Node.AskAsync(new FreezeCall(first));
        var lift = await EnactAsync(_policy.Lifting(first));

        await Node.RefusesAsync(RefusalCode.StateConflict, new FreezeCall(first), "was lifted");
        await Node.RefusesAsync(RefusalCode.StateConflict, Change(Grid.KeyPolicy(after: _policy)), "carry on");
        await Node.RefusesAsync(RefusalCode.StateConflict, Change(Next() with { Lifts = _policy.Lifts.Lifting(null, ulong.MaxValue / 2) }));

        await Node.AskAsync(new FreezeCall(Grid.Admins[2].Freeze(_key, round: 1)));
        await Node.AskAsync(lift);
        await Node.RefusesAsync(RefusalCode.KeyFrozen, Signature());
    }

    [Fact]
    public async Task Later_freeze_outlasts_the_lift_of_an_earlier_one()
    {
        var first = Grid.Admins[0].Freeze(_key);
        var round = KeyFreeze.Draft(_key, _policy, "why").Value.Dated(_policy, Grid.Now, standing: []).Mark.Round;
        var second = Grid.Admins[2].Freeze(_key, round: round);
        foreach (var freeze in new[] { first, second, first })
            await Node.AskAsync(new FreezeCall(freeze));
        await Node.RefusesAsync(RefusalCode.ApprovalInvalid, new FreezeCall(first with { Reason = "other words" }));

        await EnactAsync(_policy.Lifting(first));
        await Node.RefusesAsync(RefusalCode.KeyFrozen, Signature());
        Assert.Equal([second.Mark], await ReceiptAsync());

        await EnactAsync(_policy.Lifting(second));
        Assert.IsType<Performed.Signed>(await Node.AskAsync(Signature()));
    }

    [Fact]
    public void Draft_comes_after_every_true_freeze_whatever_the_clock_says()
    {
        var (draft, ahead) = (KeyFreeze.Draft(_key, _policy, "why").Value, (ulong)Grid.Now.AddHours(1).ToUnixTimeSeconds());
        var standing = Grid.Admins[0].Freeze(_key, round: ahead);

        Assert.Equal(ahead + 1, draft.Dated(_policy, Grid.Now, [standing, standing with { Mark = new(null, ahead + 9) }]).Mark.Round);
    }

    [Fact]
    public async Task Freeze_outlasts_the_removal_of_its_signer_who_cannot_freeze_after_the_lift()
    {
        var abuser = Grid.Admins[2];
        await Node.AskAsync(new FreezeCall(abuser.Freeze(_key)));
        await EnactAsync(Next() with { Admins = _policy.Admins.Remove(PolicyAdmin.Of(abuser.Parsed)) });
        await Node.RefusesAsync(RefusalCode.KeyFrozen, Signature());
        await Node.RefusesAsync(RefusalCode.ApprovalStranger, new FreezeCall(abuser.Freeze(_key, round: 1)));

        await EnactAsync(_policy.Lifting(abuser.Freeze(_key)));
        await Node.RefusesAsync(RefusalCode.ApprovalStranger, new FreezeCall(abuser.Freeze(_key, round: 1)));
        Assert.IsType<Performed.Signed>(await Node.AskAsync(Signature()));
    }

    [Fact]
    public async Task Holder_that_was_away_takes_the_freeze_of_somebody_who_was_removed_since()
    {
        var freeze = Grid.Admins[2].Freeze(_key);
        await EnactAsync(Next() with { Admins = _policy.Admins.Remove(PolicyAdmin.Of(Grid.Admins[2].Parsed)) });

        await Node.AskAsync(new FreezeCall(freeze));
        await Node.RefusesAsync(RefusalCode.KeyFrozen, Signature());
    }

    [Fact]
    public async Task False_freeze_stops_nothing()
    {
        var admin = Grid.Admins[0];
        (RefusalCode, KeyFreeze)[] wrong =
        [
            (RefusalCode.ApprovalStranger, Grid.Leaf(Grid.AdminCa, admin.Identity).Freeze(_key)),
            (RefusalCode.ApprovalInvalid, admin.Freeze(_key) with { Reason = "other words" }),
            (RefusalCode.ApprovalInvalid, admin.Freeze(default) with { Key = _key }),
            (RefusalCode.ApprovalInvalid, admin.Freeze(_key, "payouts") with { Mark = default }),
            (RefusalCode.InputMalformed, admin.Freeze(_key) with { Reason = "" }),
            (RefusalCode.ResourceUnknown, admin.Freeze(_key, "nobody")),
            (RefusalCode.StateStale, admin.Freeze(_key, round: ulong.MaxValue)),
            (RefusalCode.KeyUnknown, admin.Freeze(default)),
        ];
        foreach (var (code, freeze) in wrong)
            await Node.RefusesAsync(code, new FreezeCall(freeze));

        Assert.IsType<Performed.Signed>(await Node.AskAsync(Signature()));
    }

    [Fact]
    public async Task Without_witnesses_a_freeze_holds_but_has_no_receipt()
    {
        _site.CarryWords(false);
        await Node.RefusesAsync(RefusalCode.WitnessPending, new FreezeCall(Grid.Admins[0].Freeze(_key)));

        await Node.RefusesAsync(RefusalCode.KeyFrozen, Signature());
        Assert.Empty(await ReceiptAsync());
    }

    [Fact]
    public async Task Copy_of_a_frozen_key_is_frozen()
    {
        await Node.AskAsync(new FreezeCall(Grid.Admins[0].Freeze(_key)));
        await _site["1/2"].CopyKeyAsync(Node);

        await _site["1/2"].RefusesAsync(RefusalCode.KeyFrozen, Signature());
    }

    [Fact]
    public void Bytes_are_those_of_the_manual()
    {
        var freeze = new KeyFreeze(_key, new("ops", 2), "why") { Certificate = new byte[] { 7 }, Signature = new byte[] { 8 } };
        byte[] section =
        [
            0,
            0,
            0,
            1,
            .. _key.ToArray(),
            .. Convert.FromHexString("000000036f707300000000000000020000000377687900000001070000000108"),
        ];
        byte[] statement =
        [
            .. "VaultGrid/v1/freeze\0"u8,
            .. _key.ToArray(),
            .. Hash256.Sha256("2 ops"u8).ToArray(),
            .. Hash256.Sha256("why"u8).ToArray(),
        ];
        IVersionedSection book = FreezeBook.None;

        Assert.Equal(statement, freeze.Statement());
        Assert.Equal(freeze, Assert.Single(book.Load(StoreLayout.Fresh, section, null!).Value.Freezes.All));
        Assert.Equal(RefusalCode.StoreTampered, book.Load(StoreLayout.Fresh, section.AsSpan(..^1), null!).Refusal?.Code);
        var lifted = _policy.Lifting(freeze).Lifting(freeze with { Mark = default });
        Assert.Contains("\"lifts\":[\"0\",\"2 ops\"]", Encoding.UTF8.GetString(lifted.ToUtf8()), StringComparison.Ordinal);
    }

    private PerformCall Signature() => Grid.Approved(Grid.Sign(_key, _policy));

    private KeyPolicy Next() => _policy.Following(_policy, keepsRequests: false).Value;

    private PerformCall Change(KeyPolicy next) => Grid.Approved(Grid.ChangePolicy(_key, _policy, next), next.ToUtf8());

    private async Task<PerformCall> EnactAsync(KeyPolicy next)
    {
        var call = Change(next);
        await Node.AskAsync(call);
        _policy = next;
        return call;
    }

    private async Task<IReadOnlyList<FreezeMark>> ReceiptAsync()
    {
        var said = await Node.AskAsync(new StateCall(new StateQuery(new byte[32]) { Key = _key, Freezes = true }));
        return StateStatement.Parse(said.Statement.Span).Value.Freezes;
    }
}
