using System.Security.Cryptography;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.SharedKeys;

/// <content>
/// Other sites may coordinate at the same time. A member's site answers <c>enclave.busy</c> to all but the first of them; the couriers see
/// to it that they don't each keep some of the members.
/// </content>
internal sealed partial class CeremonyCourier
{
    // Quiet moments after which a ceremony is taken to be stuck.
    private const int StuckAfter = 4;

    private int _stalls;
    private int _stallsOfQuorum;

    private bool IsContended => !IsRepair && desk.IsAcrossSites(Members.Select(member => member.Node));

    // Whoever gets the first member that answers is given a lead. It is no more than that, since the member may lie. With no session key
    // but its own, the member deals nothing yet.
    private async Task AwaitTurnAsync(CancellationToken cancellationToken)
    {
        foreach (var member in Members.Where(member => _keys.ContainsKey(member.Node) && !IsLeftOut(member)))
        {
            member.WasOpened = true;
            var alone = opening with { Directory = [_keys[member.Node]] };
            var code = (await desk.AskAsync(grains, member.Node, alone, cancellationToken)).Refusal?.Code;
            if (code == RefusalCode.EnclaveBusy)
                await PauseAsync(1, cancellationToken);
            if (code != RefusalCode.EnclaveDetached)
                return;
        }
    }

    private bool IsOutdone()
    {
        var busy = Members.Where(member => member.Refusal?.Code == RefusalCode.EnclaveBusy).Select(member => member.Place).ToList();
        var needsAll = plan.IsBirth && RequestDocument.Parse(opening.Request.Span).Value.Request.Policies is not null;
        return busy.Count > 0 && (needsAll || !HaveQuorum(member => !busy.Contains(member.Place)));
    }

    // For a random time, so that two who give way don't meet again.
    private async Task GiveWayAsync(CancellationToken cancellationToken)
    {
        var opened = Members.Where(member => member is { WasOpened: true, IsBusy: false, IsDone: false }).ToList();
        await Task.WhenAll(opened.Select(member => desk.AskAsync(grains, member.Node, new CloseCeremonyCall(plan.Id), cancellationToken)));
        foreach (var member in opened)
            (member.IsOpen, member.IsResting, member.Brought, member.Answered) = (false, false, 0, 0);
        await PauseAsync(RandomNumberGenerator.GetInt32(100) / 50.0, cancellationToken);
        await AwaitTurnAsync(cancellationToken);
    }

    // With a site down, one member that another ceremony binds stops this one: that one has to be finished.
    private bool IsBlocked() => Members.Any(IsBoundElsewhere) && !HaveQuorum(member => member.Refusal is null);

    private static bool IsBoundElsewhere(CeremonyMember member) => member.Refusal?.Code == RefusalCode.StateConflict;

    private bool IsLeftOut(CeremonyMember member) => desk.Sites.Of(member.Node.Cluster) is { } site && desk.Sites.IsLeftOut(site, plan);

    // A step tells what is new only to its caller, which may be another site that carries the same plan. An opening tells everything.
    // Each is brought everything again, too: it passes over what it can't verify yet, and forgets all when another site closes its part.
    private void OpenAgain()
    {
        foreach (var member in Members.Where(member => member is { IsBusy: false, IsDone: false }))
            (member.IsOpen, member.Brought, member.Answered) = (false, 0, 0);
    }

    private bool HaveQuorum(Func<CeremonyMember, bool> counts) =>
        Receivers.Count(counts) >= Quorum
        && plan.Dealers.Count(place => counts(Members[place])) >= DealerChoice.QuorumOf(plan.Dealers.Count, dealersFaulty);

    private async Task PauseAsync(double periods, CancellationToken cancellationToken) =>
        await Task.Delay(periods * desk.Options.CeremonyPatience, desk.Time, cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);
}
