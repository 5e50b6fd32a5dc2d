using VaultGrid.Crypto.Groups;
using VaultGrid.Protocols.Dkls;
using VaultGrid.Protocols.Sessions;
using VaultGrid.Protocols.Tests.Dealing;
using static VaultGrid.Protocols.Tests.Dkls.Lies;

namespace VaultGrid.Protocols.Tests.Dkls;

/// <summary>What is no lie about one field (<see cref="LieTableTests"/>): split views, false parts, and the coordinator's tricks.</summary>
[Long]
public sealed class CheatingTests : IDisposable
{
    private static readonly PrimeGroup Group = PrimeGroup.Secp256k1;

    private readonly Holders _holders = new Holders().Linked(1, 2, 3);

    public void Dispose() => _holders.Dispose();

    [Fact]
    public void Share_from_before_a_refresh_fails_the_key_check()
    {
        using var secret = Ceremonies.Secret(_holders.Shares.Values.Take(2).ToDictionary(share => share.Index));
        using var refreshed = SecretPolynomial.WithConstant(secret, 1);
        _holders.Shares[1] = Ceremonies.Shares(refreshed, 3, 1)[new(1)];
        using var session = Begin().RunUpTo(DklsRound.Inputs);
        Faults.AssertAccuses(session.Step(0, DklsRound.Inputs), DklsCheck.Key, 2);
    }

    [Theory]
    [InlineData("request")]
    [InlineData("digest")]
    [InlineData("path")]
    public void Signers_with_different_requests_accuse_nobody(string differing)
    {
        using var session = new Session(_holders, [1, 2], null).RunUpTo(DklsRound.Inputs);
        var (one, other) = (Session.NewRequest("m/1"), Session.NewRequest("m/2"));
        Assert.Null(session.Ask(0, one));
        Assert.Null(
            session.Ask(
                1,
                new(
                    (differing == "request" ? other : one).Approval,
                    (differing == "digest" ? other : one).Message,
                    (differing == "path" ? other : one).Path
                )
            )
        );
        Assert.All(session.Places, place => Faults.AssertNamesNobody(session.Step(place, DklsRound.Inputs), RefusalCode.RequestConflict));
        Assert.True(_holders.HasLink(1, 2) && _holders.HasLink(2, 1));
    }

    [Fact]
    public void Signers_that_were_sent_different_commitments_accuse_nobody()
    {
        // Holder 3 runs the session twice: once for place 0, and once for place 1.
        using var holders = new Holders(7, 2).Linked(1, 2, 3);
        using var session = new Session(holders, [1, 2, 3], Session.NewRequest());
        using var twin = session.Open(2);
        session.Replace(DklsRound.Extension, 2, 1, _ => twin.Opening[1].Body.ToArray());
        session.Run(DklsRound.Extension);
        session.Replace(DklsRound.Answer, 2, 1, _ => twin.Receive(session.Input(DklsRound.Extension, 2)).Send[1].Body.ToArray());
        Assert.Null(session.Step(0, DklsRound.Answer));
        Assert.Null(session.Step(1, DklsRound.Answer));

        // Its last message has the view of place 0, so only the honest peer's differs.
        session.Sent.Add(new(session.Header, DklsRound.Inputs, 2, 0, session.Header.Hash, session.Message(DklsRound.Inputs, 0, 2).Body));
        Faults.AssertNamesNobody(session.Step(0, DklsRound.Inputs), RefusalCode.RequestConflict);
        Assert.Equal(2, holders.Links[1].Count);
    }

    [Fact]
    public void Peer_with_another_link_is_not_accused()
    {
        _holders.Keep(2, 1, Holders.CopyOfLink(2, 3));
        using var session = Begin();
        Faults.AssertUnlinked(session.Step(0, DklsRound.Extension), place: 1);
        Assert.True(_holders.HasLink(1, 2));
    }

    [Theory]
    [InlineData("missing")]
    [InlineData("twice")]
    [InlineData("own")]
    [InlineData("session")]
    [InlineData("round")]
    [InlineData("step")]
    [InlineData("receiver")]
    [InlineData("answers")]
    [InlineData("request")]
    public void Misplaced_input_ends_the_session_and_names_nobody(string mistake)
    {
        using var session = Begin();
        using var other = Begin();
        var (input, header) = (session.Input(DklsRound.Extension, 0), session.Header);
        var body = input.Messages[0].Body;
        input = mistake switch
        {
            "missing" => input with { Messages = [] },
            "twice" => input with { Messages = [.. input.Messages, .. input.Messages] },
            "own" => input with { Messages = [new(header, 1, 0, 0, header.Hash, body)] },
            "session" => input with { Messages = [new(other.Header, 1, 1, 0, header.Hash, body)] },
            "round" => input with { Messages = [new(header, 2, 1, 0, header.Hash, body)] },
            "step" => input with { Round = DklsRound.Answer },
            "receiver" => input with { Messages = [new(header, 1, 1, RoundMessage.Coordinator, header.Hash, body)] },
            "answers" => input with { Messages = [new(header, 1, 1, 0, default, body)] },
            _ => input with { Approved = session.Request },
        };
        Faults.AssertNamesNobody(session.Step(0, input), RefusalCode.SessionMismatch);
        Assert.True(session.Runs[0].HasEnded);
        Assert.True(_holders.HasLink(1, 2));
    }

    [Fact]
    public void Another_psi_gives_parts_whose_sum_is_refused()
    {
        using var session = Begin().RunUpTo(DklsRound.Inputs);
        session.Replace(DklsRound.Inputs, 1, 0, body => PlusOne(Psi)(Group, body));
        Assert.NotNull(EcdsaParts.Sum(session.Run(DklsRound.Inputs).Parts, new(session.Request!.Message)).Refusal);
    }

    [Theory]
    [InlineData("minus s")]
    [InlineData("zero s")]
    [InlineData("zero u")]
    [InlineData("another w")]
    [InlineData("another R")]
    [InlineData("another key")]
    [InlineData("order")]
    [InlineData("cut")]
    [InlineData("extended")]
    public void Bad_part_gives_no_signature(string lie)
    {
        const int U = 66;
        const int W = 98;
        using var session = Begin().RunUpTo(DklsRound.Part);
        var (honest, own, digest) = (session.Parts[0].ToArray(), session.Parts[1].ToArray(), new Hash256(session.Request!.Message));
        Assert.Null(EcdsaParts.Sum([honest, own], digest).Refusal);
        var bad = lie switch
        {
            "minus s" => With(own, W, (-(At(honest, W) + At(own, W)) - At(honest, W)).Bytes),
            "zero s" => With(own, W, (-At(honest, W)).Bytes),
            "zero u" => With(own, U, (-At(honest, U)).Bytes),
            "another w" => PlusOne(W)(Group, own),
            "another R" => With(own, 0, Group.Generator.Bytes),
            "another key" => With(own, 33, Group.Generator.Bytes),
            "order" => Order(U)(Group, own),
            "cut" => own[..40],
            _ => [.. own, 0],
        };
        Assert.Equal(RefusalCode.InputMalformed, EcdsaParts.Sum([honest, bad], digest).Refusal?.Code);
    }

    private static PublicScalar At(byte[] body, int at) => ScalarAt(Group, body, at);

    private Session Begin() => new(_holders, [1, 2], Session.NewRequest());
}
