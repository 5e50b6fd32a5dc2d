namespace VaultGrid.Enclave.Tests;

/// <summary>
/// Nothing that uses a key, or brings one, runs on revocation lists that have run out, where who was revoked since is not known, or on a
/// node that is revoked or dismissed itself.
/// </summary>
public sealed class StandingGuardTests
{
    [Theory, InlineData(RefusalCode.RevocationsOverdue), InlineData(RefusalCode.CertificateRevoked), InlineData(RefusalCode.NodeNotMember)]
    public async Task No_call_about_keys_is_answered_by_a_node_without_standing(RefusalCode code)
    {
        await using var grid = await SharedGrid.StartAsync();
        var policy = grid.Policy(KeyKind.Ed25519);
        var key = await grid.Generate(KeyKind.Ed25519, policy: policy).RunAsync();
        var refresh = grid.Refresh(key.Certified, grid.RefreshRequest(key.Certified));
        var opening = await refresh.OpeningAsync();
        var delete = grid.DeleteRequest(key.Key, policy);
        var session = await new SharedSession(grid, key.Certified, Protocols.Frost.FrostProtocol.Name, "1/1", "1/2").PlanAsync(
            SessionPurpose.Presign,
            default
        );
        var join = await grid["1/2"].AskAsync(new JoinCall(KeyId.Parse("treasury")));
        var (node, now) = (grid["1/1"], grid.Grid.Now);
        var (state, without) = (node.Inside.State, TestGrid.Membership([2], node.Inside.State.Membership));
        if (code == RefusalCode.RevocationsOverdue)
            grid.Enclaves.Time.Advance(TimeSpan.FromDays(8));
        else if (code == RefusalCode.NodeNotMember)
            await node.AskAsync(grid.Grid.Approved(grid.Grid.ChangeMembership(without, state.MembershipHash), without.ToUtf8()));
        else
            await node.AskAsync(
                new AddAuthoritiesCall(
                    grid.Grid.Bundle(grid.Grid.Clusters[0].List(2, now, (Convert.FromHexString(state.Certificate!.Serial.ToString()), now)))
                )
            );

        await node.RefusesAsync(code, opening);
        await node.RefusesAsync(code, new StepCeremonyCall(refresh.Plan.Id, [], [], CeremonyProposal.None));
        await node.RefusesAsync(code, new CeremonyStatusCall(refresh.Plan.Id));
        await node.RefusesAsync(code, new BindingCeremonyCall(key.Key, null));
        await node.RefusesAsync(code, new SettleCeremonyCall(opening, []));
        await node.RefusesAsync(code, new DescribeShareCall(key.Key));
        await node.RefusesAsync(code, new LearnVersionCall(key.Certified, null, default, []));
        await node.RefusesAsync(
            code,
            new BackupShareCall(key.Key, [.. grid.Grid.Admins.Select(admin => new ReadOnlyMemory<byte>(admin.Der))])
        );
        await node.RefusesAsync(code, new JoinCall(KeyId.Parse("treasury")));
        await node.RefusesAsync(code, new WrapKeyCall(KeyId.Parse("treasury")));
        await node.RefusesAsync(code, delete);
        await node.RefusesAsync(code, grid.Grid.Approved(grid.RestoreRequest(key.Key, "1/1", key.Key, key.Key)));
        await node.RefusesAsync(code, new ReleaseCall(join));
        await node.RefusesAsync(code, new SessionKeyCall());
        await node.RefusesAsync(code, session.Opening(default));
        await node.RefusesAsync(code, session.Step("1/1", default));
        await node.RefusesAsync(code, new AggregateCall(session.Plan, default, []));
        await node.RefusesAsync(code, new EvaluateCall(new SharedClient(grid.Grid).Call(KeyCallRules.Encrypt, key.Key, []), default));
    }
}
