using System.Security.Cryptography;
using VaultGrid.Tunnels;
using static VaultGrid.Remote.Tests.KeyOwner;

namespace VaultGrid.Remote.Tests;

/// <summary>Copies, exports and returns of a key with which one device may pay 41 ETH a day: with the fees, 40 whole ones.</summary>
[Long]
public sealed class CopyTests : IDisposable
{
    private static readonly SecretIdentity Recovery = Party(7);
    private static readonly RecoveryCard RecoveryCard = new("safe", Recovery.Public);
    private static readonly KeyRules Rules = RulesOf("mine 1 2", "permit transfer of ETH total 41 ETH in 1d with 1 of mine");

    private readonly Workbench _alps = new([], lamportHeight: 2),
        _andes = new([], lamportHeight: 2),
        _atlas = new([], lamportHeight: 1);
    private readonly KeyView _key;
    private int _nonce;

    public CopyTests()
    {
        _alps.Change(new UserCommand.CreateKey("k"));
        _alps.Change(new UserCommand.ChangeRules("k", RulesOf("mine 1", "permit transfer")));
        _alps.Change(new UserCommand.ChangeDevices(Devices), Laptop, Phone);
        _key = _alps.Change(new UserCommand.ChangeRules("k", Rules), Laptop, Phone).Keys[0];
    }

    public void Dispose()
    {
        _alps.Dispose();
        _andes.Dispose();
        _atlas.Dispose();
    }

    [Fact]
    public void Copies_share_what_is_left_of_a_total()
    {
        Assert.True(Pays(_alps, 8));
        Copy(_alps, _andes);
        Copy(_andes, _atlas);

        Assert.Equal(_key.ToBytes(), View(_atlas).Keys[0].ToBytes());
        Assert.True(View(_atlas).Devices.IsSameAs(Devices));
        HasLeft(16, _alps);
        HasLeft(8, _andes);
        HasLeft(8, _atlas);
    }

    [Fact]
    public void A_copy_that_is_lost_or_repeated_halves_the_totals_once()
    {
        var lost = CopyOrder(_alps, _andes);
        _ = _alps.Ask(lost).Value;
        var withheld = _alps.Ask(lost).Value;
        HasLeft(20, _alps);
        Refused(RefusalCode.StateConflict, _alps.Ask(Approve(new UserCommand.DivideTotals("k"), _alps)));

        var again = CopyOrder(_alps, _andes);
        var copy = _alps.Ask(again).Value;
        _ = _andes.Ask(again, round: copy).Value;
        HasLeft(20, _andes);
        Assert.Null(_andes.Ask(again, round: copy).Refusal);
        Assert.Equal(2u, Storage(_alps).Allowance.Divisor);

        Change(new UserCommand.DestroyKey("k"), _andes);
        Refused(RefusalCode.StateConflict, _andes.Ask(lost, round: withheld));
        Copy(_alps, _andes);
        Assert.False(Pays(_andes, 1));
        Assert.Equal(Allowance.None, Storage(_andes).Allowance);
    }

    [Fact]
    public void A_restored_recipient_does_not_spend_its_part_twice()
    {
        var backup = new NodeCopy(_andes.Settings);
        Copy(_alps, _andes);
        HasLeft(20, _andes);

        Restore(_andes, backup);
        Copy(_alps, _andes);

        Assert.False(Pays(_andes, 1));
        _andes.Time.Advance(TimeSpan.FromHours(25));
        HasLeft(20, _andes);
    }

    [Fact]
    public void A_restored_node_hands_on_no_part_that_it_may_have_spent()
    {
        var backup = new NodeCopy(_alps.Settings);
        HasLeft(40, _alps);

        Restore(_alps, backup);
        Copy(_alps, _andes);

        Assert.False(Pays(_andes, 1));
    }

    [Fact]
    public void A_change_from_after_one_restore_does_not_fit_after_the_next()
    {
        var backup = new NodeCopy(_alps.Settings);

        // A change holds for one revision. They are drawn, so two of three may be the same by chance.
        uint[] revisions = [RevisionAfterRestore(), RevisionAfterRestore(), RevisionAfterRestore()];
        Assert.Contains(revisions, revision => revision != revisions[0]);

        uint RevisionAfterRestore()
        {
            // Without guard and marks, a later restore may draw lower batch numbers than the platform has seen.
            _alps.ForgetNonces();
            _alps.Time.Advance(TimeSpan.FromDays(2));
            Restore(_alps, backup);
            return View(_alps).Target.Revision;
        }
    }

    [Fact]
    public void A_key_leaves_with_the_full_quorum_for_the_approved_recipient_alone()
    {
        var (order, export) = (CopyOrder(_alps, _andes), Approve(new UserCommand.ExportKey("k", RecoveryCard), _alps));
        var copy = (UserCommand.CopyKey)order.Instruction.Command;
        Refused(RefusalCode.ApprovalQuorum, _alps.Ask(order.ByOne()));
        Refused(RefusalCode.ApprovalQuorum, _andes.Ask(order.ByOne()));
        Refused(RefusalCode.ApprovalQuorum, _alps.Ask(export.ByOne()));
        Refused(RefusalCode.RequestMalformed, _alps.Ask(Approve(copy with { To = Recovery.Public }, _alps, _andes)));
        Refused(RefusalCode.StateConflict, _alps.Ask(Approve(copy with { Devices = Devices with { Quorum = 1 } }, _alps, _andes)));

        var sealedCopy = _alps.Ask(order).Value;
        var greedy = Wired.Parse<Node.Consignment>(sealedCopy).Value with { Rules = null };
        Refused(RefusalCode.CallInvalid, _andes.Ask(order, round: greedy.ToBytes()));
        Refused(RefusalCode.CallInvalid, _atlas.Ask(CopyOrder(_alps, _atlas), round: sealedCopy));
        Refused(RefusalCode.StateConflict, _alps.Ask(export));

        // The spare has not shown its key, so two still approve; but three are wanted.
        Change(new UserCommand.ChangeDevices(Devices with { Quorum = 3 }), _alps);
        Refused(RefusalCode.ApprovalQuorum, _alps.Ask(Approve(export.Instruction.Command, _alps)));
    }

    [Fact]
    public void A_copy_changes_no_approvers_of_an_account_in_use()
    {
        Change(new UserCommand.ChangeDevices(Devices with { Members = [.. Devices.Members.Take(2)] }), _andes);

        Refused(RefusalCode.PolicyMalformed, _andes.Ask(CopyOrder(_alps, _andes)));
    }

    [Fact]
    public void An_export_comes_back_without_its_approvers_and_without_a_part_of_the_totals()
    {
        var export = Wired.Parse<KeyExport>(_alps.Ask(Approve(new UserCommand.ExportKey("k", RecoveryCard), _alps)).Value).Value;
        Refused(RefusalCode.CallInvalid, export.Open(Laptop));
        Refused(RefusalCode.CallInvalid, (export with { Rules = null }).Open(Recovery));
        using var seed = KeyExport.FromText(export.ToText()).Value.Open(Recovery).Value;
        var fewer = Devices with { Members = [.. Devices.Members.Take(2)] };
        Change(new UserCommand.ChangeDevices(fewer), _andes);

        Refused(RefusalCode.PolicyMalformed, _andes.Ask(Approve(Import(Devices, seed), _andes)));
        Refused(RefusalCode.KeyBroken, _andes.Ask(Approve(Import(fewer, Filled(1)), _andes)));
        Refused(RefusalCode.CallInvalid, _andes.Ask(Approve(Import(fewer, seed) with { Rules = null }, _andes)));
        Refused(RefusalCode.CallInvalid, _atlas.Ask(Approve(Import(fewer, seed), _atlas)));
        Refused(RefusalCode.ApprovalQuorum, _andes.Ask(Approve(Import(fewer, seed), _andes).ByOne()));
        Change(Import(fewer, seed), _andes);
        Refused(RefusalCode.KeyExists, _andes.Ask(Approve(Import(fewer, seed, "twin"), _andes)));
        Assert.False(Pays(_andes, 1));
        HasLeft(40, _alps);

        Change(new UserCommand.DivideTotals("k"), _alps, _andes);
        Assert.False(Pays(_andes, 1));
        _andes.Time.Advance(TimeSpan.FromHours(25));
        HasLeft(20, _andes);

        UserCommand.ImportKey Import(DeviceSet devices, SecretBytes secret, string name = "k")
        {
            using var random = RandomNumberGenerator.Create();
            var command = new UserCommand.ImportKey(name, _key.Id, _key.Public, devices, Rules, RecoveryCard, []);
            return command with
            {
                Box = KeyBox.Seal(Recovery, _andes.Card.Identity, command.ContextOf(View(_andes).Target), secret, random).Value,
            };
        }
    }

    private static void Restore(Workbench node, NodeCopy backup)
    {
        backup.PutInPlace();
        _ = node.Cycle().Value;
    }

    private Proposal CopyOrder(Workbench from, Workbench to) =>
        Approve(new UserCommand.CopyKey("k", _key.Id, from.Card.Identity, to.Card.Identity, Devices), from, to);

    private void Copy(Workbench from, Workbench to)
    {
        var order = CopyOrder(from, to);
        _ = to.Ask(order, round: from.Ask(order).Value).Value;
    }

    private bool Pays(Workbench node, int ether)
    {
        var refusal = node.Ask(Approve(new UserCommand.Sign("k", Payment(_nonce++, ether)), node).ByOne()).Refusal;
        Assert.True(refusal is null or { Code: RefusalCode.PolicyRules }, $"{refusal}");
        return refusal is null;
    }

    private void HasLeft(int ether, Workbench node)
    {
        Assert.False(Pays(node, ether + 1));
        Assert.True(Pays(node, ether));
    }
}
