using System.Security.Cryptography;
using VaultGrid.Crypto.Groups;
using VaultGrid.Protocols;
using VaultGrid.Protocols.Dkls;
using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Benchmarks;

/// <summary>
/// ECDSA of a shared key without a grid: both signers and the coordinator on one thread, against one libsecp256k1 signature.
/// </summary>
internal sealed class EcdsaCryptoRows : IDisposable
{
    public const string Whole = RawRows.SharedEcdsa;
    public const string AfterRequest = "sign ECDSA, cryptography after the request";

    private const string Bare = "one libsecp256k1 signature";
    private const int BarePerTurn = 32;

    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(3);
    private static readonly int[] Places = [0, 1];

    private readonly RandomNumberGenerator _random = RandomNumberGenerator.Create();
    private readonly DklsHolder[] _holders = [.. Places.Select(place => new DklsHolder(new(place + 1), NewHash()))];
    private readonly LinkTable[] _links = [new(), new()];
    private readonly KeyShare[] _shares;

    private EcdsaCryptoRows()
    {
        using var polynomial = SecretPolynomial.Random(PrimeGroup.Secp256k1, 1);
        var key = new SharedKey(ThresholdParameters.Of(3, 1).Value, 1, polynomial.Commit(), NewHash(), NewHash());
        _shares = [.. _holders.Select(holder => KeyShare.Of(holder.Index, key, polynomial.Evaluate(holder.Index)).Value)];
    }

    public static void Measure(Report report, Effort effort)
    {
        using var rows = new EcdsaCryptoRows();
        rows.Link();
        var sign = Libsecp256k1.Signing();
        _ = rows.Round(sign, WarmUp);
        var rounds = Enumerable.Range(0, effort.Rounds).Select(_ => rows.Round(sign, effort.Round)).ToArray();
        var bare = Sample.Of(rounds.Select(round => round.Bare));
        report.Add(Whole, "ms", Sample.Of(rounds.Select(round => round.Whole)), Bare, bare);
        report.Add(AfterRequest, "ms", Sample.Of(rounds.Select(round => round.AfterRequest)), Bare, bare);
        if (!effort.IsGlance)
            report.Add("link of two ECDSA holders, cryptography", "ms", Rate.OfOneCore(effort, rows.Link).Inverse(1000), Bare, bare);
    }

    public void Dispose()
    {
        foreach (var owned in (IDisposable[])[.. _links, .. _shares, _random])
            owned.Dispose();
    }

    private static Hash256 NewHash() => new(RandomNumberGenerator.GetBytes(Hash256.Length));

    private static SessionHeader Header(string protocol, byte version) =>
        new(protocol, version, NewHash(), default, 1, new SessionSubject.Presign(), [new(1, 1, default), new(1, 2, default)]);

    private static IReadOnlyList<RoundMessage>[] Step(SessionRun[] runs, Func<int, SessionInput> input) =>
        Array.ConvertAll(Places, place =>
            runs[place].Receive(input(place)) is (var send, null) ? send : throw new BenchmarkException("an ECDSA session failed")
        );

    // Milliseconds of processor time for one of each. They take turns, so that a busy machine slows both alike.
    private (double Whole, double AfterRequest, double Bare) Round(Action bareSign, TimeSpan duration)
    {
        var (whole, afterRequest, bare, count) = (TimeSpan.Zero, TimeSpan.Zero, TimeSpan.Zero, 0);
        for (; whole < duration; count++)
        {
            var started = ThreadClock.Now();
            var runs = Prepare();
            var asked = ThreadClock.Now();
            Sign(runs);
            var signed = ThreadClock.Now();
            for (var i = 0; i < BarePerTurn; i++)
                bareSign();
            bare += (ThreadClock.Now() - signed) / BarePerTurn;
            whole += signed - started;
            afterRequest += signed - asked;
        }

        return (whole.TotalMilliseconds / count, afterRequest.TotalMilliseconds / count, bare.TotalMilliseconds / count);
    }

    private void Link()
    {
        var header = Header(LinkProtocol.Name, LinkProtocol.Version);
        var runs = Array.ConvertAll(Places, at => new SessionRun(
            LinkProtocol.Open(_shares[at], _links[at], header, at, _holders, _random).Value
        ));
        Exchange(runs, [runs[0].Opening, runs[1].Opening]);
    }

    private SessionRun[] Prepare()
    {
        var header = Header(DklsProtocol.Name, DklsProtocol.Version);
        var runs = Array.ConvertAll(Places, at => new SessionRun(
            DklsProtocol.Open(_shares[at], _links[at], header, at, _holders, null, _random).Value
        ));
        Exchange(runs, Exchange(runs, [runs[0].Opening, runs[1].Opening]));
        return runs;
    }

    private void Sign(SessionRun[] runs)
    {
        var request = new ApprovedMessage(NewHash(), NewHash().ToArray(), DerivationPath.Master);
        var parts = Exchange(runs, Step(runs, _ => new SessionInput(DklsRound.Request, [], request, _random)));
        if (EcdsaParts.Sum([.. parts.Select(sent => sent[0].BodyMemory)], new(request.Message)).Refusal is { } refusal)
            throw new BenchmarkException(refusal.Detail);
    }

    private IReadOnlyList<RoundMessage>[] Exchange(SessionRun[] runs, IReadOnlyList<RoundMessage>[] sent) =>
        Step(runs, place => SessionInput.Of(sent[1 - place][0], _random));
}
