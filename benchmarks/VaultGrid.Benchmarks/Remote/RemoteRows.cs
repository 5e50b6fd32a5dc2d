using System.Diagnostics;
using System.Runtime.Versioning;
using System.Security.Cryptography;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Demo;
using VaultGrid.Tunnels;

namespace VaultGrid.Benchmarks;

/// <summary>
/// Users' keys on an isolated node: whole cycles of real processes, the way through a platform alone, and Lamport signatures.
/// </summary>
[SupportedOSPlatform("linux")]
internal static class RemoteRows
{
    private const int UnderWay = 800;
    private const string Hashing = "SHA-256 of 40 bytes, 768 times",
        Call = "call to a platform over TCP, p50";

    private static readonly DerivationPath Account = DerivationPath.Parse("m/44'/60'/0'/0/0").Value;

    public static async Task MeasureAsync(Report report, Effort effort, CancellationToken cancellationToken)
    {
        Lamport(report, effort);
        await TunnelAsync(report, effort, cancellationToken);
        await CyclesAsync(report, effort, cancellationToken);
    }

    private static void Lamport(Report report, Effort effort)
    {
        using var seed = SecretBytes.Random(32);
        var (signer, digest, block) = (LamportSigner.Create(seed), Hash256.Sha256([]), new byte[40]);
        var signature = signer.Sign(seed, digest);
        report.Add(Hashing, "ms", Rate.OfOneCore(effort, () => SHA256.HashData(block, block)).Inverse(768 * 1000));
        report.Add(
            "Lamport verification, three trees",
            "ms",
            Rate.OfOneCore(effort, () => Require(signer.PublicKey.Verifies(0, digest, signature))).Inverse(1000),
            Hashing
        );
        report.Add("Lamport signature, three trees", "ms", Rate.OfOneCore(effort, () => signer.Sign(seed, digest)).Inverse(1000), Hashing);
    }

    // All that device, platform and outer part do for one request, with an outer part that sends the packet straight back.
    private static async Task TunnelAsync(Report report, Effort effort, CancellationToken cancellationToken)
    {
        await using var site = new RemoteSite();
        using var seed = SecretBytes.Random(32);
        using var party = new SecretIdentity(seed);
        var (lamport, key, order) = (LamportSigner.Create(seed, 3), X25519.PublicKey(seed), new byte[300]);
        var (node, platform) = (party.Public.Id, site.AddPlatform("north"));
        var id = platform.Home.Card.Identity.Id;
        _ = platform.Home.Nodes.Add(new NodeCard("echo", party.Public, lamport.PublicKey, party.Public, false)).Value;
        using var device = new PlatformClient(platform.Home.Card, party, TimeSpan.FromMinutes(1));
        using var outer = new PlatformClient(platform.Home.Card, party, TimeSpan.FromMinutes(1));
        await device.AskAsync(new PlatformCall.Enrol(platform.Invite("customer")), cancellationToken);

        var (calls, requests) = (new List<double>(), new List<double>());
        for (var round = 0; round < effort.Rounds + 4; round++)
        {
            var batch = NonceBatch.Sign(
                party,
                lamport,
                seed,
                id,
                DateTimeOffset.UnixEpoch.AddYears(200),
                [.. Enumerable.Repeat(key, NonceBatch.Limit).SelectMany(bytes => bytes)]
            );
            await outer.AskAsync(new PlatformCall.Deliver(new Delivery(id, [], Batch: batch), ""), cancellationToken);
            calls.Add(await MedianAsync(() => device.AskAsync(new PlatformCall.ListNodes(), cancellationToken)));
            requests.Add(await MedianAsync(RequestAsync));
        }

        report.Add(Call, "ms", Sample.Of(calls.TakeLast(effort.Rounds)));
        report.Add(
            "tunnel request through a platform, without the node's cycle, p50",
            "ms",
            Sample.Of(requests.TakeLast(effort.Rounds)),
            Call
        );

        async Task RequestAsync()
        {
            var fetched = outer.AskAsync<Parcel>(new PlatformCall.Fetch(), cancellationToken);
            var nonce = (await device.AskAsync<NonceId>(new PlatformCall.TakeNonce(node), cancellationToken)).Value;
            using var ephemeral = SecretBytes.Random(X25519.Length);
            var (envelope, tunnel) = Envelope.Seal(party, ephemeral, party.Public, nonce, key, order).Value;
            tunnel.Dispose();
            var answer = device.AskAsync(new PlatformCall.Submit(node, envelope), cancellationToken);
            var echoes = (await fetched).Value.Envelopes.Select(brought => new SealedAnswer(brought.Nonce, brought.Packet));
            await outer.AskAsync(new PlatformCall.Deliver(new Delivery(id, [.. echoes]), ""), cancellationToken);
            Require((await answer).Refusal);
        }
    }

    private static async Task<double> MedianAsync(Func<Task> once)
    {
        var times = new double[NonceBatch.Limit];
        for (var each = 0; each < times.Length; each++)
        {
            var started = Stopwatch.GetTimestamp();
            await once();
            times[each] = Stopwatch.GetElapsedTime(started).TotalMilliseconds;
        }

        return Sample.Percentile(times, 0.5);
    }

    private static async Task CyclesAsync(Report report, Effort effort, CancellationToken cancellationToken)
    {
        await using var site = new RemoteSite();
        var node = site.AddNode("alps", lamportHeight: LamportPublicKey.UsualHeight);
        site.AddPlatform("north", settings => settings with { RequestsAtOnce = UnderWay, RequestsPerDay = long.MaxValue });
        var device = await site.AddDeviceAsync("desk", "customer");
        using var switching = Process.Start(
            "dotnet",
            [typeof(Node.IsolatedNode).Assembly.Location, "switch", "--dir", node.Directory, "--every", "2"]
        );
        try
        {
            Require((await RemoteSite.ChangeAsync(device, new UserCommand.CreateKey("payouts"), node.Card)).Refusal);
            var (count, rates) = (effort.IsQuick ? 2000 : 5000, new List<double>());
            for (var round = 0; round < (effort.IsQuick ? 2 : 4); round++)
            {
                var started = Stopwatch.GetTimestamp();
                var callers = new ParallelOptions { MaxDegreeOfParallelism = UnderWay, CancellationToken = cancellationToken };
                await Parallel.ForAsync(round * count, (round + 1) * count, callers, async (number, _) =>
                    Require((await RemoteSite.SignAsync(device, "payouts", Payment(number), node.Card)).Refusal)
                );
                rates.Add(count / Stopwatch.GetElapsedTime(started).TotalMinutes);
            }

            report.Add("remote signatures per minute, cycles of 2 s", "1/min", Sample.Of(rates.Skip(1)));
        }
        finally
        {
            switching.Kill(entireProcessTree: true);
            await switching.WaitForExitAsync(CancellationToken.None);
        }
    }

    private static Signable Payment(int number) =>
        Signable.Of(
            TransactionJson
                .Parse(
                    System.Text.Encoding.UTF8.GetBytes(
                        $$"""
                        {"chainId":"1","nonce":"{{number}}","to":"0x70997970C51812dc3A010C7d01b50e0d17dc79C8","value":"100000000000000000","maxFeePerGas":"30000000000","maxPriorityFeePerGas":"1500000000","gas":"21000"}
                        """
                    )
                )
                .Value.Transaction,
            Account
        );

    private static void Require(Refusal? refusal)
    {
        if (refusal is not null)
            throw new BenchmarkException($"a remote request was refused: {refusal}");
    }

    private static void Require(bool holds)
    {
        if (!holds)
            throw new BenchmarkException("a Lamport signature does not verify");
    }
}
