using System.Security.Cryptography;
using VaultGrid.Enclave.Contracts.Coordinating;
using VaultGrid.Grains.SharedKeys;

namespace VaultGrid.Grains.Tests.SharedKeys;

/// <summary>
/// A silo that lied has divided the holders of a key among ceremonies of which none can end. An honest one comes after it.
/// </summary>
[OnLoop]
public sealed class DividedHoldersTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory, InlineData(true), InlineData(false)]
    public async Task The_key_gets_its_next_version_whichever_of_the_two_is_asked_for(bool asksForRefresh)
    {
        await using var site = await VaultSite.StartClustersAsync(
            1,
            6,
            null,
            ("VaultGrid:Grains:SharedKeys:CeremonyDeadline", "00:00:02"),
            ("VaultGrid:Grains:SharedKeys:CeremonyPatience", "00:00:00.200")
        );
        var (key, policy) = await site.MakeSharedAsync("divided");
        var first = await site.VersionAsync(key);
        var (refresh, reshare) = (
            site.RefreshShared(first),
            site.ReshareShared(first, [.. Enumerable.Range(3, 4).Select(LeavingTests.Node)])
        );

        // Two holders seal their shares of one version; the other two deal their old ones for another.
        byte[] holders = [0, 1, 2, 3];
        await LieAsync(site, refresh, first.Holders, holders, CeremonyKind.Refresh, (message, to) =>
            message.Kind != CeremonyMessageKind.Vote && (message.Kind != CeremonyMessageKind.Acknowledgement || to < 2)
        );
        KeyHolder[] members =
        [
            .. first.Holders,
            .. await Task.WhenAll(
                Enumerable
                    .Range(5, 2)
                    .Select(async index => new KeyHolder(
                        LeavingTests.Node(index),
                        (await site.Grid.GetNodeAsync(LeavingTests.Node(index), Cancellation)).Value.DeviceKey!.Value
                    ))
            ),
        ];
        await LieAsync(site, reshare, members, [2, 3, 4, 5], CeremonyKind.Reshare, (_, _) => true);
        var bound = await Task.WhenAll(
            first.Holders.Select(async holder =>
                CeremonyPlan.Parse((await site.AskAsync(holder.Node, new BindingCeremonyCall(key, null))).Value.Plan.Span).Value.Kind
            )
        );
        Assert.Equal([CeremonyKind.Refresh, CeremonyKind.Refresh, CeremonyKind.Reshare, CeremonyKind.Reshare], bound);

        Request asked = asksForRefresh ? refresh : reshare;
        await VaultSite.UntilAsync("there is a next version", async () =>
            (await site.ExecuteAsync(asked)).Refusal is null || (await site.VersionAsync(key)).Number == 2
        );
        _ = await site.DoAsync(site.RefreshShared(await site.VersionAsync(key)));
        _ = await site.DoAsync(site.SignShared(key, policy));
    }

    // Opens a ceremony that administrators have approved, and brings what it likes.
    private static async Task LieAsync(
        VaultSite site,
        Request request,
        IReadOnlyList<KeyHolder> members,
        byte[] receivers,
        CeremonyKind kind,
        Func<CeremonyMessage, byte, bool> brings
    )
    {
        var (approved, replaced) = (
            site.Admins.Approved(request),
            await site.VersionAsync(request is RefreshKeyRequest refresh ? refresh.Key : ((ReshareKeyRequest)request).Key)
        );
        var known = (await site.Grains.GetGrain<ISharedKeyGrain>(replaced.Key.ToString()).GetEvidenceAsync(Cancellation)).Value!;
        var document =
            kind == CeremonyKind.Refresh
                ? []
                : EnclaveDocuments.ForNewHolder(
                    EnclaveDocuments.Certified(known.Certified.Span).Value,
                    EnclaveDocuments.Evidence(known.Evidence.Span).Value
                );
        var plan = new CeremonyPlan(
            new Hash256(RandomNumberGenerator.GetBytes(32)),
            kind,
            replaced.Key,
            replaced.Hash(),
            Hash256.Sha256(approved.Request.Span),
            members,
            [0, 1, 2, 3],
            receivers,
            1
        );
        var directory = await Task.WhenAll(members.Select(async member => (await site.AskAsync(member.Node, new SessionKeyCall())).Value));
        var opening = new OpenCeremonyCall(plan.ToBytes(), directory, approved.Request, approved.Approvals, document);
        var coordinator = new CeremonyCoordinator(plan, opening, blame: _ => { });
        foreach (var member in coordinator.Members)
            await AskAsync(member, opening);
        for (var round = 0; round < 6; round++)
        {
            foreach (var member in coordinator.Members)
            {
                var step = coordinator.NextStep(member);
                await AskAsync(member, step with { Messages = [.. step.Messages.Where(message => brings(message, member.Place))] });
            }
        }

        async Task AskAsync(CeremonyMember member, EnclaveCall<CeremonyAnswer> call)
        {
            if ((await site.AskAsync(member.Node, call)).Is(out var answer, out _))
                coordinator.Take(member, answer, check: (_, told, _) => told);
        }
    }
}
