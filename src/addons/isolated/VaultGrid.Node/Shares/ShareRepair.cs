using System.Security.Cryptography;
using VaultGrid.Protocols;
using VaultGrid.Protocols.Repair;

namespace VaultGrid.Node;

/// <summary>
/// One node's part in repairing a share (Tunnels/SPEC.md, "Repair"). The device brings all letters so far, and a holder answers with all
/// that it can say to them: nothing lies in the store between rounds.
/// </summary>
internal sealed class ShareRepair(NodeVault vault, AdmittedOrder order, UserCommand.RepairShare command)
{
    private readonly List<ShareHolder> _everHolders = [.. ShareHolder.Of(command.View), .. command.FormerHolders];

    private List<PartyIndex> Survivors => [.. command.Nodes.SkipLast(1).Select(node => new PartyIndex(command.ShareOf(node.Id))).Order()];

    private int Majority => (command.View.Holders.Count / 2) + 1;

    public Outcome<Served> Advance()
    {
        if (
            !Session().Is(out var session, out var refusal)
            || !Wired.Parse<Several<CeremonyLetter>>(order.Round).Is(out var round, out refusal)
        )
            return refusal;
        var letters = new RepairLetters(vault, order.Hash, command, round.Items);
        var isRecipient = letters.Me == session.Lost;
        if (isRecipient && order.Key?.View.Id != command.View.Id)
            return Receive(session, letters, isCheck: round.Items.Count == 0);
        if ((order.NoRelease ?? order.ReadyKey().Then(NoteHolders).Refusal) is { } unfit)
            return unfit;
        return isRecipient ? Said([], "holders") : Help(session, letters);
    }

    private static Served Said(IEnumerable<CeremonyLetter?> letters, string remark) =>
        new(new Several<CeremonyLetter>([.. letters.OfType<CeremonyLetter>()]).ToBytes(), Remark: remark);

    private static Refusal Cheated(PartyIndex helper) =>
        new(RefusalCode.SessionMismatch, $"what holder {helper} sent is missing or wrong: try again, or repair without that node");

    private Outcome<RepairSession> Session()
    {
        if (_everHolders.DistinctBy(holder => holder.Node).Count() != _everHolders.Count)
            return new Refusal(RefusalCode.RequestMalformed, "no node gets a second share of a key, even after it has lost its first");
        if (
            !order.Instruction.IsFor(command.Nodes)
            || command.View.Name != command.Key
            || command.Nodes.Any(node => command.ShareOf(node.Id) == 0)
            || !SharedKey.Parse(UserKey.GroupOf(command.View.Algorithm), command.View.Public).Is(out var shared, out _)
            || ShareSchemes.Misfit(command.View.Algorithm, shared.Parameters.Signers) is not null
            || shared.Parameters.Parties != command.View.Holders.Count
        )
            return new Refusal(RefusalCode.RequestMalformed, "the repair names no key in shares, or other nodes than its holders");
        var lost = new PartyIndex(command.ShareOf(command.Nodes[^1].Id));
        return RepairSession.Of(shared, lost, [.. Survivors.Take(shared.Parameters.Signers)], order.Hash);
    }

    private Outcome<Done> NoteHolders(UserKey key)
    {
        var view = key.View with { Holders = command.View.Holders };
        if (
            !PublicBytes.Equal(view.ToBytes(), command.View.ToBytes())
            || !PublicBytes.Equal(key.Rules?.ToBytes(), command.Rules?.ToBytes())
            || !command.Devices.IsSameAs(order.Account.Devices)
        )
            return new Refusal(
                RefusalCode.StateConflict,
                $"'{command.Key}', its rules or its approvers are others on this node than the repair names"
            );
        if (ShareHolder.Of(key.View).Concat(key.Storage.FormerHolders).Except(_everHolders).Any())
            return new Refusal(RefusalCode.StateConflict, "the repair leaves out a node that has had a share, or gives it another");
        (key.View, key.Storage) = (view, key.Storage with { FormerHolders = command.FormerHolders });
        if (!order.IsRepeated)
            key.DropSessions();
        order.Revise();
        return default(Done);
    }

    private Outcome<Served> Help(RepairSession session, RepairLetters letters)
    {
        // Any two majorities have a holder in common, who remembers the recipient: other helpers can't give it a second share.
        List<CeremonyLetter?> said = [letters.Acknowledgement()];
        if (!session.Helpers.Contains(letters.Me) || Survivors.Count(letters.HasAcknowledged) < Majority)
            return Said(said, "round");

        using var share = KeyShare.Of(letters.Me, session.Key, order.Key!.Secret.Clone()).Value;
        using var steady = new NoFreshBytes();
        using var helper = RepairHelper.Start(session, share, letters, steady);
        var others = session.Helpers.Where(other => other != letters.Me).ToList();
        said.Add(letters.ToAll(RepairLetters.Kind.Commitments, helper.Commitments.ToBytes()));
        said.AddRange(others.Select(other => letters.Seal(other, RepairLetters.Kind.Part, helper.PartFor(other))));
        foreach (var other in others)
        {
            if (letters.CommitmentsOf(other) is not { } commitments)
                return Said(said, "round");
            if (
                letters.Open(other, RepairLetters.Kind.Part) is not { } part
                || helper.Receive(commitments, part, letters).Fault is not null
            )
                return Cheated(other);
        }

        said.Add(letters.Seal(session.Lost, RepairLetters.Kind.Sum, helper.Sum().Value));
        return Said(said, $"share {session.Lost} to {command.Nodes[^1]}");
    }

    private Outcome<Served> Receive(RepairSession session, RepairLetters letters, bool isCheck)
    {
        var arrival = new KeyArrival(vault, order, command.View.Id, command.Devices);
        if (((vault.IsGuarded ? null : KeyGeneration.Unguarded) ?? arrival.Obstacle ?? KeyArrival.TooLong(command.Rules)) is { } obstacle)
            return obstacle;
        if (isCheck)
            return Said([], "round");

        using var receiver = new RepairReceiver(session);
        foreach (var helper in session.Helpers)
        {
            if (letters.CommitmentsOf(helper) is not { } commitments || receiver.Receive(commitments, letters).Fault is not null)
                return Cheated(helper);
        }

        foreach (var helper in session.Helpers)
        {
            if (letters.Open(helper, RepairLetters.Kind.Sum) is not { } sum || receiver.Receive(helper, sum).Fault is not null)
                return Cheated(helper);
        }

        // It can't know what the share has signed before.
        var storage = new KeyStorage(Allowance.Whole with { Since = order.Account.CountingTime(vault.Now) }, [], command.FormerHolders);
        using var share = receiver.Finish().Value;
        arrival.Take(new UserKey(command.View, share.ToSecret(), []), command.Rules, storage);
        return Said([], $"share {session.Lost}") with { Meter = new Meter(Keys: 1) };
    }

    // A helper's parts are hedged by its share and the instruction. Without fresh bytes they are as secret, and the same in every round.
    private sealed class NoFreshBytes : RandomNumberGenerator
    {
        public override void GetBytes(byte[] data) => Array.Clear(data);
    }
}
