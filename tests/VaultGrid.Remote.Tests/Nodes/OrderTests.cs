using VaultGrid.Client.Device;
using VaultGrid.Node;
using VaultGrid.Tunnels;

namespace VaultGrid.Remote.Tests;

/// <summary>What the inner part does and refuses, whatever devices and platforms bring it.</summary>
[Long]
public sealed class OrderTests : IDisposable
{
    private static readonly SecretIdentity Phone = Party(2),
        Spare = Party(3);
    private static readonly UserCommand Pay = new UserCommand.Sign("k", Payment(0));

    private readonly Workbench _node = new();

    public OrderTests() => _node.Change(new UserCommand.CreateKey("k"));

    private SecretIdentity Owner => _node.Owner;

    private DeviceSet TwoOfThree =>
        new DeviceSet(2, []).With(new("laptop", Owner.Public)).With(new("phone", Phone.Public)).With(new("spare", Spare.Public));

    public void Dispose() => _node.Dispose();

    [Fact]
    public void A_nonce_opens_one_envelope_for_its_platform_before_it_expires()
    {
        var proposal = _node.Propose(Pay, Owner);
        var (used, spoilt, late) = (_node.Seal(proposal).Envelope, _node.Seal(proposal).Envelope, _node.Seal(proposal).Envelope);
        _node.Post([used], platform: Phone.Public.Id);
        _node.RunInner();
        Assert.Empty(_node.Collect()!.Answers[0].Packet);

        Assert.Equal([true, false, false], Opened(used, used, spoilt with { Packet = Flipped(spoilt.Packet, ^1) }));
        Assert.Equal([false, false, false], Opened(used, _node.Seal(proposal, again: used.Nonce).Envelope, spoilt));
        _node.Time.Advance(TimeSpan.FromHours(24));
        Assert.Equal([false], Opened(late));

        IEnumerable<bool> Opened(params Envelope[] envelopes) =>
            _node.Cycle(envelopes).Value.Answers.Select(answer => answer.Packet.Length > 0);
    }

    [Fact]
    public void Asking_for_nonces_without_using_them_burns_no_Lamport_keys()
    {
        Assert.Equal([1u, 2u, 3u, null, null], Enumerable.Range(0, 5).Select(_ => Asked()).ToList());
        _node.Time.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal(4u, Asked());

        uint? Asked()
        {
            _node.Post([], wantsNonces: true);
            _node.RunInner();
            return _node.Collect()!.Batch?.Number;
        }
    }

    [Fact]
    public void Two_of_three_devices_approve_and_replace_a_lost_one()
    {
        Refused(RefusalCode.ApprovalStranger, _node.Ask(_node.Propose(Pay, Owner), sender: Phone));
        _node.Change(new UserCommand.ChangeDevices(TwoOfThree), Owner, Phone);

        foreach (
            var command in (UserCommand[])
                [
                    Pay,
                    new UserCommand.DestroyKey("k"),
                    new UserCommand.ChangeRules("k", null),
                    new UserCommand.ChangeDevices(TwoOfThree with { Quorum = 1 }),
                ]
        )
        {
            Refused(RefusalCode.ApprovalQuorum, _node.Ask(_node.Propose(command, Owner, Owner, Party(9))));
            Refused(
                RefusalCode.ApprovalQuorum,
                _node.Ask(
                    _node.Propose(command) with
                    {
                        Approvals = _node.Propose(new UserCommand.Sign("k", Payment(1)), Owner, Phone).Approvals,
                    }
                )
            );
        }

        var approvedBefore = _node.Propose(Pay, Owner, Phone);
        _node.Change(new UserCommand.ChangeDevices(TwoOfThree with { Members = [.. TwoOfThree.Members.Skip(1)] }), Phone, Spare);
        Refused(RefusalCode.ApprovalStranger, _node.Ask(_node.Propose(new UserCommand.ListKeys())));
        Refused(RefusalCode.ApprovalQuorum, _node.Ask(approvedBefore, Phone));
        Assert.Null(_node.Ask(_node.Propose(Pay, Phone, Spare), Spare).Refusal);
        Assert.Equal([Phone.Public.Id, Spare.Public.Id], _node.Log()[^1].Approvals);
    }

    [Fact]
    public void What_was_held_back_counts_for_nothing_that_came_later()
    {
        var (pay, destroy) = (_node.Propose(Pay, Owner), _node.Propose(new UserCommand.DestroyKey("k"), Owner));
        Refused(RefusalCode.KeyExists, _node.Ask(_node.Propose(new UserCommand.CreateKey("k"), Owner)));
        Assert.Empty(_node.Change(destroy.Instruction.Command).Keys);
        Assert.Null(_node.Ask(destroy).Refusal);
        Refused(RefusalCode.KeyUnknown, _node.Ask(pay));
        _node.Change(new UserCommand.CreateKey("k"));

        Refused(RefusalCode.StateConflict, _node.Ask(destroy));
        Refused(RefusalCode.StateStale, _node.Ask(pay));
        var fresh = _node.Propose(Pay).Instruction;
        Refused(RefusalCode.RequestExpired, _node.Ask(Workbench.Approved(fresh with { Expires = _node.Time.GetUtcNow() }, Owner)));
        Refused(RefusalCode.RequestExpiryTooFar, _node.Ask(Workbench.Approved(fresh with { Expires = fresh.Expires.AddDays(6) }, Owner)));
        Refused(
            RefusalCode.NodeForeign,
            _node.Ask(Workbench.Approved(fresh with { Targets = [fresh.Targets[0] with { Node = default }] }, Owner))
        );
    }

    [Fact]
    public void Rules_limit_one_device_and_delay_two()
    {
        _node.Change(new UserCommand.ChangeDevices(TwoOfThree), Owner, Phone);
        var rules = RulesOf(
            "mine 1 2",
            "permit transfer of ETH total 5 ETH in 1d with 1 of mine",
            "permit transfer with 2 of mine after 1h"
        );
        Refused(
            RefusalCode.PolicyMalformed,
            _node.Ask(_node.Propose(new UserCommand.ChangeRules("k", RulesOf("mine 4", "permit transfer with 1 of mine")), Owner, Phone))
        );
        _node.Change(new UserCommand.ChangeRules("k", rules), Owner, Phone);

        Assert.Equal(_node.Ask(Paying(0, 2, Owner)).Value, _node.Ask(Paying(0, 2, Owner)).Value);
        Refused(RefusalCode.PolicyRules, _node.Ask(Paying(1, 2, Spare)));
        Assert.Null(_node.Ask(Paying(1, 2, Phone)).Refusal);
        Refused(RefusalCode.PolicyRules, _node.Ask(Paying(2, 2, Owner)));
        Refused(RefusalCode.PolicyAlgorithm, _node.Ask(_node.Propose(new UserCommand.Sign("k", Sighash(1)), Owner, Phone)));

        var large = Paying(2, 100, Owner, Phone);
        Refused(RefusalCode.PolicyWaiting, _node.Ask(large));
        _node.Time.Advance(TimeSpan.FromHours(1));
        Assert.Null(_node.Ask(large).Refusal);
        _node.Time.Advance(TimeSpan.FromHours(27));
        Assert.Null(_node.Ask(Paying(3, 4, Owner)).Refusal);

        Proposal Paying(int nonce, int ether, params SecretIdentity[] devices) =>
            _node.Propose(new UserCommand.Sign("k", Payment(nonce, ether)), devices);
    }

    [Fact]
    public void No_family_without_a_wallet_is_signed_for()
    {
        var transfer = File.ReadAllBytes(Directory.GetFiles(Repository.PathOf("tests", "fuzz", "corpus", "TronTransaction.Parse"))[0]);
        var asked = new UserCommand.Sign("k", new Signable(SigningAlgorithm.TronTransaction, DerivationPath.Master, transfer));

        Refused(RefusalCode.PolicyAlgorithm, _node.Ask(_node.Propose(asked, Owner)));
    }

    [Fact]
    public void Bitcoin_is_signed_for_the_keys_own_account_alone()
    {
        var path = DerivationPath.Parse("m/84'/0'/0'").Value;
        var own = ExtendedPublicKey.FromBytes(_node.Ask(_node.Propose(new UserCommand.Derive("k", path))).Value).Value;
        var message = new Signable(SigningAlgorithm.BitcoinMessage, path.Child(0).Child(0), "mine"u8.ToArray(), own);
        var foreign = message with { Account = ExtendedPrivateKey.FromSeed(Filled(7)).Value.Derive(path).Value.ToPublic() };

        Assert.Null(_node.Ask(_node.Propose(new UserCommand.Sign("k", message), Owner)).Refusal);
        Refused(RefusalCode.RequestMalformed, _node.Ask(_node.Propose(new UserCommand.Sign("k", foreign), Owner)));
    }

    [Fact]
    public void No_approved_nonsense_is_a_fault_and_answers_that_do_not_fit_wait()
    {
        var random = Seeded.New(out var seed);
        var commands = FormatTests
            .Commands.SkipLast(1)
            .Select(command => command.ToBytes())
            .SelectMany(bytes => Enumerable.Range(0, 80).Select(_ => Flipped(bytes, random.Next(bytes.Length))))
            .Select(bytes => Wired.Parse<UserCommand>(bytes))
            .Where(parsed => parsed.Refusal is null)
            .Select(parsed => parsed.Value);
        var sent = commands
            .Concat(Enumerable.Repeat(new UserCommand.ListKeys(), 700))
            .Select(command => _node.Seal(_node.Propose(command, Owner)))
            .ToList();

        var wasShort = false;
        while (sent.Count > 0)
        {
            var room = Parcel.Room;
            Envelope[] posted = [.. sent.Select(one => one.Envelope).TakeWhile(envelope => (room -= envelope.Size) >= 0)];
            _node.Post(posted, wantsNonces: !wasShort);
            _node.RunInner();
            var answers = _node.Collect()!.Answers;
            Assert.NotEmpty(answers);
            Assert.All(sent.Zip(answers), pair =>
                Assert.True(Workbench.Open(pair.First.Tunnel, pair.Second).Refusal?.Code != RefusalCode.EnclaveFault, seed)
            );
            sent.RemoveRange(0, answers.Count);
            wasShort |= answers.Count < posted.Length;
        }

        Assert.True(wasShort, seed);
    }

    [Fact]
    public void Files_that_are_put_back_bring_no_key_and_no_nonce_back()
    {
        var (store, accounts) = (
            Path.Combine(_node.Settings.Directory.Inner, "store.sealed"),
            Path.Combine(_node.Settings.Directory.Inner, "accounts")
        );
        var (oldStore, oldAccount) = (File.ReadAllBytes(store), File.ReadAllBytes(Directory.GetFiles(accounts).Single()));
        _node.Change(new UserCommand.DestroyKey("k"));

        File.WriteAllBytes(Directory.GetFiles(accounts).Single(), oldAccount);
        Refused(RefusalCode.StoreTampered, _node.Ask(_node.Propose(Pay, Owner)));
        File.WriteAllBytes(store, Flipped(File.ReadAllBytes(store), ^40));
        Refused(RefusalCode.StoreSealed, _node.Cycle());
        File.WriteAllBytes(store, oldStore);
        Refused(RefusalCode.StoreVersion, _node.Cycle());
        File.WriteAllText(_node.Settings.Directory.InnerOptions, "");
        Refused(RefusalCode.StoreVersion, _node.Cycle());
    }

    [Fact]
    public void A_platform_that_wastes_nonces_leaves_a_reserve_of_Lamport_keys_and_a_warning()
    {
        using var node = new Workbench(lamportHeight: 1);
        var batch = node.Cycle().Value.Batch;
        for (var cycle = 0; cycle < 12 && batch is { Number: var number }; cycle++)
        {
            node.Post(
                Enumerable
                    .Range(0, (batch.Count + 1) / 2)
                    .Select(index => new Envelope(new(number, (uint)index), Owner.Public, new byte[32], [])),
                wantsNonces: true
            );
            node.RunInner();
            batch = node.Collect()!.Batch;
        }

        using var mailbox = new Mailbox(node.Settings.Mailbox);
        Assert.Equal(3u, mailbox.LastResult()!.Value.Result.LamportKeys);
        Assert.Contains("running out", mailbox.LastResult()!.Value.Result.Fault, StringComparison.Ordinal);
    }

    [Fact]
    public void A_new_device_does_not_inherit_what_rules_permit_a_removed_one()
    {
        _node.Change(new UserCommand.ChangeDevices(TwoOfThree), Owner, Phone);
        _node.Change(new UserCommand.ChangeRules("k", RulesOf("mine 3", "permit transfer with 1 of mine")), Owner, Phone);
        var two = _node
            .Change(new UserCommand.ChangeDevices(TwoOfThree with { Members = [.. TwoOfThree.Members.Take(2)] }), Owner, Phone)
            .Devices;

        Refused(
            RefusalCode.PolicyMalformed,
            _node.Ask(_node.Propose(new UserCommand.ChangeDevices(two.With(new("notary", Party(4).Public))), Owner, Phone))
        );
    }

    [Fact]
    public void A_transaction_that_is_signed_again_under_a_new_instruction_counts_once()
    {
        _node.Change(new UserCommand.ChangeRules("k", RulesOf("mine 1", "permit transfer of ETH total 5 ETH in 1d")));
        Assert.Null(Sign(nonce: 0, ether: 3));

        // The same command a minute later: its instruction has another expiry.
        _node.Time.Advance(TimeSpan.FromMinutes(1));
        Assert.Null(Sign(nonce: 0, ether: 3));

        Assert.Equal(RefusalCode.PolicyRules, Sign(nonce: 1, ether: 3));
        Assert.Null(Sign(nonce: 1, ether: 1));

        RefusalCode? Sign(int nonce, int ether) =>
            _node.Ask(_node.Propose(new UserCommand.Sign("k", Payment(nonce, ether)), Owner)).Refusal?.Code;
    }

    [Fact]
    public void A_transaction_that_counted_under_one_limit_is_not_free_under_another()
    {
        _node.Change(new UserCommand.ChangeDevices(TwoOfThree), Owner, Phone);
        var rules = RulesOf(
            "mine 1 2 3",
            "permit transfer of ETH total 5 ETH in 1d with 1 of mine",
            "permit transfer of ETH total 500 ETH in 1d with 2 of mine"
        );
        _node.Change(new UserCommand.ChangeRules("k", rules), Owner, Phone);
        var large = new UserCommand.Sign("k", Payment(0, 100));
        Assert.Null(_node.Ask(_node.Propose(large, Owner, Phone)).Refusal);

        _node.Time.Advance(TimeSpan.FromMinutes(1));

        Refused(RefusalCode.PolicyRules, _node.Ask(_node.Propose(large, Spare), Spare));
    }

    [Fact]
    public void A_transaction_above_a_lowered_limit_is_not_signed_again()
    {
        var large = new UserCommand.Sign("k", Payment(0, 100));
        _node.Change(new UserCommand.ChangeRules("k", RulesOf("mine 1", "permit transfer of ETH total 500 ETH in 1d")));
        Assert.Null(_node.Ask(_node.Propose(large, Owner)).Refusal);

        _node.Change(new UserCommand.ChangeRules("k", RulesOf("mine 1", "permit transfer of ETH total 5 ETH in 1d")));
        _node.Time.Advance(TimeSpan.FromDays(2));

        Refused(RefusalCode.PolicyRules, _node.Ask(_node.Propose(large, Owner)));
    }

    [Fact]
    public void Steady_payments_below_a_limit_never_reach_it()
    {
        _node.Change(new UserCommand.ChangeRules("k", RulesOf("mine 1", "permit transfer of ETH total 62 ETH in 1h")));
        for (var quarter = 0; quarter < 8; quarter++, _node.Time.Advance(TimeSpan.FromMinutes(15)))
            Assert.Equal(12, Signed(12 * quarter, 12));

        Assert.Equal(13, Signed(100, 20));

        int Signed(int first, int count)
        {
            var sent = Enumerable
                .Range(first, count)
                .Select(nonce => _node.Seal(_node.Propose(new UserCommand.Sign("k", Payment(nonce)), Owner)))
                .ToList();
            return sent.Zip(_node.Cycle([.. sent.Select(one => one.Envelope)]).Value.Answers)
                .Count(pair => Workbench.Open(pair.First.Tunnel, pair.Second).Refusal is null);
        }
    }

    [Fact]
    public void A_cycle_opens_only_so_many_bytes_of_accounts_and_the_rest_waits()
    {
        var list = _node.Propose(new UserCommand.ListKeys());
        using (var vault = NodeVault.Open(_node.Settings).Value)
        {
            var account = vault.Accounts.Open(Owner.Public.Id, new DeviceCard("laptop", Owner.Public)).Value;
            account.Keys[0].Replace(Filled(1), new byte[1 << 20]);
            account.IsChanged = true;
            vault.Commit();
        }

        Envelope[] sent = [_node.Seal(list).Envelope, _node.Seal(list, Phone).Envelope];

        Assert.Single(_node.Cycle(sent).Value.Answers);
        Assert.NotEmpty(_node.Cycle(sent[1]).Value.Answers[0].Packet);
    }

    [Fact]
    public void Work_that_ended_in_a_fault_is_left_out_of_the_next_start()
    {
        var envelope = _node.Seal(_node.Propose(Pay, Owner)).Envelope;
        _node.Post([envelope]);
        Refused(RefusalCode.EnclaveFault, _node.RunInner(_ => throw new IOException("too much")));

        Assert.Null(_node.RunInner().Refusal);
        Assert.NotEmpty(_node.Cycle(envelope).Value.Answers[0].Packet);
    }

    [Fact]
    public void A_node_that_missed_a_change_brings_no_device_and_no_quorum_back()
    {
        var two = TwoOfThree with { Members = [.. TwoOfThree.Members.Take(2)] };

        Refused(RefusalCode.StateConflict, new DeviceChange([], [], 2).ApplyTo([At(2, two), At(1, TwoOfThree)]));
        Refused(RefusalCode.StateConflict, new DeviceChange([], ["spare"]).ApplyTo([At(2, two), At(1, TwoOfThree with { Quorum = 1 })]));
        Assert.Equal(
            two.ToBytes(),
            new DeviceChange([], ["spare"]).ApplyTo([At(2, two), At(1, TwoOfThree), At(0, new(1, [two.Members[0]]))]).Value.ToBytes()
        );

        static AccountView At(uint revision, DeviceSet devices) => new(new Target(default, default, revision), devices, []);
    }
}
