using VaultGrid.Protocols.Frost;
using VaultGrid.Protocols.Sessions;
using VaultGrid.Protocols.Tests.Dealing;
using VaultGrid.Protocols.Tests.Dkls;

namespace VaultGrid.Protocols.Tests.Frost;

/// <summary>An open session of three of seven holders, with seeded shares and generators.</summary>
internal sealed class ThreeSigners : IDisposable
{
    public static readonly int[] Indices = [2, 4, 5];
    public static readonly Hash256 Message = Tagged.Hash("test-digest", []);

    private readonly IReadOnlyDictionary<PartyIndex, KeyShare> _shares;

    public ThreeSigners(string suiteName)
    {
        var suite = new[] { FrostSuite.Secp256k1, FrostSuite.Taproot, FrostSuite.Ed25519 }.Single(suite => suite.Name == suiteName);
        var approved = new ApprovedMessage(Tagged.Hash("test-request", []), Message.AsSpan(), DerivationPath.Master);
        PartyIndex[] holders = [.. Indices.Select(index => new PartyIndex(index))];
        _shares = Ceremonies.SeededShares(suite.Group, 7, 2);
        Key = SigningKey.Of(suite, _shares[new(1)].Key);
        Header = Holders.Header(FrostProtocol.Name, Indices, new SessionSubject.Request(approved.Approval));
        Pools = [.. Indices.Select(index => new NoncePool(suite, _shares[new(index)]) { Random = new SeededGenerator($"holder {index}") })];
        Runs =
        [
            .. Pools.Select(
                (pool, place) => new SessionRun(FrostProtocol.Open(pool, Key.Shared, _ => Key, Header, place, holders, approved).Value)
            ),
        ];
        Commitments = [.. Runs.Select(run => run.Opening.Single())];
    }

    public SigningKey Key { get; }

    public SessionHeader Header { get; }

    public NoncePool[] Pools { get; }

    public SessionRun[] Runs { get; }

    /// <summary>Round 1, by place.</summary>
    public RoundMessage[] Commitments { get; }

    /// <summary>Brings a place the others' commitments.</summary>
    public (byte[]? Part, SessionFault? Fault) Step(int place)
    {
        var others = Commitments.Where((_, sender) => sender != place).ToList();
        var (send, fault) = Runs[place].Receive(new SessionInput(FrostProtocol.CommitmentRound, others, null, Holders.Random));
        return (send.SingleOrDefault()?.Body.ToArray(), fault);
    }

    public void Dispose()
    {
        foreach (var secret in Runs.Concat<IDisposable>(Pools).Concat(_shares.Values))
            secret.Dispose();
    }
}
