namespace VaultGrid.Sdk.Tests;

/// <summary>Three of seven members answer, and say that they alone share the key.</summary>
public sealed class FreezeReceiptsTests
{
    private static readonly NodeId[] Members = [.. Enumerable.Range(1, 7).Select(index => NodeId.Parse($"1/{index}"))];

    [Theory, InlineData(7, false), InlineData(0, false), InlineData(3, true)]
    public void Only_a_certified_version_excuses_silent_members(int certified, bool isEnough)
    {
        var receipts = FreezeReceipts.Of(default, Members[..certified], Members.Select(node => (node, AnswerOf(node))));

        Assert.Equal(isEnough, receipts.StopsSigning);
        Assert.Equal(isEnough ? [] : Members[3..], receipts.Unconfirmed.Select(one => one.Node));
    }

    [Theory, InlineData(null, "stop every signature"), InlineData("payouts", "stop client 'payouts'")]
    public void The_summary_says_what_is_stopped(string? client, string expected)
    {
        var mark = new FreezeMark(client, 0);

        var receipts = FreezeReceipts.Of(mark, Members[..3], Members.Select(node => (node, AnswerOf(node, mark))));

        Assert.Contains(expected, receipts.Summary, StringComparison.Ordinal);
    }

    [Theory, InlineData(3), InlineData(4), InlineData(5)]
    public void Signing_is_stopped_once_every_holder_has_stored_this_very_freeze(int size)
    {
        var holders = Members[..size];
        var mark = new FreezeMark(Client: null, Round: 1);
        for (var lacking = 0; lacking <= size; lacking++)
        {
            var answers = holders.Select(node => (node, node.Index > lacking ? Storing(mark) : Storing(new(null, 0), new("payouts", 1))));

            var receipts = FreezeReceipts.Of(mark, holders, answers);

            Assert.Equal(holders[lacking..], receipts.Confirmed);
            Assert.Equal((lacking == 0, lacking <= 1), (receipts.StopsSigning, receipts.OthersAreTooFew));
        }

        static Outcome<StateStatement> Storing(params FreezeMark[] marks) => AnswerOf(Members[0]).Value with { Freezes = [.. marks] };
    }

    private static Outcome<StateStatement> AnswerOf(NodeId node, FreezeMark mark = default)
    {
        if (node.Index > 3)
            return new Refusal(RefusalCode.EnclaveDetached, "it is silent");
        var birth = new BirthRecord
        {
            KeyId = KeyId.Parse("funds"),
            Kind = KeyKind.Ed25519,
            Fingerprint = default,
            Policy = default,
            Request = default,
        };
        return new StateStatement
        {
            Node = node,
            Query = new StateQuery(new byte[32]),
            Time = default,
            Admins = default,
            Membership = default,
            Root = default,
            Lists = [],
            Key = new StatedKey(birth, KeyStanding.Held) { Needed = 2, Holders = Members[..3] },
            Freezes = [mark],
        };
    }
}
