using System.Security.Cryptography;
using VaultGrid.Grains.SharedKeys;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Wire;

namespace VaultGrid.Grains.Tests.Sites;

/// <summary>Site 4 shows versions whose votes verify, and which no ceremony of the key has just made.</summary>
[Collection(nameof(TestSites))]
[OnLoop]
public sealed class FalseVersionTests(TestSites sites) : IAsyncDisposable
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    // A site's own Cluster CA certifies whatever it likes.
    private ForgedCertificate Device => field ??= sites.Admins.Leaf(sites.Admins.Clusters[3], CertificateIdentity.Device(sites.Nodes[3]));

    private KeyHolder Liar => new(sites.Nodes[3], Device.Parsed.Key.Hash);

    public async ValueTask DisposeAsync() => await sites.CleanUpAsync();

    [Fact]
    public void Holder_that_is_listed_three_times_has_no_three_votes()
    {
        CertifiedVersion? Counted(int times, byte faulty)
        {
            var version = new KeyVersion(default, 2, null, default, [.. Enumerable.Repeat(Liar, times)], faulty, default, default);
            return VotedVersion.Of(Voted(version), version.Holders, times, null, new CertificateCache(), TestClock.Now);
        }

        Assert.NotNull(Counted(times: 1, faulty: 0));
        Assert.Null(Counted(times: 3, faulty: 1));
    }

    [Fact]
    public async Task Earlier_version_or_key_is_not_taken_for_the_result_of_a_ceremony()
    {
        var (key, _) = await sites.MakeHeldAsync("replayed");
        var (certified, evidence) = await KnownAsync(key);
        var refresh = await sites.RefreshAsync(1, key);
        CeremonyFault fault = new(Place: 1, "\u001b[2Jfree text", [new byte[1]]);
        sites.Incoming(4).Answer = (call, honest) =>
            call.Kind is EnclaveCallKind.OpenCeremony or EnclaveCallKind.StepCeremony
                ? Reply(writer => CeremonyAnswer.Write(writer, new(CeremonyStage.Done, [], [], [fault], certified, evidence)))
                : honest();

        await sites[1].DoAsync(refresh);

        var ceremony = sites[1].Grains.GetGrain<ICeremonyGrain>(RequestDocument.Of(refresh).Hash.ToString());
        var report = (await ceremony.GetAsync(Cancellation)).Value!;
        Assert.Equal(2U, report.Version);
        Assert.DoesNotContain(report.Blamed, blame => blame.IsProven || blame.Why == fault.Check);
    }

    [Fact]
    public async Task Witness_cannot_pass_off_an_earlier_key_as_the_one_that_a_request_made()
    {
        var (_, evidence) = await KnownAsync((await sites.MakeHeldAsync("made-before")).Key);
        bool HoldsFor(ReadOnlyMemory<byte> request)
        {
            var birth = evidence.Birth with { Request = request, Witness = Device.Der };
            birth = birth with { Signature = Sign(ApprovedRecord.Statement(request.Span, birth.Document.Span, birth.Time)) };
            var opening = new OpenCeremonyCall(default, [], request, birth.Approvals, evidence.FirstPolicy);
            return WitnessedBirth.Holds(evidence with { Birth = birth }, opening, Liar, Device.Der, new CertificateCache());
        }

        Assert.True(HoldsFor(evidence.Birth.Request));
        Assert.False(HoldsFor(sites.Offices.Approved((await sites.GenerateAsync("made-now", KeyKind.Ed25519)).Request).Request));
    }

    [Fact]
    public async Task Ceremony_that_one_site_makes_up_and_finishes_alone_changes_no_catalogue()
    {
        var (key, _) = await sites.MakeHeldAsync("usurped");
        var (certified, evidence) = await KnownAsync(key);
        var (version, refresh) = (certified.Version, await sites.RefreshAsync(1, key));
        var plan = new CeremonyPlan(key, CeremonyKind.Refresh, key, version.Hash(), default, [Liar], [0], [0], 0);
        var made = Voted(version with { Number = 99, Ceremony = plan.Hash(), Holders = [Liar], Faulty = 0 });
        bool IsOfPlan(SiteCall call) => call.Body.Span.IndexOf(plan.ToBytes()) >= 0;
        sites.TakeDown(3);
        sites.Incoming(4).Answer = (call, honest) =>
            call.Kind switch
            {
                EnclaveCallKind.OpenCeremony when IsOfPlan(call) => Reply(writer =>
                    CeremonyAnswer.Write(writer, new(CeremonyStage.Done, [], [], [], made, evidence))
                ),
                EnclaveCallKind.OpenCeremony => SiteKeys.Refusing(RefusalCode.StateConflict),
                EnclaveCallKind.BindingCeremony => Reply(new OpenCeremonyCall(plan.ToBytes(), [], default, [], default).Write),
                _ => honest(),
            };
        sites.Incoming(4).Calls.Clear();

        await VaultSite.UntilAsync("site 1 has followed the made-up plan", async () =>
            (await sites[1].ExecuteAsync(refresh)).Refusal is null || sites.Incoming(4).Calls.Any(IsOfPlan)
        );

        Assert.Equal(1, (await sites.StatusAsync(1, key)).Version);
    }

    private static Task<Answer<EnclaveReply>> Reply(Action<WireWriter> write)
    {
        var writer = new WireWriter();
        write(writer);
        return Task.FromResult<Answer<EnclaveReply>>(new EnclaveReply(writer.ToArray()));
    }

    private async Task<(CertifiedVersion, KeyEvidence)> KnownAsync(Hash256 key) =>
        ((await sites.ShareAsync(4, key)).Certified, (await sites[4].AskAsync(sites.Nodes[3], new DescribeKeyCall(key))).Value);

    private CertifiedVersion Voted(KeyVersion version) =>
        new(
            version,
            [.. version.Holders.Select((_, place) => new VersionVote((byte)(place + 1), Device.Der, Sign(VersionVote.Statement(version))))]
        );

    private byte[] Sign(byte[] statement) =>
        ((ECDsa)Device.Key).SignData(statement, HashAlgorithmName.SHA256, DSASignatureFormat.Rfc3279DerSequence);
}
