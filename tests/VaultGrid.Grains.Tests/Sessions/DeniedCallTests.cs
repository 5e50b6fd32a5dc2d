using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using System.Security.Cryptography;
using Microsoft.Extensions.DependencyInjection;
using VaultGrid.Grains.Tests.SharedKeys;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Grains.Tests.Sessions;

/// <summary>A call that the key's policy doesn't permit is the caller's fault, whoever holds the key.</summary>
[OnLoop]
public sealed class DeniedCallTests(DeniedCallTests.Clusters clusters) : IClassFixture<DeniedCallTests.Clusters>
{
    private static readonly byte[] Text = "not permitted"u8.ToArray();
    private static readonly ClusterSet All = ClusterSet.Of(1, 2, 3);

    private VaultSite Site => clusters.Site;

    [Fact]
    public async Task Denied_call_of_a_copied_key_is_brought_to_one_node()
    {
        await Site.MakeKeyAsync();
        clusters.Calls.Clear();

        var call = Call(Site.Key, null, new SubjectParameters(Document, Path("m/44'/60'/0'/0/0")).ToBytes());
        Assert.Equal(RefusalCode.CallDenied, (await ExecuteAsync(call)).Code());
        Assert.Single(clusters.Calls, kind => kind == EnclaveCallKind.Perform);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Denied_call_of_a_dealt_key_takes_one_try_and_blames_nobody(bool isPrepared)
    {
        var key = await Site.DealAsync(2, isPrepared ? "prepared" : "unprepared");
        var pool = Site.Grains.GetGrain<IPresignPoolGrain>(key.Key.ToString());
        if (isPrepared)
        {
            (await Site.ExecuteAsync(Site.SignTogether(key))).EnsureDone();
            await VaultSite.UntilAsync("the pool is full", async () => (await pool.GetDepthAsync(VaultSite.Cancellation)).Ready == 2);
        }

        clusters.Blamed.Clear();
        var call = Call(key.Key, All, new SubjectParameters(Document, Path("m/44/60/0/0/0")).ToBytes());
        Assert.Equal(RefusalCode.CallDenied, (await ExecuteAsync(call)).Code());

        var journal = await Site.Grid.GetSessionAsync(Hash256.Parse(clusters.Sessions.Run.Last()), VaultSite.Cancellation);
        var only = Assert.Single(journal.Value.Tries);
        Assert.Equal(isPrepared, only.Prepared);
        Assert.All(only.Mishaps, failure => Assert.Empty(failure.Culprits));
        Assert.Empty(clusters.Blamed);

        // Nodes under suspicion would be passed over, and what was prepared with them dropped.
        var signed = (await Site.ExecuteAsync(Site.SignTogether(key, 1))).EnsureDone().Signature!;
        Assert.Equal(only.Participants, signed.Participants);
        if (isPrepared)
            Assert.True((await Site.Grid.GetSessionAsync(signed.Session!.Value, VaultSite.Cancellation)).Value.Tries[0].Prepared);
    }

    [Theory]
    [InlineData(KeyKind.Ed25519)]
    [InlineData(KeyKind.Bls)]
    public async Task Denied_call_of_a_shared_key_takes_one_try_and_blames_nobody(KeyKind kind)
    {
        var (request, policy) = Site.GenerateShared(kind.Name(), kind);
        var key = (await Site.DoAsync(request with { Clusters = All }, policy.ToUtf8())).Key!.Value;
        clusters.Blamed.Clear();

        var message = new SigningSubject.Message(policy.Algorithms[0], Text, null);
        var call = Call(key, All, new SignParameters(message, DerivationPath.Master).ToBytes());
        var answer = await Site.Grid.SharedKeys.SignAsync(
            key,
            new KeyCall(call.Call.Body, call.Call.Certificate, call.Call.Signature, call.Parameters),
            VaultSite.Cancellation
        );

        Assert.Equal(RefusalCode.CallDenied, answer.Code());
        Assert.Equal(2, clusters.Opened.Count(opened => opened == key));
        Assert.Empty(clusters.Blamed);
    }

    private static SigningSubject.Document Document => new(SigningAlgorithm.EthereumMessage, Hash256.Sha256(Text));

    private static DerivationPath Path(string text) => DerivationPath.Parse(text).Value;

    private Task<Outcome<RequestStatus>> ExecuteAsync(CallDocument call) =>
        Site.Grid.ExecuteApprovedAsync(new RequestSubmission(call.ToBytes(), Text), [], VaultSite.Cancellation);

    private CallDocument Call(Hash256 key, ClusterSet? among, byte[] parameters)
    {
        var client = Site.Admins.Leaf(Site.Admins.RelayCa, CertificateIdentity.Client("desk").Value);
        using var answerKey = P256AgreementKey.Generate();
        var body = new CallBody
        {
            Action = SignParameters.Action,
            Target = new CallTarget.Key(key),
            Cluster = VaultSite.Cluster,
            Clusters = among,
            Parameters = CallBody.HashOf(parameters),
            Expires = DateTimeOffset.FromUnixTimeSeconds(TestClock.Now.ToUnixTimeSeconds()) + CallBody.LongestLife,
            Nonce = RandomNumberGenerator.GetBytes(CallBody.NonceLength),
            AnswerKey = answerKey.PublicKey.Bytes.ToArray(),
        }.ToBytes();
        var signature = ((ECDsa)client.Key).SignData(
            CallBody.Statement(body),
            HashAlgorithmName.SHA256,
            DSASignatureFormat.Rfc3279DerSequence
        );
        return new CallDocument(new SignedCall(body, client.Der, signature), parameters);
    }

    /// <summary>
    /// Three clusters of one node, with a record of the calls to their enclaves and of the failures that the silo counted.
    /// </summary>
    public sealed class Clusters : IAsyncLifetime
    {
        private MeterListener? _meters;

        internal VaultSite Site { get; private set; } = null!;

        internal WatchedSessions Sessions { get; } = new();

        internal ConcurrentQueue<EnclaveCallKind> Calls { get; } = [];

        /// <summary>The key of each session that a node is asked to open. Dealt keys fill their pools meanwhile.</summary>
        internal ConcurrentQueue<Hash256> Opened { get; } = [];

        internal ConcurrentQueue<string> Blamed { get; } = [];

        public async ValueTask InitializeAsync()
        {
            var way = new LostMessages
            {
                SeesSession = plan => Opened.Enqueue(plan.Key),
                Holds = (_, kind) =>
                {
                    Calls.Enqueue(kind);
                    return Task.CompletedTask;
                },
            };
            Site = await VaultSite.StartClustersAsync(
                3,
                1,
                services => way.Attach(services.AddSingleton<IIncomingGrainCallFilter>(Sessions)),
                ("VaultGrid:Grains:Sessions:Presign", "2"),
                ("VaultGrid:Grains:Sessions:StepTimeout", "00:00:15"),
                ("VaultGrid:Grains:SharedKeys:Pool", "0"),
                ("VaultGrid:Grains:SharedKeys:HedgeAfter", "00:00:10"),
                ("VaultGrid:Grains:SharedKeys:StepTimeout", "00:00:15")
            );
            _meters = Site.Listen<long>(
                (instrument, _, _, _) => Blamed.Enqueue(instrument.Name),
                "vaultgrid.shared.blamed",
                "vaultgrid.session.aborts"
            );
        }

        public async ValueTask DisposeAsync()
        {
            _meters?.Dispose();
            await Site.DisposeAsync();
        }
    }
}
