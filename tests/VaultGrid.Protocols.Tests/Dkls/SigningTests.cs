using System.Security.Cryptography;
using VaultGrid.Crypto.Groups;
using VaultGrid.Protocols.Dkls;
using VaultGrid.Protocols.Sessions;
using VaultGrid.Protocols.Tests.Dealing;

namespace VaultGrid.Protocols.Tests.Dkls;

public sealed class SigningTests
{
    [Theory]
    [InlineData(3, 1, 3)]
    [InlineData(4, 1, 6)]
    [InlineData(7, 2, 35)]
    public void Every_set_of_signers_makes_a_signature_that_OpenSSL_verifies(int n, int f, int sets)
    {
        using var holders = new Holders(n, f).Linked([.. Enumerable.Range(1, n)]);
        var all = holders.SetsOfSigners();
        Assert.Equal(sets, all.Count);

        foreach (var (number, signers) in all.Index())
        {
            // Places are not in the order of the shares.
            if (number % 2 == 1)
                Array.Reverse(signers);
            var request = Session.NewRequest(number % 3 == 0 ? "m" : $"m/0/{number}");
            using var session = new Session(holders, signers, request).RunUpTo(DklsRound.Part);
            AssertSigned(holders, session, request);
        }
    }

    [Fact]
    public void Bodies_have_the_lengths_of_the_specification()
    {
        using var holders = new Holders().Linked(1, 2);
        using var session = new Session(holders, [1, 2], Session.NewRequest()).RunUpTo(DklsRound.Part);
        Assert.Equal([14_488, 67_648, 292, 130], session.Sent.Where(message => message.Sender == 0).Select(message => message.Body.Length));
        Assert.All(session.Sent, message => Assert.Equal(message.Hash, RoundMessage.Parse(message.Bytes).Value.Hash));
    }

    [Fact]
    public void Prepared_session_shows_no_nonce_point_before_its_request()
    {
        using var holders = new Holders().Linked(1, 3);
        using var session = new Session(holders, [1, 3], null).RunUpTo(DklsRound.Inputs);
        var prepared = session.Sent.ToList();
        Assert.Equal([1, 1, 2, 2], prepared.Select(message => (int)message.Round));

        var request = Session.NewRequest("m/7");
        Assert.All(session.Places, place => Assert.Null(session.Ask(place, request)));
        AssertSigned(holders, session.Run(DklsRound.Inputs), request);
        foreach (var message in session.Sent.Where(message => message.Round == DklsRound.Inputs))
        {
            var inputs = InputsMessage.From(PrimeGroup.Secp256k1, message.Body)!;
            Assert.All(prepared, earlier => Assert.Equal(-1, earlier.Body.IndexOf(inputs.Nonce.Point.Bytes[1..])));
            Assert.All(prepared, earlier => Assert.Equal(-1, earlier.Body.IndexOf(inputs.Salt.AsSpan())));
        }
    }

    [Fact]
    public void Prepared_session_goes_on_only_with_a_request()
    {
        using var holders = new Holders().Linked(1, 3);
        using var session = new Session(holders, [1, 3], null).RunUpTo(DklsRound.Inputs);
        Assert.Null(session.Ask(1, Session.NewRequest()));
        Faults.AssertNamesNobody(session.Step(0, DklsRound.Inputs), RefusalCode.SessionMismatch);
    }

    [Fact]
    public void Prepared_session_spends_its_nonce_on_one_request()
    {
        using var holders = new Holders().Linked(1, 2);
        var witness = new Witness();
        using var session = new Session(holders, [1, 2], null) { Witness = witness }.RunUpTo(DklsRound.Inputs);
        var request = Session.NewRequest();
        Assert.Null(session.Ask(0, request));
        Assert.Null(session.Ask(0, request));
        Assert.Equal(session.Sent[^2].Hash, session.Sent[^1].Hash);

        Faults.AssertNamesNobody(session.Ask(0, Session.NewRequest()), RefusalCode.RequestConflict);
        Assert.True(session.Runs[0].HasEnded);
        var (nonce, approval) = Assert.Single(witness.Nonces);
        Assert.Equal(InputsMessage.From(PrimeGroup.Secp256k1, session.Sent[^1].Body)!.Nonce.Point.Bytes, nonce);
        Assert.Equal(request.Approval, approval);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(1, 2, 3)]
    [InlineData(1, 1)]
    [InlineData(1, 5)]
    [InlineData(2, 3)]
    public void Only_f_plus_one_distinct_holders_open_a_session(params int[] signers)
    {
        using var holders = new Holders(4, 1).Linked(1, 2, 3);
        Assert.Equal(RefusalCode.InputMalformed, Open(holders, Holders.Header(DklsProtocol.Name, signers), null));
    }

    [Fact]
    public void Session_that_does_not_fit_is_refused_at_its_opening()
    {
        using var holders = new Holders().Linked(1, 2);
        var request = Session.NewRequest();
        var header = Holders.Header(DklsProtocol.Name, [1, 2], new SessionSubject.Request(request.Approval));
        Assert.Null(Open(holders, header, request));

        Assert.Equal(RefusalCode.StateConflict, Open(holders, Holders.Header(LinkProtocol.Name, [1, 2]), null));
        Assert.Equal(RefusalCode.StateConflict, Open(holders, Holders.Header(DklsProtocol.Name, [1, 2], version: 2), null));
        Assert.Equal(RefusalCode.RequestConflict, Open(holders, header, Session.NewRequest()));
        Assert.Equal(RefusalCode.RequestConflict, Open(holders, header, null));
        ApprovedMessage[] unsignable =
        [
            new(request.Approval, request.Message, DerivationPath.Parse("m/44'").Value),
            new(request.Approval, request.Message[1..], request.Path),
            new(request.Approval, request.Message, request.Path, "key-path"),
        ];
        Assert.All(unsignable, other => Assert.Equal(RefusalCode.InputUnsupported, Open(holders, header, other)));

        holders.Shares[1] = Ceremonies.Shares(PrimeGroup.Ed25519, 3, 1)[new(1)];
        Assert.Equal(RefusalCode.InputUnsupported, Open(holders, header, request));
    }

    [Fact]
    public void Session_without_one_of_its_links_ends_at_once_and_holds_no_other()
    {
        using var holders = new Holders(7, 2);
        var link = Holders.CopyOfLink(1, 2);
        holders.Keep(1, 2, link);
        using var session = new Session(holders, [1, 2, 3], null);
        Faults.AssertUnlinked(session.Runs[0].Fault, place: 2);
        Assert.Empty(session.Sent);

        holders.Links[1].Dispose();
        Assert.True(link.Delta.Handle.IsClosed);
    }

    [Fact]
    public void Long_messages_are_repeated_until_the_next_step_and_then_dropped()
    {
        using var holders = new Holders().Linked(1, 2);
        using var session = new Session(holders, [1, 2], Session.NewRequest()).RunUpTo(DklsRound.Answer);
        var (run, answer) = (session.Runs[0], session.Message(DklsRound.Answer, 0, 1));
        Assert.Empty(run.Opening);
        Assert.Same(answer, run.Receive(session.Input(DklsRound.Extension, 0)).Send.Single());

        session.Run(DklsRound.Answer);
        Assert.False(run.Keeps(answer.Hash));
        Assert.Empty(run.Receive(session.Input(DklsRound.Extension, 0)).Send);
        AssertSigned(holders, session.Run(DklsRound.Inputs), session.Request!);
        Assert.True(run.Keeps(session.Message(DklsRound.Inputs, 0, 1).Hash));
    }

    [Fact]
    public void Stuck_generator_gives_other_values_for_each_share_session_name_and_index()
    {
        using var holders = new Holders();
        using var stuck = new StuckGenerator();
        var (session, other) = (Tagged.Hash("test", [1]), Tagged.Hash("test", [2]));
        string[] drawn =
        [
            Draw(1, session, "b", 0),
            Draw(2, session, "b", 0),
            Draw(1, other, "b", 0),
            Draw(1, session, "z", 0),
            Draw(1, session, "b", 1),
            Draw(1, session, "b", null),
        ];
        Assert.Distinct(drawn);

        string Draw(int holder, Hash256 sid, string name, int? index)
        {
            using var bytes = new HedgedDraws(holders.Shares[holder], sid, stuck).Bytes(name, 16, index);
            return Hex.Encode(bytes.Span);
        }
    }

    private static RefusalCode? Open(Holders holders, SessionHeader header, ApprovedMessage? request)
    {
        DklsHolder[] signers = [.. header.Participants.Select(participant => Holders.Holder((int)participant.Node))];
        if (
            !DklsProtocol
                .Open(holders.Shares[1], holders.Links[1], header, 0, signers, request, Holders.Random)
                .Is(out var step, out var refusal)
        )
            return refusal.Code;
        new SessionRun(step).Dispose();
        return null;
    }

    private static void AssertSigned(Holders holders, Session session, ApprovedMessage request)
    {
        Assert.All(session.Runs, run => Assert.True(run.HasEnded));
        var (signature, key) = EcdsaParts.Sum(session.Parts, new(request.Message)).Value;
        var account = holders.Key.ExtendedPublicKey!.Derive([.. request.Path.Steps]).Value.PublicKey;
        Assert.Equal(account, key);
        Assert.Equal(account, signature.Recover(request.Message).Value);
        Assert.True(signature.IsLowS);

        var point = account.ToUncompressed();
        var parameters = new ECParameters
        {
            Curve = ECCurve.CreateFromValue("1.3.132.0.10"),
            Q = new ECPoint { X = point[1..33], Y = point[33..] },
        };
        using var openSsl = ECDsa.Create(parameters);
        Assert.True(openSsl.VerifyHash(request.Message, signature.Compact));
    }

    private sealed class Witness : INonceWitness
    {
        public List<(byte[] Nonce, Hash256? Approval)> Nonces { get; } = [];

        public void Spent(SessionHeader header, int place, ReadOnlySpan<byte> nonce, Hash256? approval) =>
            Nonces.Add((nonce.ToArray(), approval));
    }

    private sealed class StuckGenerator : RandomNumberGenerator
    {
        public override void GetBytes(byte[] data) => Array.Fill(data, (byte)7);
    }
}
