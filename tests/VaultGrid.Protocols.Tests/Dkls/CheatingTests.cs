using VaultGrid.Crypto.Groups;
using VaultGrid.Protocols.Dkls;
using VaultGrid.Protocols.Sessions;
using VaultGrid.Protocols.Tests.Dealing;

namespace VaultGrid.Protocols.Tests.Dkls;

/// <summary>Holder 1, at place 0, is honest. Holder 2, at place 1, lies, or the coordinator does.</summary>
public sealed class CheatingTests : IDisposable
{
    private static readonly PrimeGroup Group = PrimeGroup.Secp256k1;
    private static readonly byte[] Order = Convert.FromHexString("fffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141");

    private readonly Holders _holders = new Holders().Linked(1, 2, 3);

    public void Dispose() => _holders.Dispose();

    [Fact]
    public void Other_choices_in_64_columns_fail_the_extension_check()
    {
        // With wrong seeds, Bob's own code makes a message that is consistent in all else.
        var link = Holders.CopyOfLink(2, 1);
        for (var c = 0; c < 64; c++)
            link.Ones.Span[c * LinkSecrets.SeedLength] ^= 1;
        _holders.Keep(2, 1, link);
        AssertCaught(DklsRound.Extension, DklsCheck.Extension, body => body);
    }

    [Fact]
    public void Extension_of_another_session_fails_the_extension_check()
    {
        using var earlier = Begin();
        AssertCaught(DklsRound.Extension, DklsCheck.Extension, _ => earlier.Message(DklsRound.Extension, 1, 0).Body.ToArray());
    }

    [Fact]
    public void Reflected_extension_fails_the_extension_check()
    {
        using var session = Begin();
        session.Replace(DklsRound.Extension, 1, 0, _ => session.Message(DklsRound.Extension, 0, 1).Body.ToArray());
        Faults.AssertAccuses(session.Step(0, DklsRound.Extension), DklsCheck.Extension, 2);
    }

    [Fact]
    public void Another_alpha_in_64_rows_fails_the_rows_check() =>
        AssertCaught(DklsRound.Answer, DklsCheck.Rows, body => Enumerable.Range(0, 64).Aggregate(body, (q, m) => PlusOne(q, m * 96)));

    [Fact]
    public void Another_v_fails_the_rows_check() => AssertCaught(DklsRound.Answer, DklsCheck.Rows, body => PlusOne(body, body.Length - 64));

    [Fact]
    public void Another_gamma_of_the_nonce_fails_the_input_check() =>
        AssertCaught(DklsCheck.Input, inputs => inputs with { Nonce = inputs.Nonce with { Offset = inputs.Nonce.Offset + Group.One } });

    [Fact]
    public void Another_gamma_of_the_key_fails_the_input_check() =>
        AssertCaught(DklsCheck.Input, inputs => inputs with { Key = inputs.Key with { Offset = inputs.Key.Offset + Group.One } });

    [Fact]
    public void Another_nonce_than_was_committed_fails_the_opening_check() =>
        AssertCaught(DklsCheck.Opening, inputs => inputs with { Nonce = PlusOne(inputs.Nonce) });

    [Fact]
    public void Another_share_fails_the_key_check_which_accuses_all_peers()
    {
        using var holders = new Holders(7, 2).Linked(1, 2, 3);
        using var session = new Session(holders, [1, 2, 3], Session.NewRequest()).RunUpTo(DklsRound.Inputs);
        session.Replace(DklsRound.Inputs, 1, 0, Change(inputs => inputs with { Key = PlusOne(inputs.Key) }));
        Faults.AssertAccuses(session.Step(0, DklsRound.Inputs), DklsCheck.Key, 2, 3);
        Assert.Equal(2, holders.Links[1].Count);
    }

    [Fact]
    public void Share_from_before_a_refresh_fails_the_key_check()
    {
        using var secret = Ceremonies.Secret(_holders.Shares.Values.Take(2).ToDictionary(share => share.Index));
        using var refreshed = SecretPolynomial.WithConstant(secret, 1);
        _holders.Shares[1] = Ceremonies.Shares(refreshed, 3, 1)[new(1)];
        using var session = Begin().RunUpTo(DklsRound.Inputs);
        Faults.AssertAccuses(session.Step(0, DklsRound.Inputs), DklsCheck.Key, 2);
    }

    [Fact]
    public void Of_two_peers_only_the_liar_is_named_and_loses_its_link()
    {
        using var holders = new Holders(7, 2).Linked(1, 2, 3);
        using var session = new Session(holders, [1, 2, 3], Session.NewRequest()).RunUpTo(DklsRound.Answer);
        session.Replace(DklsRound.Answer, 2, 0, body => PlusOne(body, 0));
        Faults.AssertAccuses(session.Step(0, DklsRound.Answer), DklsCheck.Rows, 3);
        Assert.Equal((true, false), (holders.HasLink(1, 2), holders.HasLink(1, 3)));
    }

    [Theory]
    [InlineData(DklsRound.Extension)]
    [InlineData(DklsRound.Answer)]
    [InlineData(DklsRound.Inputs)]
    public void Body_of_another_length_is_malformed(byte round)
    {
        AssertCaught(round, DklsCheck.Form, _ => []);
        _holders.Linked(1, 2);
        AssertCaught(round, DklsCheck.Form, body => body[..^1]);
        _holders.Linked(1, 2);
        AssertCaught(round, DklsCheck.Form, body => [.. body, 0]);
    }

    [Theory]
    [InlineData(DklsRound.Extension, 64)] // z
    [InlineData(DklsRound.Answer, 0)] // Q_0
    [InlineData(DklsRound.Answer, 67_552)] // Q_703
    [InlineData(DklsRound.Answer, 67_584)] // v
    [InlineData(DklsRound.Inputs, 130)] // γ1
    [InlineData(DklsRound.Inputs, 162)] // γ2
    [InlineData(DklsRound.Inputs, 194)] // ψ
    public void Order_in_place_of_a_scalar_is_malformed(byte round, int at) =>
        AssertCaught(round, DklsCheck.Form, body => With(body, at, Order));

    [Theory]
    [InlineData(64)] // R_j
    [InlineData(97)] // X_j
    [InlineData(226)] // Γ1
    [InlineData(259)] // Γ2
    public void Identity_or_no_point_is_malformed(int at)
    {
        AssertCaught(DklsRound.Inputs, DklsCheck.Form, body => With(body, at, new byte[33]));
        _holders.Linked(1, 2);
        AssertCaught(DklsRound.Inputs, DklsCheck.Form, body => With(body, at, [2, .. new byte[31], 5]));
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
        session.Replace(DklsRound.Inputs, 1, 0, Change(inputs => inputs with { Psi = inputs.Psi + Group.One }));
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
            "another w" => PlusOne(own, W),
            "another R" => With(own, 0, Group.Generator.Bytes),
            "another key" => With(own, 33, Group.Generator.Bytes),
            "order" => With(own, U, Order),
            "cut" => own[..40],
            _ => [.. own, 0],
        };
        Assert.Equal(RefusalCode.InputMalformed, EcdsaParts.Sum([honest, bad], digest).Refusal?.Code);
    }

    private static PublicScalar At(byte[] body, int at) => Group.DecodeScalar(body.AsSpan(at, 32)).Value;

    private static byte[] With(byte[] body, int at, ReadOnlySpan<byte> bytes) => [.. body[..at], .. bytes, .. body[(at + bytes.Length)..]];

    private static byte[] PlusOne(byte[] body, int at) => With(body, at, (At(body, at) + Group.One).Bytes);

    // Another input, with a γ that fits it: this passes the input check.
    private static MaskedInput PlusOne(MaskedInput input) =>
        input with
        {
            Point = input.Point + Group.Generator,
            Offset = input.Offset + Group.One,
        };

    private static Func<byte[], byte[]> Change(Func<InputsMessage, InputsMessage> change) =>
        body => change(InputsMessage.From(Group, body)!).ToBytes();

    private Session Begin() => new(_holders, [1, 2], Session.NewRequest());

    private void AssertCaught(DklsCheck check, Func<InputsMessage, InputsMessage> change) =>
        AssertCaught(DklsRound.Inputs, check, Change(change));

    private void AssertCaught(byte round, DklsCheck check, Func<byte[], byte[]> change)
    {
        using var session = Begin().RunUpTo(round);
        session.Replace(round, 1, 0, change);
        Faults.AssertAccuses(session.Step(0, round), check, 2);
        Assert.True(session.Runs[0].HasEnded);
        Assert.Equal((false, true), (_holders.HasLink(1, 2), _holders.HasLink(1, 3)));
    }
}
