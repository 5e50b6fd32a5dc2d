using System.Collections.Concurrent;
using VaultGrid.Crypto.Groups;
using VaultGrid.Grains.Tests.Sessions;

namespace VaultGrid.Grains.Tests.SharedKeys;

/// <summary>
/// Signatures of an <c>ecdsa</c> key while its enclaves are killed at random: 30, or 1,000 with SOAK=1. By the enclaves' own record no
/// session's nonce is spent twice.
/// </summary>
[Slow]
public sealed class EcdsaKillTests
{
    private const int Callers = 3;
    private const int MostCallsBetweenKills = 200;

    [Fact]
    public async Task Under_random_kills_every_request_is_signed_and_no_nonce_is_spent_twice()
    {
        var (sessions, random) = (Soak.IsOn ? 1000 : 30, Seeded.New(out var seed));
        TestContext.Current.TestOutputHelper?.WriteLine(seed);
        var way = new LostMessages();
        await using var site = await VaultSite.StartClustersAsync(
            1,
            4,
            way.Attach,
            VaultSite.RecordsNonces,
            ("VaultGrid:Grains:SharedKeys:Pool", "4"),
            ("VaultGrid:Grains:SharedKeys:Grudge", "00:00:00")
        );
        var key = await EcdsaKey.GenerateAsync(site, 4, 1);

        // One at a time. The kill races the call, so it meets the enclave before, in or after that step.
        var (gate, restart, calls, kills) = (new Lock(), Task.CompletedTask, random.Next(sessions), 0);
        way.Holds = (node, kind) =>
        {
            lock (gate)
            {
                if (kind is EnclaveCallKind.OpenSession or EnclaveCallKind.StepSession && restart.IsCompletedSuccessfully && --calls < 0)
                    (restart, calls, kills) = (
                        Task.Run(() => RestartAsync(node), VaultSite.Cancellation),
                        random.Next(MostCallsBetweenKills),
                        kills + 1
                    );
            }

            return Task.CompletedTask;
        };

        var done = new ConcurrentBag<RequestStatus>();
        while (done.Count < sessions)
        {
            await Task.WhenAll(Enumerable.Range(0, Callers).Select(async _ => done.Add(await site.DoAsync(key.Request()))));

            // The number of kills doesn't depend on how fast an enclave starts. Then comes idle time, in which sessions are prepared.
            await restart;
            await Task.Delay(30, VaultSite.Cancellation);
        }

        lock (gate)
            calls = int.MaxValue;
        await restart;

        var spent = site.Enclaves.SelectMany(enclave => enclave.SpentNonces()).ToList();
        TestContext.Current.TestOutputHelper?.WriteLine($"{done.Count} signed, {spent.Count} nonces spent, {kills} kills");
        Assert.NotEqual(0, kills);
        Assert.Distinct(spent.Select(one => one.Nonce));
        Assert.Distinct(spent.Select(one => (one.Session, one.Place)));

        // Each signature's R is the sum of the nonces that one session spent on its request.
        var byRequest = spent.ToLookup(one => one.Approval);
        Assert.All(done, request =>
        {
            SignatureChecks.Verify(request.Signature!, request.Signature!.Digest);
            Assert.Single(byRequest[request.Hash].GroupBy(one => one.Session), session =>
                R(session).SequenceEqual(request.Signature.R.ToArray())
            );
        });

        async Task RestartAsync(NodeId node)
        {
            await site.Enclave(node.ToString()).KillAsync();
            await site.Enclave(node.ToString()).StartAsync();
        }
    }

    private static byte[] R(IEnumerable<SpentNonce> session) =>
        session
            .Select(one => PrimeGroup.Secp256k1.Decode(Convert.FromHexString(one.Nonce)).Value)
            .Aggregate((sum, point) => sum + point)
            .Bytes[1..]
            .ToArray();
}
