using System.Collections.Concurrent;
using System.Security.Cryptography;
using VaultGrid.Protocols.Frost;
using VaultGrid.Protocols.Sessions;
using VaultGrid.Protocols.ThresholdEcdsa;

namespace VaultGrid.Enclave.Tests;

/// <summary>Sessions that are opened, or taken on, with one thing wrong.</summary>
public sealed class SessionGuardTests(HolderSite site) : IClassFixture<HolderSite>
{
    [
        Theory,
        InlineData(KeyKind.FrostSecp256k1, FrostProtocol.Name, BlsSessions.ProtocolName),
        InlineData(KeyKind.Bls, BlsSessions.ProtocolName, FrostProtocol.Name)
    ]
    public async Task Holders_sign_with_their_shares_in_the_protocol_of_the_key(KeyKind kind, string protocol, string other)
    {
        var key = await site.MissedAsync(site.Generate(kind));

        await RefusesAsync(RefusalCode.KeyUnknown, await AuditAsync(key, other), "is no key of");
        await RefusesAsync(RefusalCode.KeyUnknown, await AuditAsync(key, protocol) with { Key = HolderSite.Unknown });
        await RefusesAsync(RefusalCode.SessionMismatch, await AuditAsync(key, protocol, "1/5"), "holds no share");
        await RefusesAsync(RefusalCode.SessionMismatch, await AuditAsync(key, protocol, "1/1"), "different holders");
        await RefusesAsync(
            kind == KeyKind.Bls ? RefusalCode.InputUnsupported : RefusalCode.StateConflict,
            await AuditAsync(key, protocol) with
            {
                ProtocolVersion = 2,
            }
        );
        await site.Away.RefusesAsync(RefusalCode.StateConflict, new OpenSessionCall(await AuditAsync(key, protocol, "1/4"), default, []));

        using var random = RandomNumberGenerator.Create();
        var header = site.Holder.Inside.Sessions.Header(await AuditAsync(key, protocol), site.Holder.Inside.State).Value.Header;
        Refused.With(
            RefusalCode.KeyUnknown,
            new EcdsaSessions().Open(site.Holder.Inside.Key(key.Key), header, 0, null, random),
            ThresholdEcdsaProtocol.Name
        );
        if (kind != KeyKind.Bls)
            return;

        await RefusesAsync(
            RefusalCode.SessionMismatch,
            await AuditAsync(key, protocol) with
            {
                Purpose = SessionPurpose.Presign,
                Subject = default,
            },
            "nothing to prepare"
        );
        await site.Holder.RefusesAsync(
            RefusalCode.InputUnsupported,
            Opening(await AuditAsync(key, protocol), Request(key, kind, "m/0/1")),
            "no children"
        );
    }

    [Fact]
    public async Task What_comes_with_a_session_fits_its_purpose()
    {
        var client = new SharedClient(site.Grid);
        var key = await site.Generate(KeyKind.FrostSecp256k1, client.May(KeyOperations.Sign)).RunAsync();
        var (plan, request) = (await AuditAsync(key), Request(key));
        var call = client.Sign(key.Key, Message(KeyKind.FrostSecp256k1)).ToBytes();

        await RefusesAsync(RefusalCode.SessionMismatch, plan with { Purpose = SessionPurpose.Request }, "purpose and subject");
        await site.Holder.RefusesAsync(
            RefusalCode.SessionMismatch,
            new OpenSessionCall(plan, request.Request, request.Approvals),
            "without a request"
        );
        await site.Holder.RefusesAsync(RefusalCode.CallInvalid, Opening(plan, request with { Request = call }), "without approvals");
        await site.Holder.RefusesAsync(RefusalCode.InputMalformed, Opening(plan, new PerformCall(call.AsMemory()[..^1], [], default)));
        await site.Holder.RefusesAsync(RefusalCode.RequestAction, Opening(plan, site.Shared.RefreshRequest(key.Certified)));

        var device = site.Device("1/2");
        await RefusesAsync(
            RefusalCode.InputMalformed,
            plan with
            {
                Participants =
                [
                    plan.Participants[0],
                    device.Sign((device.Session(site.Grid.Now) with { PublicKey = new byte[65] }).ToBytes()),
                ],
            }
        );
        while (site.Holder.Inside.Services.Audits.TryTake())
            continue;
        await RefusesAsync(RefusalCode.AuditRate, plan);
        await site.Holder.AskAsync(Opening(plan, new PerformCall(call, [], default)));
    }

    [Fact]
    public async Task A_packet_is_a_message_of_the_place_that_it_names()
    {
        var (key, device) = (await site.Generate().RunAsync(), site.Device("1/2"));
        var plan = await AuditAsync(key);
        plan = plan with { Participants = [plan.Participants[0], device.Sign(device.Session(site.Grid.Now).ToBytes())] };
        await site.Holder.AskAsync(new OpenSessionCall(plan, default, []));
        var (header, peers) = site.Holder.Inside.Sessions.Header(plan, site.Holder.Inside.State).Value;
        var data = Tagged.Statement("session-packet", [.. header.Bytes, 1, 1, 0]);

        await MismatchAsync(Open(Letter(1, SessionPacket.Coordinator)) with { Round = 2 }, "another round");
        await MismatchAsync(Open([.. Letter(1, SessionPacket.Coordinator), 0]), "it is no message");
        await MismatchAsync(Open(Letter(2, SessionPacket.Coordinator)), "not of this session");
        await MismatchAsync(Sealed([.. Letter(1, 0), 0]), "what was sealed is no message");
        await MismatchAsync(Sealed(Letter(2, 0)), "another place inside");
        await MismatchAsync(Sealed(Letter(1, 0)) with { Session = HolderSite.Unknown }, "not from another participant");
        Assert.False(Live(plan).HasEnded);

        byte[] Letter(byte round, byte receiver)
        {
            var message = new RoundMessage(header, round, 1, receiver, header.Hash, [1]);
            return new WireWriter()
                .Bytes(message.Bytes)
                .Bytes(device.SignBytes(Tagged.Statement("session-message", message.Bytes)))
                .ToArray();
        }

        SessionPacket Open(byte[] letter) => new(plan.Session, 1, 1, SessionPacket.Coordinator, letter);
        SessionPacket Sealed(byte[] letter) => new(plan.Session, 1, 1, 0, SealedBox.Seal(peers[0].SessionKey, data, data, letter));
        Task MismatchAsync(SessionPacket packet, string saying) =>
            site.Holder.RefusesAsync(RefusalCode.SessionMismatch, new StepSessionCall(plan.Session, 1, [packet], default, []), saying);
    }

    [Fact]
    public async Task A_session_that_is_just_being_ended_signs_nothing()
    {
        var (key, port) = (await site.Generate().RunAsync(), site.Holder.Inside);
        var own = port.Services.SessionKeys.Current(port.State.Identity!);
        using (Moment.Closed(CorePort.Field<Leased<P256AgreementKey>>(own, "_key")))
            await RefusesAsync(RefusalCode.SessionUnknown, await AuditAsync(key), "is gone");

        var session = await new SharedSession(site.Shared, key.Certified, FrostProtocol.Name, "1/1", "1/2").PlanAsync(
            SessionPurpose.Presign,
            default
        );
        await session.OpenAsync(default);
        var request = Request(key);
        var step = session.Step("1/1", request.Request, request.Approvals);
        var refresh = site.Refresh(key);
        refresh.Silent.Add("1/1");
        await refresh.RunAsync();

        // The state has moved, and the key's sessions are ended next.
        using (port.Showing(state => state with { Keys = state.Keys.Without(key.Key) }))
            await site.Holder.RefusesAsync(RefusalCode.KeyUnknown, step);
        using (port.Showing(state => state with { Keys = state.Keys.With(site.Away.Inside.Key(key.Key)) }))
            await site.Holder.RefusesAsync(RefusalCode.SessionUnknown, step);
        Live(session.Plan).Dispose();
        await site.Holder.RefusesAsync(RefusalCode.SessionUnknown, step);
        await site.Holder.RefusesAsync(RefusalCode.SessionUnknown, session.Opening(default));
    }

    [Fact]
    public async Task A_session_is_over_with_its_time_before_it_is_swept_away()
    {
        var (plan, clock) = (await AuditAsync(await site.Generate().RunAsync()), site.Holder.Inside.Clock);
        await site.Holder.AskAsync(new OpenSessionCall(plan, default, []));
        var (live, theirs) = (Live(plan), await site.Shared["1/2"].AskAsync(new OpenSessionCall(plan, default, [])));

        using (Moment.Of(clock, "_floor", (clock.Now + SessionTable.Life).UtcTicks + 1))
            Refused.With(
                RefusalCode.SessionUnknown,
                await site.Holder.TryAsync(new StepSessionCall(plan.Session, FrostProtocol.CommitmentRound, theirs.Packets, default, []))
            );
        Refused.With(RefusalCode.SessionUnknown, live.Open(site.Holder.Inside.State.Identity!.Key!));
    }

    [Fact]
    public async Task A_fault_of_the_enclave_itself_names_nobody_and_sends_nothing()
    {
        var port = site.Holder.Inside;
        var cast = port.Sessions.Check(await AuditAsync(await site.Generate().RunAsync()), port.State).Value;
        using var live = new LiveSession(
            cast,
            new SessionOpening(new SessionStep.Aborts(new SessionFault.Enclave()), Stream.Null),
            default,
            port.Clock.Now,
            () => { }
        );

        Refused.With(RefusalCode.EnclaveFault, live.Open(port.State.Identity!.Key!), "withheld");
    }

    [Fact]
    public async Task Of_two_sessions_that_open_under_one_id_at_once_the_first_stays()
    {
        var key = await site.Generate().RunAsync();
        var (first, second) = (await AuditAsync(key), Opening(await AuditAsync(key), Request(key)));
        await site.Holder.AskAsync(new OpenSessionCall(first, default, []));
        var (live, before) = (Live(first), Table.Live);

        var racing = new PausingList<Approval>(second.Approvals, () => Kept[second.Plan.Session] = live);
        Refused.With(RefusalCode.SessionConflict, Table.Open(second with { Approvals = racing }, site.Holder.Inside.Call(second.Kind)));
        Assert.True(Kept.TryRemove(new(second.Plan.Session, live)));
        Assert.Equal(before, Table.Live);
    }

    [Fact]
    public async Task There_is_room_for_so_many_sessions_at_once_and_a_used_up_session_key_is_replaced()
    {
        var (key, port) = (await site.Generate().RunAsync(), site.Holder.Inside);
        var (first, second) = (await AuditAsync(key), await AuditAsync(key));
        Table.Sweep();
        using (Moment.Of(Table, "_taken", SessionTable.Capacity))
            await RefusesAsync(RefusalCode.EnclaveBusy, first, "under way");
        var opened = Enumerable
            .Range(0, SessionKey.MostSessions)
            .Select(number => new Hash256([.. BitConverter.GetBytes(number), .. new byte[28]]))
            .ToHashSet();
        using (Moment.Of(port.Services.SessionKeys.Current(port.State.Identity!), "_sessions", opened))
        {
            await RefusesAsync(RefusalCode.SessionUnknown, second, "used up");
            _ = await site.Holder.AskAsync(new OpenSessionCall(await AuditAsync(key), default, []));
        }
    }

    [Fact]
    public async Task What_an_enclave_said_to_all_is_no_message_to_itself()
    {
        var plan = await AuditAsync(await site.Generate().RunAsync());
        var own = (await site.Holder.AskAsync(new OpenSessionCall(plan, default, []))).Packets;
        await site.Holder.RefusesAsync(
            RefusalCode.SessionMismatch,
            new StepSessionCall(plan.Session, FrostProtocol.CommitmentRound, own, default, []),
            "this enclave's own"
        );
    }

    private SessionTable Table => CorePort.Field<SessionTable>(site.Holder.Inside.Module<SessionModule>(), "_table");

    private ConcurrentDictionary<Hash256, LiveSession> Kept =>
        CorePort.Field<ConcurrentDictionary<Hash256, LiveSession>>(Table, "_sessions");

    private LiveSession Live(SessionPlan plan) => Kept[plan.Session];

    private async Task<SessionPlan> AuditAsync(TestCeremony key, string protocol = FrostProtocol.Name, string with = "1/2")
    {
        // As long as it takes until one more audit is permitted.
        site.Shared.Enclaves.Time.Advance(TimeSpan.FromMilliseconds(250));
        return (
            await new SharedSession(site.Shared, key.Certified, protocol, "1/1", with).PlanAsync(SessionPurpose.Audit, new byte[1])
        ).Plan;
    }

    private static SigningSubject.Message Message(KeyKind kind) => new(kind.Algorithm()!.Value, new byte[32], null);

    private PerformCall Request(TestCeremony key, KeyKind kind = KeyKind.FrostSecp256k1, string path = "m") =>
        site.Grid.Approved(site.Grid.Sign(key.Key, HolderSite.PolicyOf(key), Message(kind), path));

    private static OpenSessionCall Opening(SessionPlan plan, PerformCall request) =>
        new(
            plan with
            {
                Purpose = SessionPurpose.Request,
                Subject = Hash256.Sha256(request.Request.Span).ToArray(),
            },
            request.Request,
            request.Approvals
        );

    private async Task RefusesAsync(RefusalCode code, SessionPlan plan, string saying = "")
    {
        var before = Table.Live;
        await site.Holder.RefusesAsync(code, new OpenSessionCall(plan, default, []), saying);
        Assert.Equal(before, Table.Live);
    }
}
