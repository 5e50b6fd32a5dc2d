using System.Reflection;
using VaultGrid.Protocols.Frost;
using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Enclave.Tests;

/// <summary>
/// What a coordinator brings to be put together is wrong in one thing: no signature comes of it, and no holder is blamed.
/// </summary>
public sealed class AggregationGuardTests(HolderSite site) : IClassFixture<HolderSite>
{
    [Fact]
    public async Task Key_plan_request_and_packets_belong_together()
    {
        var (key, good) = await SignedAsync(KeyKind.FrostSecp256k1, FrostProtocol.Name);
        var (plan, packets) = (good.Plan, good.Packets);
        var root = (await site.Holder.CreateKeyAsync(site.NextName())).Key;

        await site.Outsider.RefusesAsync(RefusalCode.KeyUnknown, good);
        await site.Holder.RefusesAsync(RefusalCode.KeyUnknown, good with { Plan = plan with { Key = root } }, "no shared key");
        await site.Holder.RefusesAsync(RefusalCode.RequestMalformed, good with { Request = new byte[1] });
        await MismatchAsync(good with { Plan = plan with { Purpose = SessionPurpose.Presign } }, "purpose and subject");
        await MismatchAsync(good with { Plan = plan with { ShareVersion = 2 } }, "shares of version 1");
        await MismatchAsync(
            good with
            {
                Plan = plan with { Participants = [plan.Participants[0], await site.Outsider.AskAsync(new SessionKeyCall())] },
            },
            "holds no share"
        );
        await MismatchAsync(good with { Plan = plan with { Protocol = BlsSessions.ProtocolName }, Packets = [] }, "of this protocol");
        await MismatchAsync(good with { Packets = [packets[0] with { Receiver = 1 }, .. packets.Skip(1)] }, "for the coordinator");
        await MismatchAsync(good with { Packets = [.. packets, packets[0]] }, "came twice");
        await MismatchAsync(good with { Packets = [.. packets.Skip(1)] }, "can't be put together");
        await MismatchAsync(good with { Packets = [.. packets.SkipLast(1)] }, "can't be put together");

        var hardened = site.Grid.Sign(
            key.Key,
            HolderSite.PolicyOf(key),
            new SigningSubject.Message(KeyKind.FrostSecp256k1.Algorithm()!.Value, new byte[32], null),
            "m/0'"
        );
        await site.Holder.RefusesAsync(RefusalCode.InputUnsupported, good with { Request = RequestDocument.Of(hardened).Utf8 });
        Refused.With(
            RefusalCode.InputMalformed,
            SharedAccounts.Derive(
                FrostSuite.Taproot,
                site.Holder.Inside.Key(key.Key).Shared!.Key,
                new ApprovedMessage(key.Key, [1], DerivationPath.Master, "?")
            )
        );
    }

    [Fact]
    public async Task Too_few_parts_make_no_signature()
    {
        var (_, good) = await SignedAsync(KeyKind.Bls, BlsSessions.ProtocolName);
        await MismatchAsync(good with { Packets = [good.Packets[0]] }, "too few");
    }

    [Fact]
    public async Task A_share_without_a_commitment_is_nobodys_fault()
    {
        var (key, two) = await SignedAsync(KeyKind.FrostSecp256k1, FrostProtocol.Name);
        var (_, three) = await SignedAsync(KeyKind.FrostSecp256k1, FrostProtocol.Name, count: 3);
        var messages = two
            .Packets.Append(three.Packets[^1])
            .Select(packet => RoundMessage.Parse(new WireReader(packet.Body.Span).Bytes(SessionPacket.BodyLimit)).Value)
            .ToList();
        var (shared, asked) = (
            site.Holder.Inside.Key(key.Key).Shared!.Key,
            SessionApproval.Audited((SessionSubject.Audit)messages[0].Header.Subject)
        );

        // Past the check of headers: honest signers answer only for all of a session's commitments.
        var frost = typeof(SharedAggregation).GetMethod("Frost", BindingFlags.Static | BindingFlags.NonPublic)!;
        var outcome = frost.Invoke(
            null,
            [KeyKind.FrostSecp256k1.Suite(), shared, asked, messages, shared.Parameters.Indices.ToArray(), new List<SessionPeer>()]
        );
        Refused.With(RefusalCode.SessionMismatch, (Outcome<AggregateAnswer>)outcome!, "a share no signer");
    }

    private Task MismatchAsync(AggregateCall call, string saying) => site.Holder.RefusesAsync(RefusalCode.SessionMismatch, call, saying);

    private async Task<(TestCeremony Key, AggregateCall Call)> SignedAsync(KeyKind kind, string protocol, int count = 2)
    {
        var (key, signers) = (await site.Generate(kind).RunAsync(), HolderSite.Holders[..count]);
        var session = await new SharedSession(site.Shared, key.Certified, protocol, signers).PlanAsync(SessionPurpose.Audit, new byte[1]);
        var packets = (await session.OpenAsync(default)).Commitments.ToList();
        foreach (var signer in protocol == FrostProtocol.Name ? signers : [])
            packets.AddRange((await site.Shared[signer].AskAsync(session.Step(signer, default))).Packets);
        var call = new AggregateCall(session.Plan, default, packets);
        Assert.False((await site.Holder.AskAsync(call)).Signature.IsEmpty);
        return (key, call);
    }
}
