using System.Reflection;

namespace VaultGrid.Enclave.Tests;

/// <summary>
/// A step and the opening of a rival at once end as one after the other does, which <see cref="CeremonyGraph"/> explores.
/// </summary>
public sealed class OverlappingCallsTests
{
    [Theory, InlineData(false), InlineData(true)]
    public async Task A_rival_that_is_opened_during_a_step_comes_after_it(bool wasSetAside)
    {
        await using var holder = await RealHolder.StartAsync(CeremonyKind.Refresh, CeremonyKind.Refresh);
        Begin();
        Step(() => { });
        Open();
        var serial = holder.State;

        Begin();
        var opening = new Thread(Open);
        Step(() => Moment.RunUntilItWaits(opening));
        opening.Join();
        Assert.Equal(serial, holder.State);

        void Begin()
        {
            holder.BeginAnew();
            holder.Take(new(HolderAct.Open));
            holder.Take(new(HolderAct.Dealings, Others: 2));
            if (!wasSetAside)
                return;
            holder.Take(new(HolderAct.Open, 1));
            holder.Take(new(HolderAct.Open));
        }

        void Step(Action meanwhile) => Assert.Null(StepFirst(holder, new PausingList<CeremonyMessage>([], meanwhile)));

        void Open() => _ = holder.Port.Ceremonies.Open(holder.Others(1).Opening, holder.Port.Call(EnclaveCallKind.OpenCeremony));
    }

    [Fact]
    public async Task A_step_that_has_waited_through_a_rivals_turn_is_refused_or_leaves_the_rival()
    {
        await using var holder = await RealHolder.StartAsync(CeremonyKind.Refresh, CeremonyKind.Refresh);
        holder.BeginAnew();
        holder.Take(new(HolderAct.Open));
        holder.Take(new(HolderAct.Dealings, Others: 2));
        var live = holder.Port.Ceremony(holder.Others(0).Plan.Id);
        Refusal? refusal = null;
        var step = new Thread(() => refusal = StepFirst(holder, []));
        lock ((Lock)typeof(LiveCeremony).GetProperty("Gate", BindingFlags.Instance | BindingFlags.NonPublic)!.GetValue(live)!)
        {
            Moment.RunUntilItWaits(step);
            using var table = CorePort.Field<Lock>(holder.Port.Ceremonies, "_gate").EnterScope();
            holder.Take(new(HolderAct.Open, 1));
            holder.Take(new(HolderAct.Open));
        }

        step.Join();
        Assert.Equal(refusal is null, holder.State.B == Deeds.Left);
    }

    private static Refusal? StepFirst(RealHolder holder, IReadOnlyList<CeremonyMessage> messages) =>
        holder
            .Port.Ceremonies.Step(
                new StepCeremonyCall(holder.Others(0).Plan.Id, messages, [], CeremonyProposal.None),
                holder.Port.Call(EnclaveCallKind.StepCeremony)
            )
            .Refusal;
}
