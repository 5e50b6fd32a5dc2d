using VaultGrid.Tunnels;
using static VaultGrid.Remote.Tests.KeyOwner;

namespace VaultGrid.Remote.Tests;

public sealed class RepairTests
{
    [Fact]
    public void No_node_gets_a_second_share_from_any_helpers()
    {
        using Workbench a = new(lamportHeight: 1),
            b = new(lamportHeight: 1),
            c = new(lamportHeight: 1),
            d = new(lamportHeight: 1),
            spare = new(lamportHeight: 1),
            unguarded = new([], lamportHeight: 1);
        Workbench[] holders = [a, b, c, d];
        Change(new UserCommand.ChangeDevices(Devices), holders);
        var generate = Approve(
            new UserCommand.GenerateKey("k", SigningAlgorithm.Taproot, 2, [.. holders.Select(node => node.Card.Identity)]),
            holders
        );
        _ = Enumerable.Range(0, 5).Aggregate(default(byte[]), (letters, _) => Round(generate, letters, holders));
        var key = View(a).Keys[0];
        var none = new Several<CeremonyLetter>([]).ToBytes();

        Refused(RefusalCode.InputUnsupported, a.Ask(Approve(new UserCommand.ExportKey("k", new RecoveryCard("safe", Phone.Public)), a)));
        Refused(
            RefusalCode.InputUnsupported,
            a.Ask(Approve(new UserCommand.CopyKey("k", key.Id, a.Card.Identity, b.Card.Identity, Devices), a, b))
        );
        Refused(RefusalCode.NodeAdapter, unguarded.Ask(Repair([a, b, c, unguarded], [], a, b, c, unguarded), round: none));
        Refused(RefusalCode.RequestMalformed, a.Ask(Repair([a, b, c, c], [new(d.Card.Identity.Id, 4)], a, b, c), round: none));

        // The fourth share goes to the spare. Two helpers are enough to make it, but say nothing until three holders have taken note.
        var repair = Repair([a, b, c, spare], [new(d.Card.Identity.Id, 4)], a, b, c, spare);
        Refused(RefusalCode.ApprovalQuorum, a.Ask(repair.ByOne(), round: none));
        Assert.Equal(2, LettersIn(Round(repair, Round(repair, null, a, b), a, b)).Count);
        var parts = Round(repair, Round(repair, null, a, b, c), a, b, c);
        Refused(RefusalCode.SessionMismatch, a.Ask(repair, round: Spoilt(parts, to: 1)));
        var sums = Round(repair, parts, a, b, c);
        Refused(RefusalCode.SessionMismatch, spare.Ask(repair, round: Spoilt(sums, to: 4)));
        Round(repair, sums, spare, spare);
        Assert.Equal(View(a).Keys[0].ToBytes(), View(spare).Keys[0].ToBytes());
        Assert.Equal(spare.Time.GetUtcNow(), Storage(spare).Allowance.Since);

        // The third holder only took note, and the fourth knows nothing: together they neither forget the spare nor give it the first
        // share.
        Refused(RefusalCode.StateConflict, c.Ask(Repair([spare, b, c, d], [new(a.Card.Identity.Id, 1)], b, c, d, spare), round: none));
        Refused(
            RefusalCode.RequestMalformed,
            c.Ask(Repair([spare, b, c, d], [new(a.Card.Identity.Id, 1), new(spare.Card.Identity.Id, 4)], b, c, d, spare), round: none)
        );

        Proposal Repair(Workbench[] after, ShareHolder[] former, params Workbench[] asked) =>
            Approve(
                new UserCommand.RepairShare(
                    "k",
                    key with
                    {
                        Holders = [.. after.Select(node => node.Card.Identity.Id)],
                    },
                    former,
                    [.. asked.Select(node => node.Card.Identity)],
                    Devices,
                    null
                ),
                asked
            );

        static byte[] Spoilt(byte[] round, byte to) =>
            new Several<CeremonyLetter>([
                .. LettersIn(round).Select(letter => letter.To == to ? letter with { Body = Flipped(letter.Body, ^1) } : letter),
            ]).ToBytes();
    }
}
