using System.Security.Cryptography;
using VaultGrid.Protocols.Dkls;
using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Protocols.Tests.Dkls;

/// <summary>One signing session, with the test as its coordinator.</summary>
internal sealed class Session : IDisposable
{
    private readonly Holders _holders;
    private readonly int[] _signers;

    /// <param name="holders">The key.</param>
    /// <param name="signers">Their share indices, by place.</param>
    /// <param name="request">Null to prepare the session.</param>
    /// <param name="id">Null for a random one.</param>
    public Session(Holders holders, int[] signers, ApprovedMessage? request, Hash256? id = null)
    {
        (_holders, _signers, Request) = (holders, signers, request);
        Header = Holders.Header(
            DklsProtocol.Name,
            signers,
            request is null ? null : new SessionSubject.Request(request.Approval),
            holders.Key.Version,
            id
        );
        Runs = [.. Places.Select(Open)];
        Sent = [.. Runs.SelectMany(run => run.Opening)];
    }

    public SessionHeader Header { get; }

    public ApprovedMessage? Request { get; }

    public SessionRun[] Runs { get; }

    /// <summary>Every message so far.</summary>
    public List<RoundMessage> Sent { get; }

    public INonceWitness? Witness { get; init; }

    public IEnumerable<int> Places => Enumerable.Range(0, _signers.Length);

    /// <summary>Each place with each of its peers.</summary>
    public static IEnumerable<(int Place, int Peer)> PairsOfThree => [(0, 1), (0, 2), (1, 0), (1, 2), (2, 0), (2, 1)];

    public ReadOnlyMemory<byte>[] Parts =>
        [.. Sent.Where(message => message.Round == DklsRound.Part).Select(message => message.BodyMemory)];

    public static ApprovedMessage NewRequest(string path = "m") =>
        new(new Hash256(RandomNumberGenerator.GetBytes(32)), RandomNumberGenerator.GetBytes(32), DerivationPath.Parse(path).Value);

    public SessionRun Open(int place) =>
        new(
            DklsProtocol
                .Open(
                    _holders.Shares[_signers[place]],
                    _holders.Links[_signers[place]],
                    Header,
                    place,
                    [.. _signers.Select(Holders.Holder)],
                    Request,
                    _holders.RandomOf(_signers[place])
                )
                .Value
        );

    public RoundMessage Message(byte round, int sender, int receiver) =>
        Sent.Single(message => (message.Round, message.Sender, message.Receiver) == (round, sender, receiver));

    /// <summary>Puts another body in the place of one that was sent, as its sender could have.</summary>
    public void Replace(byte round, int sender, int receiver, Func<byte[], byte[]> change)
    {
        var message = Message(round, sender, receiver);
        Sent[Sent.IndexOf(message)] = new(Header, round, message.Sender, message.Receiver, message.Answers, change(message.Body.ToArray()));
    }

    /// <summary>The messages of a round to a place.</summary>
    public SessionInput Input(byte round, int place) =>
        new(
            round,
            [.. Sent.Where(message => message.Round == round && message.Receiver == place)],
            null,
            _holders.RandomOf(_signers[place])
        );

    public SessionFault? Step(int place, SessionInput input)
    {
        var (send, fault) = Runs[place].Receive(input with { Witness = Witness });
        Assert.True(fault is null || send.Count == 0);
        Sent.AddRange(send);
        return fault;
    }

    public SessionFault? Step(int place, byte round) => Step(place, Input(round, place));

    public SessionFault? Ask(int place, ApprovedMessage request) =>
        Step(place, new SessionInput(DklsRound.Request, [], request, Holders.Random));

    /// <summary>Brings all signers the messages of these rounds, and expects no fault.</summary>
    public Session Run(params byte[] rounds)
    {
        foreach (var round in rounds)
            Assert.All(Places, place => Assert.Null(Step(place, round)));
        return this;
    }

    /// <summary>Runs the rounds before this one, so that its messages have been sent.</summary>
    public Session RunUpTo(byte round) => Run([.. Enumerable.Range(1, round - 1).Select(earlier => (byte)earlier)]);

    public void Dispose()
    {
        foreach (var run in Runs)
            run.Dispose();
    }
}
