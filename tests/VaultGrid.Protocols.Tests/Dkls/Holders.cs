using System.Collections.Concurrent;
using System.Security.Cryptography;
using VaultGrid.Crypto.Groups;
using VaultGrid.Protocols.Dkls;
using VaultGrid.Protocols.Sessions;
using VaultGrid.Protocols.Tests.Dealing;

namespace VaultGrid.Protocols.Tests.Dkls;

/// <summary>The holders of one key, by default on secp256k1, numbered by their share indices, each with its table of links.</summary>
internal sealed class Holders : IDisposable
{
    public static readonly RandomNumberGenerator Random = RandomNumberGenerator.Create();
    public static readonly Hash256 KeyHash = Tagged.Hash("test-key", []);

    // A link takes a tenth of a second, and nothing in it is of the key: the protocol runs once for each pair, and tests get copies.
    private static readonly ConcurrentDictionary<(int, int), Lazy<LinkSecrets[]>> Made = new();

    public Holders(int n = 3, int f = 1, PrimeGroup? group = null)
        : this(Ceremonies.Shares(group ?? PrimeGroup.Secp256k1, n, f)) { }

    public Holders(IReadOnlyDictionary<PartyIndex, KeyShare> shares)
    {
        Shares = shares.ToDictionary(pair => (int)pair.Key.Value, pair => pair.Value);
        Links = Shares.Keys.ToDictionary(holder => holder, _ => new LinkTable());
    }

    public Dictionary<int, KeyShare> Shares { get; }

    public Dictionary<int, LinkTable> Links { get; }

    /// <summary>The generator that a holder draws from.</summary>
    public Func<int, RandomNumberGenerator> RandomOf { get; init; } = _ => Random;

    public SharedKey Key => Shares[1].Key;

    public static DklsHolder Holder(int index) => new(new(index), Tagged.Hash("test-device", [(byte)index]));

    public static SessionHeader Header(
        string protocol,
        int[] holders,
        SessionSubject? subject = null,
        uint version = 1,
        Hash256? id = null
    ) =>
        new(
            protocol,
            1,
            id ?? new Hash256(RandomNumberGenerator.GetBytes(32)),
            KeyHash,
            version,
            subject ?? new SessionSubject.Presign(),
            [.. holders.Select((holder, place) => new Participant((uint)place + 1, (uint)holder, default))]
        );

    /// <summary>A copy of one holder's side of the link between two.</summary>
    public static LinkSecrets CopyOfLink(int own, int peer)
    {
        var pair = (Math.Min(own, peer), Math.Max(own, peer));
        var secrets = Made.GetOrAdd(pair, _ => new(() => Make(pair.Item1, pair.Item2))).Value[own < peer ? 0 : 1];
        var copy = new LinkSecrets(secrets.Id, secrets.Delta.Clone());
        secrets.Own.CopyTo(copy.Own.Span);
        secrets.Zeros.CopyTo(copy.Zeros.Span);
        secrets.Ones.CopyTo(copy.Ones.Span);
        return copy;
    }

    /// <summary>Every set of f + 1 holders.</summary>
    public List<int[]> SetsOfSigners() =>
        [
            .. Enumerable
                .Range(0, 1 << Shares.Count)
                .Select(mask => Enumerable.Range(1, Shares.Count).Where(holder => (mask >> (holder - 1) & 1) == 1).ToArray())
                .Where(signers => signers.Length == Key.Parameters.Signers),
        ];

    /// <summary>Every set, or outside a soak every fifth where there are many.</summary>
    public List<int[]> SetsToTry() => [.. SetsOfSigners().Where((_, place) => Soak.IsOn || Shares.Count < 7 || place % 5 == 0)];

    /// <summary>Gives all pairs of these holders their links.</summary>
    public Holders Linked(params int[] holders)
    {
        foreach (var own in holders)
        {
            foreach (var peer in holders.Where(peer => peer != own))
                Keep(own, peer, CopyOfLink(own, peer));
        }
        return this;
    }

    public void Keep(int own, int peer, LinkSecrets secrets) =>
        Links[own].Add(Header(LinkProtocol.Name, [own], version: Key.Version), Holder(peer), secrets);

    public Link.Lease? Lease(int own, int peer) => Links[own].TryLease(Header(LinkProtocol.Name, [own]), Holder(peer));

    public bool HasLink(int own, int peer)
    {
        using var lease = Lease(own, peer);
        return lease is not null;
    }

    public SessionRun OpenLink(SessionHeader header, int place)
    {
        int[] pair = [.. header.Participants.Select(participant => (int)participant.Node)];
        var own = pair[place];
        return new(LinkProtocol.Open(Shares[own], Links[own], header, place, [.. pair.Select(Holder)], RandomOf(own)).Value);
    }

    /// <summary>Runs the link protocol, and returns its messages.</summary>
    public RoundMessage[] MakeLink(int one, int other, Hash256? id = null)
    {
        var header = Header(LinkProtocol.Name, [one, other], id: id);
        using var first = OpenLink(header, 0);
        using var second = OpenLink(header, 1);
        var (toFirst, toSecond) = (second.Opening.Single(), first.Opening.Single());
        Assert.Null(first.Receive(SessionInput.Of(toFirst, Random)).Fault);
        Assert.Null(second.Receive(SessionInput.Of(toSecond, Random)).Fault);
        return [toSecond, toFirst];
    }

    public void Dispose()
    {
        foreach (var table in Links.Values)
            table.Dispose();
    }

    private static LinkSecrets[] Make(int one, int other)
    {
        using var holders = new Holders(7, 2);
        holders.MakeLink(one, other);
        return [holders.Lease(one, other)!.Open(), holders.Lease(other, one)!.Open()];
    }
}
