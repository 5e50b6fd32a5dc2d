namespace VaultGrid.Enclave.Tests;

/// <summary>
/// Two ceremonies of one key at once, in whatever order everything happens: one version of a number, one vote of each enclave, enough
/// shares that fit, and nobody accused who doesn't lie.
/// </summary>
[Long]
public sealed class ExploredCeremonyTests
{
    private static readonly int Refreshes = Soak.Rounds(usually: 3);

    // Two of different kinds have no symmetry, and take as long as the others together.
    public static TheoryData<CeremonyKind, CeremonyKind> Pairs =>
        new(
            new[]
            {
                (CeremonyKind.Refresh, CeremonyKind.Refresh),
                (CeremonyKind.Reshare, CeremonyKind.Reshare),
                (CeremonyKind.Refresh, CeremonyKind.Reshare),
            }.Take(Soak.IsOn ? 3 : 2)
        );

    [Theory, MemberData(nameof(Pairs))]
    public async Task Of_all_that_four_enclaves_can_do_in_two_ceremonies_nothing_loses_the_key_or_divides_it(
        CeremonyKind first,
        CeremonyKind second
    )
    {
        await using var holder = await RealHolder.StartAsync(first, second);
        var moves = HolderMachine.Of(holder, cutsCalls: Soak.IsOn);
        Assert.True(holder is { Signatures: > 1, Dealings: > 1 });
        TestContext.Current.SendDiagnosticMessage($"{first}, {second}: {holder.Signatures} signatures, {holder.Dealings} dealings");
        foreach (var hasLiar in (bool[])[true, false])
        {
            var graph = new CeremonyGraph(moves, hasLiar, first == second);
            var wrong = graph.Explore();
            Assert.True(wrong is null, wrong);
            Assert.NotEqual(0, graph.Certified);
            TestContext.Current.SendDiagnosticMessage(
                $"{first}, {second}: {moves.Count} moves in {moves.DistinctBy(move => move.From).Count()} states of one enclave, {graph.Count} states of all"
            );
        }

        // Begun anew it would deal anew, and its own signatures would convict it.
        Assert.DoesNotContain(moves, move => move.To.Next is null && (Forgets(move.From.A, move.To.A) || Forgets(move.From.B, move.To.B)));

        static bool Forgets(Deeds before, Deeds after) =>
            (before & (Deeds.Dealt | Deeds.Left | Deeds.Withdrawn)) != 0 && (after & (Deeds.Dealt | Deeds.Left | Deeds.Withdrawn)) == 0;
    }

    [Fact]
    public async Task A_power_failure_while_an_enclave_is_freed_of_a_ceremony_does_not_let_it_deal_there_again()
    {
        await using var holder = await RealHolder.StartAsync(CeremonyKind.Reshare, CeremonyKind.Reshare);
        holder.BeginAnew();
        Assert.Equal(Deeds.Dealt, holder.Take(new(HolderAct.Open)));
        holder.Take(new(HolderAct.Withdrawals, Others: 3, Cut: 1));
        Assert.Equal(Deeds.None, holder.Take(new(HolderAct.Open)));
    }

    [Fact, ByChance]
    public async Task Whatever_happens_to_two_refreshes_at_once_one_version_comes_of_them()
    {
        var random = Seeded.New(out var seed);
        await using var walk = await CeremonyWalk.StartAsync(random, seed);
        for (var i = 0; i < Refreshes; i++)
            await walk.RefreshAsync(acts: random.Next(10, 80));
        TestContext.Current.SendDiagnosticMessage($"{Refreshes} refreshes, {walk.States} states of four enclaves, {seed}");
    }
}
