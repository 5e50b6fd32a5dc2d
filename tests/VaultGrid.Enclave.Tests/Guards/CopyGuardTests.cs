namespace VaultGrid.Enclave.Tests;

/// <summary>A key is copied with one thing wrong, or something changes between the check of what came and the taking of it.</summary>
public sealed class CopyGuardTests(HolderSite site) : IClassFixture<HolderSite>
{
    [Fact]
    public async Task A_holder_releases_a_key_that_it_has_to_another_member_who_asks()
    {
        var key = await KeyAsync();
        var (join, twin) = (await site.Outsider.AskAsync(new JoinCall(key.Birth.KeyId)), site.Device("1/1"));

        await site.Holder.RefusesAsync(RefusalCode.CertificateRole, new ReleaseCall(join with { Certificate = site.Admins[0] }));
        await site.Holder.RefusesAsync(
            RefusalCode.JoinMismatch,
            new ReleaseCall(join with { Signature = twin.SignBytes(join.Statement.ToArray()) }),
            "not over this statement"
        );
        await site.Holder.RefusesAsync(
            RefusalCode.InputMalformed,
            new ReleaseCall(site.Device("1/5").Sign(join.Statement[..^1].ToArray()))
        );
        await site.Holder.RefusesAsync(
            RefusalCode.JoinMismatch,
            new ReleaseCall(twin.Join(key.Birth.KeyId, said => said with { Session = twin.Session(site.Grid.Now) })),
            "to itself"
        );
        await site.Away.RefusesAsync(RefusalCode.KeyUnknown, new ReleaseCall(join));
        using (Moment.Closed(key.Seed))
        {
            await site.Holder.RefusesAsync(RefusalCode.KeyUnknown, new ReleaseCall(join), "destroyed");
            await site.Holder.RefusesAsync(RefusalCode.KeyUnknown, new CheckKeyCall(key.Hash), "destroyed");
        }

        await site.Holder.AskAsync(new ReleaseCall(join));
    }

    [Fact]
    public async Task A_joiner_takes_what_another_member_has_sealed_to_it_under_a_free_name()
    {
        var (key, port) = (await KeyAsync(), site.Outsider.Inside);

        await RefusesAsync(RefusalCode.InputMalformed, said => said with { Statement = said.Statement[..^1] });
        await RefusesAsync(
            RefusalCode.JoinMismatch,
            said => said with { Signature = site.Device("1/1").SignBytes(said.Statement.ToArray()) },
            "not over this statement"
        );
        await RefusesAsync(RefusalCode.JoinMismatch, said => As(site.Device("1/5"), said), "from itself");
        await RefusesAsync(RefusalCode.JoinMismatch, said => As(site.Device("1/2"), said), "does not open");

        var (another, liar) = (await KeyAsync(), site.Device("1/2"));
        await RefusesAsync(RefusalCode.JoinMismatch, said => As(liar, said, another.Birth.KeyId), "another key was asked for");
        using (Moment.Closed(CorePort.Field<Leased<P256AgreementKey>>(port.Services.SessionKeys.Current(port.State.Identity!), "_key")))
            await RefusesAsync(RefusalCode.JoinMismatch, said => said, "is gone");
        await site.Outsider.CreateKeyAsync(key.Birth.KeyId.ToString());
        await RefusesAsync(RefusalCode.KeyExists, said => said, "another key");

        async Task RefusesAsync(RefusalCode code, Func<SignedStatement, SignedStatement> change, string saying = "") =>
            await site.Outsider.RefusesAsync(code, new AcceptCall(change(await ReleasedAsync(key))), saying);

        static SignedStatement As(LyingDevice device, SignedStatement said, KeyId? name = null)
        {
            var release = ReleaseStatement.Parse(said.Statement.Span).Value;
            return device.Sign(
                (
                    release with
                    {
                        Header = release.Header with
                        {
                            KeyId = name ?? release.Header.KeyId,
                            Holder = device.Node,
                            HolderCertificate = Hash256.Sha256(device.Certificate.Span),
                        },
                    }
                ).ToBytes()
            );
        }
    }

    [Fact]
    public async Task Membership_room_and_name_are_looked_at_again_when_the_key_is_taken()
    {
        var (key, port) = (await KeyAsync(), site.Outsider.Inside);
        var (duplication, call) = (
            CorePort.Field<Duplication>(port.Module<DuplicationModule>(), "_duplication"),
            new AcceptCall(await ReleasedAsync(key))
        );
        var release = duplication.Check(call, port.State).Value;
        using var opened = release.Key;

        Refused.With(
            RefusalCode.NodeNotMember,
            duplication.Take(call, release, port.State with { Membership = TestGrid.Membership([1, 2]) })
        );
        Refused.With(
            RefusalCode.NodeNotMember,
            duplication.Take(call, release, port.State with { Membership = TestGrid.Membership([2, 5]) })
        );
        Refused.With(RefusalCode.InputTooLarge, duplication.Take(call, release, HolderSite.Full(port.State, key)));
        await site.Outsider.CreateKeyAsync(key.Birth.KeyId.ToString());
        Refused.With(RefusalCode.KeyExists, duplication.Take(call, release, port.State));
    }

    [Fact]
    public async Task What_a_joiner_says_that_it_is_was_said_by_it_just_now_for_this_copy()
    {
        var (key, device) = (await KeyAsync(), site.Device("1/5"));
        var said = new Attestation(device.Node, "software", "1", key.Hash, device.Holder.Device, site.Grid.Now, key.Hash.ToArray());
        using var demanding = site.Holder.Inside.Showing(state =>
            state with
            {
                Membership = state.Membership! with { Adapters = ["software"] },
            }
        );

        await site.Holder.RefusesAsync(RefusalCode.InputMalformed, Saying(said.ToBytes()[..^1]));
        Attestation[] others =
        [
            said with
            {
                Node = site.Away.Id,
            },
            said with
            {
                DeviceKey = key.Hash,
            },
            said with
            {
                Nonce = new byte[32],
            },
            said with
            {
                Time = said.Time.AddHours(-1),
            },
        ];
        foreach (var other in others)
            await site.Holder.RefusesAsync(RefusalCode.NodeUnattested, Saying(other.ToBytes()));
        await site.Holder.AskAsync(Saying(said.ToBytes()));

        ReleaseCall Saying(byte[] attestation) =>
            new(
                device.Sign(new JoinStatement(device.Node, key.Hash, key.Birth.KeyId, device.Session(site.Grid.Now), attestation).ToBytes())
            );
    }

    [Fact]
    public async Task A_copy_does_not_replace_a_policy_by_another_of_its_number()
    {
        var key = await KeyAsync();
        var first = key.Policies.Current;
        await site.Outsider.AskAsync(new AcceptCall(await ReleasedAsync(key)));
        foreach (var (node, path) in new[] { (site.Holder, "m/1"), (site.Outsider, "m/2") })
        {
            var next = TestGrid.Policy(first.KeyId, 2, site.Grid.Admins, first, path);
            await node.AskAsync(site.Grid.Approved(site.Grid.ChangePolicy(key.Hash, first, next), next.ToUtf8()));
        }

        await site.Outsider.RefusesAsync(RefusalCode.StateConflict, new AcceptCall(await ReleasedAsync(key)), "different policies");
    }

    private async Task<VaultKey> KeyAsync() => site.Holder.Inside.Key((await site.Holder.CreateKeyAsync(site.NextName())).Key);

    private async Task<SignedStatement> ReleasedAsync(VaultKey key) =>
        await site.Holder.AskAsync(new ReleaseCall(await site.Outsider.AskAsync(new JoinCall(key.Birth.KeyId))));
}
