using VaultGrid.Node;
using VaultGrid.Tunnels;
using static VaultGrid.Remote.Tests.EcdsaHolders;
using static VaultGrid.Remote.Tests.KeyOwner;

namespace VaultGrid.Remote.Tests;

/// <summary>A holder of an ECDSA share, against a device and another holder that work together and can cut its power.</summary>
[Long]
public sealed class EcdsaSessionTests : IDisposable
{
    // Each commit writes log, accounts, the store twice, and the guard.
    private const int WritesOfCommit = 5;

    private readonly EcdsaHolders _holders = new();

    private Workbench Watched => _holders[0];

    [Fact]
    public void Once_a_letter_has_had_any_effect_no_other_is_taken_for_its_round_wherever_the_power_goes()
    {
        var proposal = _holders.Signing(Transfer(0));
        var session = new CarriedSession(proposal, Watched, _holders[1]);
        for (var letters = 1; letters <= EcdsaExchange.Pieces.Count; letters++)
        {
            var forged = session.Until(letters).Resealed(letter => Flipped(letter, ^1));
            var before = Snapshot();
            for (var cut = 0; cut < 2 * WritesOfCommit; cut++)
            {
                // The log is written first, so it tells what the node has made of a letter even where the answer is lost.
                var (entries, writes) = (Verdicts(), 0);
                Watched.Post([Watched.Seal(proposal, round: session.Round(forged)).Envelope]);
                _ = Record.Exception(() =>
                    Watched.RunInner(_ => writes = writes == cut ? throw new OperationCanceledException() : writes + 1)
                );
                var wasComputed = Verdicts() > entries;

                var isAnswered = session.Bring(session.Letters).Refusal is null;

                Assert.False(wasComputed && isAnswered, $"letter {letters} was taken twice, with a cut at write {cut}");
                Assert.Equal((cut >= WritesOfCommit, cut < 2), (wasComputed, isAnswered));
                RollBack(before);
            }
        }

        int Verdicts() => Watched.Log().Count(entry => entry.Action == "sign");
    }

    [Fact]
    public void Letter_that_is_stored_already_is_committed_again_before_it_is_used()
    {
        var proposal = _holders.Signing(Transfer(0));
        var session = new CarriedSession(proposal, Watched, _holders[1]).Until(1);
        Assert.Null(session.Bring(session.Resealed(letter => letter)).Refusal);
        var commits = 0;

        Watched.Post(
            [.. Enumerable.Range(0, 2).Select(_ => Watched.Seal(proposal, round: session.Round(session.Letters)).Envelope)],
            wantsNonces: false
        );
        _ = Watched.RunInner(step => commits += step == CommitStep.Guarded ? 1 : 0).Value;

        Assert.Equal((2, 2), (commits, Watched.Collect()!.Answers.Count));
    }

    [Fact]
    public void Restore_between_any_two_cycles_ends_the_session()
    {
        var session = new CarriedSession(_holders.Signing(Transfer(0)), Watched, _holders[1]);
        for (var letters = 0; letters <= EcdsaExchange.Pieces.Count; letters++)
        {
            session.Until(letters);
            var backup = Snapshot();
            Assert.Null(session.Bring(session.Letters).Refusal);

            backup.PutInPlace();
            _ = NodeVault.Restore(Watched.Settings).Value;
            ForgetNonces();

            Refused(RefusalCode.SessionUnknown, session.Bring(session.Letters));
            RollBack(backup);
        }
    }

    [Fact]
    public void What_the_device_alone_makes_up_changes_nothing_and_a_part_comes_once()
    {
        var proposal = _holders.Signing(Transfer(0));
        var other = new CarriedSession(proposal, Watched, _holders[1]).Until(3);
        var session = new CarriedSession(proposal, Watched, _holders[1]).Until(3);
        var (letters, signers) = (session.Letters, session.Signers);
        EcdsaOpening stranger = new(Party(9).Public, signers[1].Value);

        Assert.All(
            [other.Letters, session.OwnLetters, letters[..^1], [.. letters[..2], letters[3], letters[2], letters[4]], letters[..1]],
            (IReadOnlyList<RoundPart> wrong) => Refused(RefusalCode.SessionMismatch, session.Bring(wrong))
        );
        Assert.All(
            [
                [signers[0]],
                [signers[0], signers[0]],
                [signers[1], signers[0]],
                [signers[0], stranger],
            ],
            (EcdsaOpening[] wrong) =>
                Refused(RefusalCode.SessionMismatch, Watched.Ask(proposal, round: new EcdsaExchange(wrong, [], 0).ToBytes()))
        );
        Refused(RefusalCode.ApprovalQuorum, Watched.Ask(proposal.ByOne(), round: session.Round(letters)));

        Assert.Equal(EcdsaParts.Length, session.Until(4).Bring(letters).Value.Length);
        Refused(RefusalCode.SessionUnknown, session.Bring(letters));
    }

    [Fact]
    public void Session_has_one_peer_and_its_own_nonce()
    {
        var proposal = _holders.Signing(Transfer(0));
        var (first, second) = (Finished(), Finished());
        Assert.NotEqual(first[..33], second[..33]);

        var session = new CarriedSession(proposal, Watched, _holders[1]);
        Assert.Null(session.Bring([]).Refusal);
        var third = new EcdsaExchange([session.Signers[0], new(_holders[2].Card.Identity, default)], [], 0);
        Refused(RefusalCode.SessionAborted, Watched.Ask(proposal, round: third.ToBytes()));
        Refused(RefusalCode.SessionUnknown, session.Bring([]));

        byte[] Finished()
        {
            var session = new CarriedSession(proposal, Watched, _holders[1]).Until(4);
            return session.Bring(session.Letters).Value;
        }
    }

    [Fact]
    public void Replay_that_differs_from_what_was_said_ends_the_session()
    {
        var proposal = _holders.Signing(Transfer(0));
        var session = new CarriedSession(proposal, Watched, _holders[1]).Until(1);

        // Another seed has the effect of a release that draws in another order.
        using (var vault = NodeVault.Open(Watched.Settings).Value)
        {
            var account = vault.Accounts.Open(Laptop.Public.Id, new DeviceCard("laptop", Laptop.Public)).Value;
            var (sessions, name) = (account.Keys[0].Sessions, EcdsaSession.NameOf(proposal.Instruction.Hash, session.Signers[0].Value));
            using var stored = sessions.Take(name)!;
            sessions.Begin(name, () => Flipped(stored, 0));
            account.IsChanged = true;
            vault.Commit();
        }

        Assert.Contains("can't repeat", Refused(RefusalCode.SessionUnknown, session.Bring(session.Letters)), StringComparison.Ordinal);
    }

    [Fact]
    public void Seed_of_an_expired_instruction_is_wiped_by_the_next_opening()
    {
        var session = new CarriedSession(_holders.Signing(Transfer(0)), Watched, _holders[1]);

        Watched.ClockSkew = TimeSpan.FromHours(2);
        var later = _holders.Signing(Transfer(1)).Instruction with { Expires = Watched.Time.GetUtcNow().AddHours(3) };
        Assert.Null(Watched.Ask(Workbench.Approved(later, Laptop, Phone)).Refusal);
        Watched.ClockSkew = TimeSpan.Zero;

        Refused(RefusalCode.SessionUnknown, session.Bring([]));
    }

    [Fact]
    public void Rules_are_checked_in_every_cycle_and_count_a_payment_when_its_part_leaves()
    {
        // Each of the holders stops at half of the total.
        Change(new UserCommand.ChangeRules("k", RulesOf("all 1 2", "permit transfer total 7 ETH in 1d with 2 of all")), _holders.All);
        Refused(RefusalCode.PolicyRules, Watched.Ask(_holders.Signing(Transfer(0, ether: 4))));
        var (first, second) = (AtItsEnd(0), AtItsEnd(1));

        Assert.Null(first.Bring(first.Letters).Refusal);

        Refused(RefusalCode.PolicyRules, second.Bring(second.Letters));

        CarriedSession AtItsEnd(int nonce) =>
            new CarriedSession(_holders.Signing(Transfer(nonce, ether: 2)), Watched, _holders[1]).Until(4);
    }

    [Fact]
    public void Key_has_one_scheme_and_refuses_before_a_session_what_it_could_not_finish()
    {
        var message = new Signable(SigningAlgorithm.EthereumMessage, EvmPaths.FirstNonHardened, new byte[EcdsaExchange.ContentLimit + 1]);
        Signable[] foreign = [Sighash(1), new(SigningAlgorithm.Ed25519, DerivationPath.Master, [1])];

        Assert.All(foreign, subject => Refused(RefusalCode.PolicyAlgorithm, Watched.Ask(_holders.Signing(subject))));
        Refused(RefusalCode.InputUnsupported, Watched.Ask(_holders.Signing(Payment(0))));
        Refused(RefusalCode.InputTooLarge, Watched.Ask(_holders.Signing(message)));
        Refused(
            RefusalCode.InputUnsupported,
            Watched.Ask(Approve(Generation(signers: 3, _holders.All) with { Key = "three" }, _holders.All))
        );

        var longest = new CarriedSession(_holders.Signing(message with { Content = message.Content[1..] }), Watched, _holders[1]).Until(4);
        var proposal = Workbench.Approved(
            _holders.Signing(message).Instruction,
            [.. Enumerable.Range(1, DeviceSet.Limit).Select(device => Party((byte)device))]
        );
        Assert.InRange(new Order("laptop", proposal, longest.Round(longest.Letters)).ToBytes().Length, 0, Envelope.ContentLimit - 1024);
    }

    public void Dispose() => _holders.Dispose();

    private NodeCopy Snapshot() => new(Watched.Settings, Path.Combine(Watched.Folder, "guard"));

    private void RollBack(NodeCopy snapshot)
    {
        snapshot.RollBack();
        ForgetNonces();
    }

    // A node issues only a few batches a minute.
    private void ForgetNonces()
    {
        Watched.ForgetNonces();
        Watched.Time.Advance(TimeSpan.FromMinutes(1));
    }
}
