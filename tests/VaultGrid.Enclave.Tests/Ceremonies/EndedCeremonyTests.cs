namespace VaultGrid.Enclave.Tests;

/// <summary>
/// A ceremony that ends is erased only once something on disk keeps it from being opened anew, where the enclave would deal twice.
/// </summary>
public sealed class EndedCeremonyTests
{
    [Fact]
    public async Task With_all_slots_taken_a_holder_withdraws_and_is_freed_for_good()
    {
        await using var holder = await RealHolder.StartAsync(CeremonyKind.Reshare, CeremonyKind.Reshare);
        foreach (var isFirst in (bool[])[false, true])
        {
            holder.BeginAnew();
            Assert.Equal(Deeds.Dealt, holder.Take(new(HolderAct.Open)));
            TakeAllSlots(holder);
            if (isFirst)
                Assert.Equal(Deeds.Withdrawn, holder.Take(new(HolderAct.Withdrawals)));
            Assert.Equal(Deeds.Withdrawn, holder.Take(new(HolderAct.Withdrawals, Others: 3)));

            // The ceremony has freed its slot, and the settlement counts for none.
            Slots(holder).Take().Dispose();
            Refused.With(
                RefusalCode.EnclaveBusy,
                await holder.Port.AskAsync(holder.Others(1).Opening, TestContext.Current.CancellationToken)
            );
            StaysEnded(holder, Deeds.Withdrawn);
        }
    }

    [Fact]
    public async Task With_all_slots_taken_a_ceremony_is_left_before_it_is_erased()
    {
        await using var holder = await RealHolder.StartAsync(CeremonyKind.Refresh, CeremonyKind.Refresh);
        for (var (cut, writes) = (1, 1); cut <= writes; cut++)
        {
            holder.BeginAnew();
            holder.Take(new(HolderAct.Open));
            holder.Take(new(HolderAct.Open, 1));
            TakeAllSlots(holder);
            holder.Take(new(HolderAct.Dealings, 1, Others: 2, Cut: cut));
            writes = holder.Writes;
            Assert.NotEqual(Deeds.None, holder.State.A);
        }

        StaysEnded(holder, Deeds.Left);
    }

    [Fact]
    public async Task A_withdrawal_that_could_not_be_written_is_written_when_it_is_asked_for_again()
    {
        await using var holder = await RealHolder.StartAsync(CeremonyKind.Reshare, CeremonyKind.Reshare);
        foreach (var failing in (Func<Moment>[])[NoWrite, NoFile])
        {
            holder.BeginAnew();
            holder.Take(new(HolderAct.Open));
            var call = new SettleCeremonyCall(holder.Others(0).Opening, holder.Others(0).Over[1..]);
            using (failing())
                Assert.NotNull(Record.Exception(() => holder.Port.Ceremonies.Settle(call, holder.Port.Call(call.Kind))));
            Assert.Equal(Deeds.Withdrawn, holder.Take(new(HolderAct.Withdrawals, Others: 3)));
            StaysEnded(holder, Deeds.Withdrawn);
        }

        Moment NoWrite()
        {
            var next = Slots(holder).Take();
            next.Release();
            return Moment.Of(next, "_keys", (Func<Hash256, SecretBytes>)(_ => throw new IOException("the disk is full")));
        }

        Moment NoFile() => new(Directory.CreateDirectory(Path.Combine(holder.Journals, "slot-01.sealed")).Delete);
    }

    [Fact]
    public async Task Dealer_is_freed_only_by_the_receivers_of_the_plan_that_binds_it()
    {
        await using var grid = await SharedGrid.StartAsync(nodesPerCluster: 3);
        var key = await grid.Generate(KeyKind.FrostSecp256k1, nodes: ["1/1", "1/2", "2/1", "2/2"]).RunAsync();
        var over = grid.Reshare(key.Certified, key.Evidence, ["1/2", "2/1", "2/2", "2/3"], 1);
        var opening = await over.OpeningAsync();

        // The other names another device for the new holder, whose withdrawal doesn't count there.
        var other = over.Plan with
        {
            Id = Hash256.Sha256([1]),
            Members = [.. over.Plan.Members.SkipLast(1), grid.Holder("2/3") with { Device = Hash256.Sha256([2]) }],
        };
        await grid["1/1"].AskAsync(opening with { Directory = [] });
        await grid["1/1"].AskAsync(opening with { Plan = other.ToBytes() });
        over.Silent.Add("1/1");
        Assert.True(await grid.WithdrawAsync(over));
        var decision = (await grid["2/1"].AskAsync(new SettleCeremonyCall(opening, []))).Said;

        // Any three of the four decide. These are the three with the new holder.
        var said = ((string[])["2/1", "2/2", "2/3"]).Select(node =>
            SignedWords.Sign(over.Plan, SignedWords.Read(over.Plan, decision).Keys.First(), grid[node].Inside.State)
        );
        Assert.Null((await grid["1/1"].AskAsync(new SettleCeremonyCall(opening, [.. said]))).Outcome);
        await grid["1/1"].AskAsync(new BindingCeremonyCall(key.Key, null));
    }

    private static JournalFolder Slots(RealHolder holder) => CorePort.Field<JournalFolder>(holder.Port.Ceremonies, "_journals");

    private static void TakeAllSlots(RealHolder holder)
    {
        while (Slots(holder).Taken < JournalFolder.Capacity)
            Slots(holder).Take().Dispose();
    }

    private static void StaysEnded(RealHolder holder, Deeds how)
    {
        holder.Take(new(HolderAct.PowerFailure));
        Assert.Equal(Deeds.None, holder.Take(new(HolderAct.Open)));
        Assert.Equal(how, holder.State.A);
    }
}
