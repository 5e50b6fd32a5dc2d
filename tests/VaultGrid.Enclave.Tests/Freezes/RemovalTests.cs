using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Rules;

namespace VaultGrid.Enclave.Tests;

/// <summary>A payee's removal that another change has overtaken. Two of three administrators approve.</summary>
public sealed class RemovalTests : IAsyncLifetime
{
    private static readonly NamedAddress Kept = new("clients", Ruled.Client);
    private static readonly NamedAddress Stolen = new("clients", Ruled.Other);

    private readonly TestGrid _grid;
    private readonly TestStore _store;
    private TestNode _node = null!;
    private Hash256 _key;
    private KeyPolicy _policy = null!;

    public RemovalTests()
    {
        var time = new ManualTime();
        _grid = new TestGrid(time.GetUtcNow().AddDays(-1)) { Now = time.GetUtcNow() };
        _store = new TestStore(time);
    }

    public async ValueTask InitializeAsync()
    {
        _node = _store.Start(_grid);
        await _node.JoinClusterAsync(TestGrid.Membership([1]));
        _policy = Ruled.Policy(_grid, "permit transfer to clients");
        _policy = Listing(Kept, Stolen);
        _key = await Ruled.CreateAsync(_node, _policy);
    }

    public ValueTask DisposeAsync()
    {
        _store.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Payee_stays_removed_whichever_change_takes_effect_until_one_takes_them_out()
    {
        var first = Removing();
        await ChangeAsync(_policy);
        var removal = Removal((first, 0), (Removing() with { Removes = first.Removes }, 1));
        await _node.AskAsync(new FreezeCall(removal));
        await ChangeAsync(_policy, keepsRequests: false);

        await _node.RefusesAsync(RefusalCode.PolicySuperseded, Payment(Stolen), "removed the payee");
        Assert.IsType<Performed.Signed>(await _node.AskAsync(Payment(Kept)));
        Assert.Equal(removal, Assert.Single((await _node.AskAsync(new FreezesCall())).All));

        await ChangeAsync(Listing(Kept));
        await ChangeAsync(Listing(Kept, Stolen));
        await _node.RefusesAsync(RefusalCode.PolicySuperseded, new FreezeCall(removal));
        Assert.IsType<Performed.Signed>(await _node.AskAsync(Payment(Stolen)));
    }

    [Fact]
    public async Task Change_that_leaves_its_payee_listed_brings_the_removal_itself_or_is_refused()
    {
        await ChangeAsync(Listing(Kept));
        await ChangeAsync(Listing(Kept, Stolen));
        var next = _policy.Following(_policy, keepsRequests: true).Value;

        await _node.RefusesAsync(RefusalCode.PolicySuperseded, Change(round: 1), "ask for it again");
        await _node.RefusesAsync(RefusalCode.PolicySuperseded, Change(round: 4), "ask for it again");
        await _node.AskAsync(Change(round: 3));

        _policy = next;
        await _node.RefusesAsync(RefusalCode.PolicySuperseded, Payment(Stolen), "removed the payee");

        PerformCall Change(ulong round) =>
            _grid.Approved(
                _grid.ChangePolicy(_key, _policy, next) with
                {
                    Removes = [new FreezeMark(null, round) { Payee = Stolen.Address }],
                },
                next.ToUtf8()
            );
    }

    [Fact]
    public async Task Only_the_quorum_of_one_removal_counts()
    {
        var asked = Removing();
        KeyFreeze[] unapproved =
        [
            Removal((asked, 0)),
            Removal((asked, 0), (asked, 0)),
            Removal((asked, 0), (asked with { Removes = [asked.Removes[0] with { Round = 0 }] }, 1)),
            Removal((asked, 0), (asked with { Removes = [] }, 1)),
            Removal((asked with { Key = default }, 0), (asked with { Key = default }, 1)),
            Removal((asked, 0), (asked, 1)) with
            {
                Mark = asked.Removes[0] with { Payee = Kept.Address },
            },
        ];
        var signed = Removal((asked, 0), (asked, 1));
        var swapped = signed.Approvals[1].Approval with { Signature = signed.Approvals[0].Approval.Signature };
        var forged = signed with { Approvals = [signed.Approvals[0], signed.Approvals[1] with { Approval = swapped }] };

        foreach (var removal in unapproved.Append(forged))
            await _node.RefusesAsync(RefusalCode.ApprovalQuorum, new FreezeCall(removal));
        await _node.RefusesAsync(RefusalCode.StateStale, new FreezeCall(signed with { Mark = signed.Mark with { Round = 2 } }));
        Assert.IsType<Performed.Signed>(await _node.AskAsync(Payment(Stolen)));
    }

    [Fact]
    public void Removal_has_these_bytes()
    {
        var mark = new FreezeMark(null, 7) { Payee = Stolen.Address };
        var removal = PayeeRemoval.Of(default, mark, [new(new byte[] { 1 }, new(new byte[] { 2 }, new byte[] { 3 }))]);
        var subject = Convert.ToHexString(System.Text.Encoding.ASCII.GetBytes($"payee {Stolen.Address}"));
        var bytes = $"{new string('0', 64)}00000030{subject}0000000000000007" + "00000001" + "0000000101" + "0000000102" + "0000000103";

        Assert.Equal(bytes, Convert.ToHexString(Convert.FromBase64String(removal.ToString())));
        Assert.True(KeyFreeze.TryParse(removal.ToString(), out var read) && read.Mark == mark);
        var request = System.Text.Encoding.UTF8.GetString(RequestDocument.Of(Removing()).Utf8.Span);
        Assert.Contains($"\"removes\":[\"1 payee {Stolen.Address}\"]", request, StringComparison.Ordinal);
    }

    private KeyPolicy Listing(params NamedAddress[] payees) => _policy with { Rules = _policy.Rules!.With(payees, []).Value };

    private ChangePolicyRequest Removing()
    {
        var next = Listing(Kept).Following(_policy, keepsRequests: true).Value;
        return _grid.ChangePolicy(_key, _policy, next) with { Removes = PayeeRemoval.MarksOf(_policy, next) };
    }

    private KeyFreeze Removal(params (ChangePolicyRequest Request, int Admin)[] approved) =>
        PayeeRemoval.Of(
            _key,
            approved[0].Request.Removes[0],
            [
                .. from one in approved
                let document = RequestDocument.Of(one.Request)
                select new RemovalApproval(document.Utf8, _grid.Approve(document, _grid.Admins[one.Admin])),
            ]
        );

    private async Task ChangeAsync(KeyPolicy changed, bool keepsRequests = true)
    {
        var next = changed.Following(_policy, keepsRequests).Value;
        await _node.AskAsync(_grid.Approved(_grid.ChangePolicy(_key, _policy, next), next.ToUtf8()));
        _policy = next;
    }

    private PerformCall Payment(NamedAddress payee)
    {
        var transaction = new Eip1559Transaction
        {
            ChainId = 1,
            Nonce = 0,
            GasLimit = 21000,
            To = EthereumAddress.Parse(payee.Address).Value,
            Value = 1,
            MaxFeePerGas = 100,
            MaxPriorityFeePerGas = 1,
        };
        return _grid.Approved(_grid.Sign(_key, _policy, new SigningSubject.EthereumTransaction(transaction.EncodeUnsigned())));
    }
}
