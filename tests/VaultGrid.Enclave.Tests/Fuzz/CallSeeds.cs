using System.Collections.Concurrent;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Rights;
using VaultGrid.Protocols;
using VaultGrid.Protocols.Frost;
using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Enclave.Tests.Fuzz;

/// <summary>Real calls and answers: two enclaves go through a whole ceremony, and everything that passes is kept.</summary>
internal sealed class CallSeeds
{
    private readonly ConcurrentQueue<(EnclaveCallKind Kind, byte[] Body, byte[] Answer)> _passed = new();

    private CallSeeds() { }

    public static Lazy<Task<CallSeeds>> Recorded { get; } = new(RecordAsync);

    /// <summary>The bodies of calls of one kind; of a kind that wasn't called, of all.</summary>
    public IEnumerable<byte[]> Of(EnclaveCallKind kind)
    {
        var own = _passed.Where(call => call.Kind == kind).Select(call => call.Body).ToList();
        return own.Count > 0 ? own : _passed.Select(call => call.Body);
    }

    /// <summary>Everything: bodies, answers, and the documents and certificates inside.</summary>
    public IReadOnlyList<byte[]> All { get; private set; } = [];

    private static async Task<CallSeeds> RecordAsync()
    {
        var seeds = new CallSeeds();
        var grid = new TestGrid(DateTimeOffset.UtcNow.AddDays(-1));
        using var first = new TestStore();
        using var second = new TestStore();
        var one = new TestNode(grid, NodeId.Parse("1/1"), new Recorder(new CorePort(first.TryStart().Value), seeds));
        var two = new TestNode(grid, NodeId.Parse("1/2"), new Recorder(new CorePort(second.TryStart().Value), seeds));
        var members = TestGrid.Membership([1, 2]);
        await one.JoinClusterAsync(members);
        await two.JoinClusterAsync(members);
        _ = await one.AskAsync(new DescribeHostCall());
        var (key, policy) = await one.CreateKeyAsync();
        _ = await two.CopyKeyAsync(one);
        _ = await one.AskAsync(grid.Approved(grid.Sign(key, policy)));
        _ = await one.AskAsync(grid.Rejected(RequestDocument.Of(grid.Sign(key, policy)).Utf8, 0));
        seeds.Add(new RejectedCall(), new CorePort(first.Core!).State.Rejected.ToBytes());
        var next = grid.KeyPolicy(after: policy);
        _ = await one.AskAsync(grid.Approved(grid.ChangePolicy(key, policy, next), next.ToUtf8()));
        await two.AskAsync(new LearnCall(await one.AskAsync(new RecordsCall())));
        _ = await one.AskAsync(new AuditSignCall(key, "audit"u8.ToArray()));
        _ = await one.AskAsync(new DescribeKeyCall(key));
        _ = await one.AskAsync(new DeriveAccountCall(key, Crypto.DerivationPath.Parse("m/44'/60'/0'/0/0").Value));
        _ = await one.AskAsync(new StateCall(new StateQuery(new byte[32]) { Key = key, Path = Crypto.DerivationPath.Master }));
        _ = await one.AskAsync(new ClusterHistoryCall());
        _ = await two.AskAsync(new FreezeCall(grid.Admins[0].Freeze(key)));
        _ = await two.AskAsync(new FreezesCall());
        _ = await one.AskAsync(new SessionKeyCall());
        _ = await one.AskAsync(new WrapKeyCall(KeyId.Parse("dealt")));
        _ = await one.TryAsync(new AddAuthoritiesCall(grid.Bundle()));
        seeds.Add(
            new AnnounceRequestCall(key, grid.Approved(grid.Sign(key, next)).Request, []),
            first.Core is { } core ? new CorePort(core).State.Identity!.Request.ToArray() : []
        );
        _ = await one.StatusAsync();
        _ = await one.AskAsync(new RecordsFromCall(0));
        _ = await one.AskAsync(grid.Approved(grid.DeleteKey(key, next)));
        _ = await one.AskAsync(new WalletNotesCall([new JournalLine("wallet.freed", "treasury WD-1 1 -", key)]));
        _ = await one.AskAsync(new AppendLedgerCall("treasury", default, [key.ToArray()]));
        _ = await one.AskAsync(new LedgersCall());
        seeds.Add(new AuditMergedCall(1, 0, [key]), new CorePort(first.Core!).State.Deleted.ToBytes());
        seeds.Add(new AuditCheckpointCall(2, key, 1, [key]), AlarmCounters.None.Raise(key, [two.Id], KeyRing.Empty).ToBytes());
        seeds.Add(new CheckKeyCall(key), WitnessBook.None.With(new(key, 1, key)).Value.ToBytes());

        void Keep(EnclaveCallKind kind, ReadOnlyMemory<byte> body, Outcome<ReadOnlyMemory<byte>> answer)
        {
            if (answer.Is(out var bytes, out _))
                seeds._passed.Enqueue((kind, body.ToArray(), bytes.ToArray()));
        }

        CorePort.Passed.Value = Keep;
        await AddDomainsAsync(seeds);
        await AddSharedKeysAsync(seeds);

        List<byte[]> documents =
        [
            [],
            .. grid.Authorities.Select(ca => ca.Der.ToArray()),
            .. grid.Admins.Select(admin => admin.Der.ToArray()),
            .. grid.Authorities.Select(ca => ca.List(1, grid.Start)),
            grid.Bundle(),
            members.ToUtf8(),
            policy.ToUtf8(),
            next.ToUtf8(),
            grid.AdminPolicy.ToUtf8(),
            GridRights.Founding(CertificateIdentity.Client("ops").Value, new ClusterId(1)).ToUtf8(),
            .. seeds._passed.SelectMany(call => (byte[][])[call.Body, call.Answer]),
        ];
        foreach (var folder in (string[])["tests/VaultGrid.Model.Tests/frozen", "tests/VaultGrid.Enclave.Tests/frozen", "samples"])
            documents.AddRange(
                Directory.EnumerateFiles(Repository.PathOf(folder), "*.*", SearchOption.AllDirectories).Select(File.ReadAllBytes)
            );
        string[] texts =
        [
            AuthorityBundle.Parse(grid.Bundle()).Value.ToPem(),
            "vaultgrid-ledger 1\nlisted 1 2026-03-01T12:00:00Z\n",
            "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4", // BIP-173
        ];
        foreach (
            var text in (string[])
                [
                    .. texts,
                    "m/44'/60'/0'/0/0",
                    "m/84'/0'/*'/0/*",
                    "vaultgrid://cluster/1/node/2",
                    "0x00ff",
                    "treasury",
                    "1/2",
                    "2026-01-02T03:04:05Z",
                ]
        )
            documents.Add(System.Text.Encoding.UTF8.GetBytes(text));
        seeds.All = documents;
        return seeds;
    }

    // A chain of Trusts and a Domain: their documents, and the calls that carry them.
    private static async Task AddDomainsAsync(CallSeeds seeds)
    {
        using var grid = new DomainGrid();
        await grid.StartAsync(2);
        var trust = await grid.FirstAsync(1, 2);
        var domain = await grid.CreateAsync(1, trust);
        seeds.Add(DomainGrid.Sealing(trust), trust.ToBytes());
        seeds.Add(DomainGrid.Learning(trust), trust.Body.Bytes.ToArray());
        seeds.Add(new ChainKeyCall(grid.Chain, WrapKeyKind.P256), (await grid.EntryAsync(2)).ToBytes());
        var call = grid.Call(new DomainParameters.Sign(domain.Keys.Hash, 0, new byte[32]));
        seeds.Add(call.Use(domain), domain.ToBytes());
        seeds.Add(grid.Bootstrapping(trust), domain.Keys.Bytes.ToArray());
        seeds.Add(
            new RewrapDomainsCall(grid.Chain, trust.Hash, [SealedKeys.Of(domain).ToBytes()]),
            (await grid.EncryptAsync(1, domain)).Header.Bytes.ToArray()
        );
        seeds.Add(new ChainsCall(), new HsmKey(grid.Chain, await grid.EntryAsync(1)).ToBytes());
        var second = await grid.NextAsync(trust, sealer: 1, 1);
        _ = await grid[1].AskAsync(new VerifyDomainCall(domain.ToBytes(), [trust.ToBytes()]));
        var rewrapped = await grid[1].AskAsync(new RewrapDomainsCall(grid.Chain, second.Hash, [SealedKeys.Of(domain).ToBytes()]));
        seeds.Add(new ChainsCall(), WrittenBack.Of(rewrapped[0], "RewrappedDomain.Read")!);
        _ = await grid.LearnAsync(2, trust, second);
        seeds.Add(new RetireChainCall(grid.Chain), (await grid[2].AskAsync(new RetireChainCall(grid.Chain))).ToArray());
        var bare = Trust.Of(
            TrustBody
                .Create(null, new TrustId(Guid.Empty), [await grid.EntryAsync(1, new TrustId(Guid.Empty), WrapKeyKind.Rsa3072)], [], 0)
                .Value
        );
        seeds.Add(DomainGrid.Learning(await grid.BootstrapAsync(1, bare)), []);
    }

    // Keys that several nodes hold: ceremonies, sessions, evaluations, backups, deals; and what is asked of logs and witnesses.
    private static async Task AddSharedKeysAsync(CallSeeds seeds)
    {
        byte[] asked = [1, 2, 3, 4, 5, 6, 7, 8];
        await using var shared = await SharedGrid.StartAsync();
        var client = new SharedClient(shared.Grid, "desk");
        foreach (
            var (kind, protocol) in ((KeyKind, string)[])
                [
                    (KeyKind.FrostSecp256k1, FrostProtocol.Name),
                    (KeyKind.Ed25519, FrostProtocol.Name),
                    (KeyKind.Bls, BlsSessions.ProtocolName),
                ]
        )
        {
            var made = await shared.Generate(kind, policy: shared.Policy(kind, kind.Name())).RunAsync();
            var audit = await new SharedSession(shared, made.Certified, protocol, "1/1", "2/2").PlanAsync(SessionPurpose.Audit, asked);
            await audit.OpenAsync(default);
            _ = await audit.SignAsync("2/1", default);
            var said = await shared["2/2"]
                .AskAsync(new BackupShareCall(made.Key, [.. shared.Grid.Admins.Select(admin => new ReadOnlyMemory<byte>(admin.Der))]));
            _ = await shared["2/2"].AskAsync(new DescribeShareCall(made.Key));
            _ = await shared["2/2"].AskAsync(new DescribeHoldingCall(made.Key));
            var counts = new List<SignedStatement>();
            foreach (var other in shared.All.Except(["2/2"]))
                counts.Add(await shared[other].AskAsync(new CountCall(made.Key, [], [], [])));
            _ = await shared["2/2"].AskAsync(new CountCall(made.Key, [made.Key], [made.Key], counts));
            var vouch = new VouchCall(made.Key, made.Certified.Version.Hash(), HolderSite.PolicyOf(made).Hash());
            var voucher = new PolicyVoucher(made.Certified.Version, vouch.Policy, [await shared["1/1"].AskAsync(vouch)]);
            await shared["2/2"].AskAsync(new LearnVersionCall(made.Certified, made.Evidence, default, []) { Voucher = voucher });
            var vouched = new WireWriter();
            PolicyVoucher.WriteLast(vouched, voucher);
            seeds.Add(new DescribeShareCall(made.Key), vouched.ToArray());
            var input = VaultGrid.Protocols.Dise.DiseInput.Of("desk"u8, made.Key).Value;
            seeds.Add(new DescribeShareCall(made.Key), QuorumCertificate.Of(made.Key, []).ToBytes());
            seeds.Add(new DescribeShareCall(made.Key), new WireWriter().U8(1).Bytes(input.ToBytes()).Bytes(new byte[60]).ToArray());
            seeds.Add(
                new DescribeShareCall(made.Key),
                new SessionHeader(
                    protocol,
                    1,
                    made.Key,
                    made.Key,
                    1,
                    new SessionSubject.Presign(),
                    [new(1, 1, made.Key), new(2, 2, made.Key)]
                ).Bytes.ToArray()
            );
            seeds.Add(new LearnVersionCall(made.Certified, null, default, []), input.ToBytes());
            seeds.Add(new BindingCeremonyCall(default, KeyId.Parse("shared")), []);
            var subject = new SubjectParameters(
                new SigningSubject.Document(SigningAlgorithm.EthereumMessage, made.Key),
                Crypto.DerivationPath.Master
            );
            seeds.Add(new DescribeShareCall(made.Key), subject.ToBytes());
            seeds.Add(
                new DescribeShareCall(made.Key),
                new RequestPart(new ReplacementDocument(asked, asked, made.Key).ToBytes(), asked, 1).ToBytes()
            );
            seeds.Add(new DescribeShareCall(made.Key), new ReplacementDocument(asked, asked, made.Key).ToBytes());
            var openings = new ShareOpenings([new(made.Key, 1, made.Certified.Version.Holders[0])]);
            seeds.Add(new DescribeShareCall(made.Key), openings.ToBytes());
            seeds.Add(new DescribeShareCall(made.Key), new OpeningsQuestion(made.Key).ToBytes());
            var opened = new DealtBackup(said, said, [new OpenedPiece(1, made.Key, asked)]);
            seeds.Add(new DescribeShareCall(made.Key), new SharedRestoreDocument(made.Evidence, [opened]).ToBytes());
            var refresh = await shared.Refresh(made.Certified, shared.RefreshRequest(made.Certified)).OpeningAsync();
            seeds.Add(new SettleCeremonyCall(refresh, [said]), new CeremonyStanding(made.Key, made.Key, made.Key, default).ToBytes());
#pragma warning disable CS0618 // Released programs may still read the obsolete call.
            seeds.Add(new WithdrawCeremonyCall(refresh, [said]), []);
#pragma warning restore CS0618
            seeds._passed.Enqueue(
                (
                    EnclaveCallKind.Perform,
                    new RestoreDocument(said, [new OpenedPiece(1, made.Key, asked)]).ToBytes(),
                    client.Sign(made.Key, new SigningSubject.Message(SigningAlgorithm.Schnorr, asked, null)).ToBytes()
                )
            );
        }

        await using var dealt = new ThresholdGrid(clusters: 2);
        await dealt.StartAsync();
        var deal = await dealt.DealAsync(threshold: 2);
        _ = await (await TestSession.PlanAsync(dealt, deal, ["1/1", "2/1"], null, audit: asked)).SignAsync();
        var first = dealt.First(1);
        var documents = new[] { 1u, 2u }.Select(cluster => deal.Document(new ClusterId(cluster))).ToList();
        seeds.Add(
            new DescribeThresholdCall(deal.Key),
            new DealPackage(documents[0].FirstPolicy, documents[0].Manifest, [.. documents.Select(document => document.Wrap)]).ToBytes()
        );
        _ = await first.AskAsync(new DescribeThresholdCall(deal.Key));
        var backup = dealt.Grid.Approved(
            new BackupKeyRequest
            {
                Key = deal.Key,
                Replaces = deal.Policy.Hash(),
                Id = dealt.Grid.NextId(),
                Cluster = new ClusterId(1),
                Clusters = deal.Request.Clusters,
                Policy = dealt.Grid.AdminPolicy.Hash(),
                Revocations = 1,
                Expires = dealt.Grid.In(TimeSpan.FromHours(1)),
                Purpose = "for the safe",
            },
            AdministratorList.Write([.. dealt.Grid.Admins.Select(admin => new ReadOnlyMemory<byte>(admin.Der))])
        );
        var backedUp = ((Performed.KeyBackedUp)await first.AskAsync(backup)).Backup;
        seeds.Add(new DescribeThresholdCall(deal.Key), backedUp.Statement.ToArray());
        seeds.Add(new DescribeThresholdCall(deal.Key), backup.Document.ToArray());
        var pieces = await BackupSteps.OpenAsync(dealt, first, ClusterKeyBackup.Parse(backedUp.Statement.Span).Value, 0, 1);
        var proof = await first.AskAsync(new VerifyBackupCall(new RestoreDocument(backedUp, [.. pieces]).ToBytes()));
        seeds.Add(new DescribeThresholdCall(deal.Key), proof.Statement.ToArray());
        var attestation = await first.AskAsync(new AttestCall(new byte[32]));
        _ = await first.AskAsync(new AttestCall(new byte[32]) { Collateral = [new byte[] { 1 }] });
        _ = await first.AskAsync(new PeerEvidenceCall(first.Id, attestation));
        var evidenced = Model.Attestation.Parse(attestation.Statement.Span).Value with
        {
            Tee = new(new byte[] { 1 }, [default], 2, [new byte[] { 3 }]),
        };
        seeds.Add(new DescribeThresholdCall(deal.Key), evidenced.ToBytes());
        _ = await first.AskAsync(new AuditHeadCall(new byte[32]));
        _ = await first.AskAsync(new AuditEntriesCall(1));
        using var cluster = new WitnessCluster(2);
        await cluster.FormAsync();
        _ = await cluster.Nodes[0].CreateKeyAsync();
    }

    private void Add<TAnswer>(EnclaveCall<TAnswer> call, byte[] document)
        where TAnswer : notnull
    {
        var writer = new WireWriter();
        call.Write(writer);
        _passed.Enqueue((call.Kind, writer.ToArray(), document));
    }

    private sealed class Recorder(IEnclavePort port, CallSeeds seeds) : IEnclavePort
    {
        public async Task<Outcome<ReadOnlyMemory<byte>>> CallAsync(
            EnclaveCallKind kind,
            ReadOnlyMemory<byte> body,
            CancellationToken cancellationToken
        )
        {
            var answer = await port.CallAsync(kind, body, cancellationToken);
            seeds._passed.Enqueue((kind, body.ToArray(), answer.Is(out var bytes, out _) ? bytes.ToArray() : []));
            return answer;
        }
    }
}
