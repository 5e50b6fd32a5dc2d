namespace VaultGrid.Enclave.Tests;

/// <summary>
/// Another call takes away what a ceremony rests on, between two of its checks: it stores nothing, and goes on where it still can.
/// </summary>
public sealed class OvertakenCeremonyTests(HolderSite site) : IClassFixture<HolderSite>
{
    [Fact]
    public async Task Nothing_is_dealt_of_a_share_that_is_just_being_replaced()
    {
        var key = await site.Generate().RunAsync();
        foreach (var ceremony in (TestCeremony[])[site.Refresh(key), site.Shared.Repair(key.Certified, "1/4", "1/1", "1/2")])
        {
            var opening = await ceremony.OpeningAsync();
            using (Moment.Closed(site.Holder.Inside.Key(key.Key).Shared!.Secret!))
                await site.Holder.RefusesAsync(RefusalCode.StateConflict, opening, "being replaced");
            Assert.Null(site.Holder.Inside.FindCeremony(ceremony.Plan.Id));
            await site.Holder.AskAsync(opening);
        }
    }

    [Fact]
    public async Task A_ceremony_that_was_left_takes_no_step()
    {
        var key = await site.Generate().RunAsync();
        var left = await site.Refresh(key).OpenAsync();
        await HolderSite.VotedAsync(site.Refresh(key));

        await site.Holder.RefusesAsync(RefusalCode.StateConflict, await left.OpeningAsync(), "gone over");
        await site.Holder.RefusesAsync(RefusalCode.StateConflict, left.NextStep(0), "gone over");
    }

    [Fact]
    public async Task Whoever_has_dealt_its_share_and_halted_says_no_more()
    {
        var key = await site.Generate().RunAsync();
        var reshare = await site.Shared.Reshare(key.Certified, key.Evidence, HolderSite.Holders, 1).OpenAsync();
        await site.Holder.AskAsync(new SettleCeremonyCall(await reshare.OpeningAsync(), []));

        await site.Holder.RefusesAsync(RefusalCode.StateConflict, reshare.NextStep(0), "settling");
        await site.Holder.RefusesAsync(RefusalCode.StateConflict, new CeremonyStatusCall(reshare.Plan.Id), "settling");
    }

    [Fact]
    public async Task A_ceremony_that_has_just_been_closed_neither_helps_nor_is_helped_nor_finishes()
    {
        var key = await site.Generate().RunAsync();
        var refresh = await HolderSite.VotedAsync(site.Refresh(key));
        var port = site.Holder.Inside;
        var (live, context) = ((LiveDealing)port.Ceremony(refresh.Plan.Id), port.Call(EnclaveCallKind.OpenCeremony));
        var pending = live.Pending(isStarved: false).Value;
        var help = await site.Shared.Help(refresh, "1/4", "1/1", "1/2").OpeningAsync();
        Assert.True(port.Key(key.Key).Shared!.Secret!.TryTake(out var old));
        using (old)
        {
            Refused.With(RefusalCode.StateConflict, pending.Take(old.Value.Share, context));

            var closing = new PausingList<SignedStatement>(help.Directory, () => live.TryClose(evenIfBound: true));
            Refused.With(RefusalCode.SessionUnknown, port.Ceremonies.Open(help with { Directory = closing }, context));
            Refused.With(RefusalCode.SessionUnknown, pending.Take(old.Value.Share, context));
            Refused.With(RefusalCode.SessionUnknown, live.Pending(isStarved: false));
            Refused.With(RefusalCode.SessionUnknown, live.Finish(refresh.Certified, context));
        }

        Assert.Equal(1u, port.Key(key.Key).Material.Version);
    }

    [Fact]
    public async Task A_repaired_share_does_not_bring_a_deleted_key_back()
    {
        var key = await site.MissedAsync(site.Generate());
        var repair = await site.Shared.Repair(key.Certified, "1/4", "1/1", "1/2").OpenAsync();
        var status = new CeremonyStatusCall(repair.Plan.Id);

        using (site.Away.Inside.Showing(state => HolderSite.Deleted(state, key.Key)))
        {
            await repair.CarryAsync(proposals: 0);
            Assert.Equal(RefusalCode.StateConflict, repair.Refusals["1/4"].Code);
            Assert.Null(site.Away.Inside.Key(key.Key).Shared!.Secret);
        }

        using (site.Away.Inside.Showing(state => state with { Keys = state.Keys.Without(key.Key) }))
            await site.Away.RefusesAsync(RefusalCode.KeyUnknown, status);
        Assert.Equal(CeremonyStage.Done, (await site.Away.AskAsync(status)).Stage);
    }

    [Fact]
    public async Task A_next_version_does_not_bring_a_deleted_key_back()
    {
        var key = await site.Generate().RunAsync();
        var refresh = await HolderSite.VotedAsync(site.Refresh(key));
        var learn = new LearnVersionCall(refresh.Certified, null, default, []);

        using (site.Holder.Inside.Showing(state => HolderSite.Deleted(state, key.Key)))
            await site.Holder.RefusesAsync(RefusalCode.StateConflict, learn, "does not follow");
        await site.Holder.RefusesAsync(
            RefusalCode.SessionMismatch,
            learn with
            {
                Certified = refresh.Certified with { Votes = [.. refresh.Certified.Votes.Take(2)] },
            }
        );
        await site.Holder.AskAsync(learn);
        Assert.True(await site.Shared.SignsAsync(KeyKind.FrostSecp256k1, refresh.Certified, "1/1", "1/2"));
    }

    [Fact]
    public async Task A_version_is_learned_in_place_of_the_one_that_it_was_checked_against()
    {
        var key = await site.Generate().RunAsync();
        var refresh = site.Refresh(key);
        refresh.Silent.Add("1/4");
        var (certified, port) = ((await refresh.RunAsync()).Certified, site.Away.Inside);

        Overtaken(RefusalCode.StateConflict, state => HolderSite.Deleted(state, key.Key));
        Overtaken(RefusalCode.KeyUnknown, state => state with { Keys = state.Keys.Without(key.Key) });

        void Overtaken(RefusalCode code, Func<VaultState, VaultState> meanwhile)
        {
            Moment? moment = null;
            var call = new LearnVersionCall(
                certified with
                {
                    Votes = new PausingList<VersionVote>(certified.Votes, () => moment ??= port.Showing(meanwhile)),
                },
                null,
                default,
                []
            );
            var learned = CorePort.Field<ShareUse>(port.Module<ShareModule>(), "_shares").Learn(call, port.Call(call.Kind));
            using (moment)
                Refused.With(code, learned);
        }
    }

    [Fact]
    public async Task A_new_key_that_was_voted_for_waits_for_room()
    {
        var like = site.Holder.Inside.Key((await site.Holder.CreateKeyAsync(site.NextName())).Key);
        var birth = await HolderSite.VotedAsync(site.Generate());
        var learn = new LearnVersionCall(birth.Certified, null, default, []);

        using (site.Holder.Inside.Showing(state => HolderSite.Full(state, like)))
        {
            await site.Holder.RefusesAsync(RefusalCode.InputTooLarge, learn);
            birth.Tamper = null;
            await birth.RecoverAsync();
            await birth.CarryAsync(proposals: 0);
            Assert.Equal(RefusalCode.InputTooLarge, birth.Refusals["1/1"].Code);
        }

        await site.Holder.AskAsync(learn);
        Assert.True(await site.Shared.SignsAsync(KeyKind.FrostSecp256k1, birth.Certified, "1/1", "1/2"));
    }

    [Fact]
    public async Task No_call_takes_the_name_that_was_voted_for_while_another_reads_the_journals()
    {
        var birth = await HolderSite.VotedAsync(site.Generate());
        var policy = site.Grid.KeyPolicy(HolderSite.PolicyOf(birth).KeyId.ToString());
        var create = site.Grid.Approved(site.Grid.CreateKey(policy), policy.ToUtf8());
        site.Shared.Enclaves.Restart("1/1");
        var table = site.Holder.Inside.Ceremonies;
        Task<Outcome<Performed>>? created = null;
        Thread reading = new(table.Recall),
            creating = new(() => created = site.Holder.TryAsync(create));

        // The first call stands between finding the journal and claiming its name until the second has come as far as it gets.
        using (Moment.Of(site.Holder.Inside.Clock, "<time>P", new PausingTime(site.Shared.Enclaves.Time, () =>
                {
                    if (Thread.CurrentThread == reading && creating.ThreadState.HasFlag(ThreadState.Unstarted))
                        Moment.RunUntilItWaits(creating);
                })))
        {
            reading.Start();
            reading.Join();
            creating.Join();
        }

        Refused.With(RefusalCode.KeyExists, await created!);
        await site.Holder.AskAsync(new LearnVersionCall(birth.Certified, null, default, []));
        Assert.True(await site.Shared.SignsAsync(KeyKind.FrostSecp256k1, birth.Certified, "1/1", "1/2"));
    }

    private sealed class PausingTime(TimeProvider time, Action pause) : TimeProvider
    {
        public override DateTimeOffset GetUtcNow()
        {
            pause();
            return time.GetUtcNow();
        }
    }
}
