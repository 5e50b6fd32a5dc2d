using VaultGrid.Protocols.Frost;
using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Protocols.Tests.Frost;

/// <summary>Every lie, by each of three signers, to each of its peers, in every suite. No secret is left afterwards.</summary>
[Long]
public sealed class LieTableTests
{
    private static readonly string[] Names = ["schnorr", "taproot", "ed25519"];

    // A commitment is the holder's index ‖ D ‖ E.
    private static readonly Dictionary<string, Func<byte[], int, byte[]>> Lies = new()
    {
        ["another holder's index"] = (body, _) => [7, .. body[1..]],
        ["D is the identity"] = (body, length) => [body[0], .. Identity(length), .. body[^length..]],
        ["E is the identity"] = (body, length) => [.. body[..^length], .. Identity(length)],
        ["D is no point"] = (body, length) => [body[0], .. Enumerable.Repeat((byte)0xff, length), .. body[^length..]],
        ["cut"] = (body, _) => body[..^1],
        ["extended"] = (body, _) => [.. body, 0],
    };

    public static TheoryData<string> Suites => [.. Names];

    public static MatrixTheoryData<string, string> Table => new(Lies.Keys, Names);

    [Theory, MemberData(nameof(Table))]
    public void False_commitment_names_its_sender_and_burns_the_nonces(string lie, string suite) =>
        EachPair(suite, (session, liar, victim) =>
        {
            var body = Lies[lie](session.Commitments[liar].Body.ToArray(), session.Key.Suite.Group.ElementLength);
            session.Commitments[liar] = new(session.Header, 1, (byte)liar, RoundMessage.Coordinator, session.Header.Hash, body);
            var (part, fault) = session.Step(victim);
            Assert.Null(part);
            Assert.Equal([session.Header.Participants[liar]], Assert.IsType<SessionFault.Malformed>(fault).Culprits);
            Assert.Equal(0, session.Pools[victim].Count);
        });

    [Theory, MemberData(nameof(Suites))]
    public void Commitment_of_another_session_gets_no_part(string suite) => EachPair(suite, (session, liar, victim) =>
        {
            using var other = new ThreeSigners(suite);
            session.Commitments[liar] = other.Commitments[liar];
            Assert.IsType<SessionFault.Misplaced>(session.Step(victim).Fault);
        });

    [Theory, MemberData(nameof(Suites))]
    public void False_share_names_its_signer(string suite) => EachPair(suite, (session, liar, _) =>
        {
            var group = session.Key.Suite.Group;
            var commitments = session.Commitments.Select(message => NonceCommitment.Parse(group, message.Body).Value);
            var signing = SigningSession.Of(session.Key, SigningPackage.Of(ThreeSigners.Message.AsSpan(), commitments)).Value;
            var shares = Enumerable.Range(0, 3).Select(place => SigningPart.Parse(group, session.Step(place).Part).Value.Share).ToArray();
            shares[liar] = shares[liar] with { Z = shares[liar].Z + group.One };
            Assert.Equal([shares[liar].Party], signing.Aggregate(shares).Fault!.Culprits);
        });

    [Theory, MemberData(nameof(Suites))]
    public void Nonces_are_wiped_with_their_session_while_the_pool_lives_on(string suite)
    {
        using var session = new ThreeSigners(suite);
        using var watch = new SecretWatch();
        var pool = session.Pools[0];
        var others = session
            .Commitments[1..]
            .Select(message => NonceCommitment.Parse(session.Key.Suite.Group, message.Body).Value)
            .ToList();
        Assert.Null(pool.Sign(session.Key, SigningPackage.Of([], [pool.Prepare().Value, .. others])).Fault);
        Assert.NotNull(pool.Sign(session.Key, SigningPackage.Of([], [pool.Prepare().Value])).Fault);
        pool.Burn(pool.Prepare().Value);
        watch.AssertAllWiped();
    }

    private static byte[] Identity(int length) => length == 32 ? [1, .. new byte[31]] : new byte[length];

    private static void EachPair(string suite, Action<ThreeSigners, int, int> run)
    {
        foreach (var (liar, victim) in Dkls.Session.PairsOfThree)
        {
            using var watch = new SecretWatch();
            using (var session = new ThreeSigners(suite))
                run(session, liar, victim);
            watch.AssertAllWiped();
        }
    }
}
