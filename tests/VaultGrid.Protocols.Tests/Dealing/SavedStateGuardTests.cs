using VaultGrid.Model.Wire;
using static VaultGrid.Protocols.Tests.Dealing.Four;

namespace VaultGrid.Protocols.Tests.Dealing;

/// <summary>No party goes on from a saved state that is damaged or another's.</summary>
public sealed class SavedStateGuardTests
{
    [Fact]
    public void Dealer_takes_only_a_whole_state_with_a_polynomial_of_the_agreed_degree()
    {
        using var saved = Revealed(1).Save();

        AssertRefused("can't be read", CommittedDealer.Restore(Generation, Longer(Committed(1).Save()!)).Refusal);
        Assert.Equal(RefusalCode.StoreTampered, RevealedDealer.Restore(Refreshing, Longer(saved)).Refusal?.Code);
        AssertRefused("2 coefficients", RevealedDealer.Restore(Refreshing, With(saved, new SecretBytes(96))).Refusal);
        Assert.NotNull(RevealedDealer.Restore(Refreshing, With(saved, NoScalars(2))).Refusal);
    }

    [Fact]
    public void Receiver_checks_its_saved_dealings_and_shares_again()
    {
        using var saved = Receiver(1, 2).Save();

        AssertUnreadable(Refreshing, Longer(saved));
        AssertUnreadable(Refreshing, With(saved, Revealed(2).ShareFor(new(3))));
        AssertUnreadable(DealingCeremony.Refresh(Key, Hash256.Sha256([1]), Four.Roster), saved);

        static void AssertUnreadable(DealingCeremony ceremony, SavedState state) =>
            AssertRefused("can't be read", DealingReceiver.Restore(ceremony, state, null, Shares[new(1)]).Refusal);
    }

    [Fact]
    public void Member_takes_only_its_own_share_back()
    {
        using var saved = DealingMemberState.Save(null, null, null, null, Shares[new(1)], []);

        Assert.Null(Restore(saved, new(1)));
        AssertRefused("is not share 2", Restore(saved, new(2)));
        AssertRefused("a share for nobody", Restore(saved, receiver: null));
    }

    [Fact]
    public void Member_refuses_a_state_of_which_a_part_is_unreadable()
    {
        Assert.Null(Restore(Bare(list: [], certificate: []), new(1)));
        SavedState[] damaged =
        [
            Longer(Bare(list: [], certificate: [])),
            Bare(list: [1], certificate: []),
            Bare(list: [], certificate: [1]),
            DealingMemberState.Save(Longer(Committed(1).Save()!), null, null, null, null, []),
        ];

        Assert.All(damaged, state => Assert.Equal(RefusalCode.StoreTampered, Restore(state, new(1))?.Code));

        static SavedState Bare(byte[] list, byte[] certificate) =>
            new(new WireWriter().Bytes([]).U32(0).Bytes(list).Bytes(certificate).Bytes([]).U32(0).Bytes([]).U8(0).ToArray(), new(1));
    }

    private static Refusal? Restore(SavedState state, PartyIndex? receiver) =>
        DealingMember.Restore(Generation, new(1), receiver, null, state, SignerOf(1)).Refusal;

    private static SavedState Longer(SavedState state) => new([.. state.PublicPart.Span, 0], state.SecretPart.Clone());

    private static SavedState With(SavedState state, SecretBytes secret) => new(state.PublicPart.ToArray(), secret);
}
