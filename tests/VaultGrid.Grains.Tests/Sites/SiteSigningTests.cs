using System.Collections.Concurrent;
using System.Security.Cryptography;
using VaultGrid.Grains.SharedKeys;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Wire;

namespace VaultGrid.Grains.Tests.Sites;

/// <summary>Shared keys whose holders are at four sites. Site 1 coordinates, and the others stand still or lie.</summary>
[Collection(nameof(TestSites))]
public sealed class SiteSigningTests(TestSites sites) : IAsyncDisposable
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync() => await sites.CleanUpAsync();

    [Fact]
    public async Task Site_that_lies_costs_only_its_holder()
    {
        var (key, policy) = await sites.MakeKeyAsync("lied-about", KeyKind.Ed25519);
        var accusation = new SessionAnswer([], true, new SessionFailure(SessionFailureKind.Malformed, 1, [sites.Nodes[0]], "it cheats"));
        Answer<EnclaveReply>? earlier = null;
        Func<Func<Task<Answer<EnclaveReply>>>, Task<Answer<EnclaveReply>>>[] lies =
        [
            async honest => earlier = await honest(),
            _ => Task.FromResult(earlier!),
            _ => Refusing(RefusalCode.ApprovalQuorum),
            _ => Refusing(RefusalCode.CallerRefused),
            _ => Replying(new byte[1 << 20]),
            _ => Replying(Written(writer => SessionAnswer.Write(writer, accusation))),
        ];
        foreach (var lie in lies)
        {
            // The liar is whichever site is asked first.
            var liar = 0;
            AnswerEverywhere(
                (site, call, honest) =>
                    call.BringsRequest && Interlocked.CompareExchange(ref liar, site, 0) is var first && (first == 0 || first == site)
                        ? lie(honest)
                        : honest()
            );
            (await sites[1].ExecuteAsync(sites.SignRequest(key, policy))).EnsureDone();
            Assert.NotEqual(0, liar);
        }
    }

    [Fact, OnLoop]
    public async Task Refusal_of_one_other_site_is_not_final_even_where_nobody_else_answers()
    {
        var (key, policy) = await sites.MakeKeyAsync("refused", KeyKind.Ed25519);
        var request = sites.SignRequest(key, policy);
        AnswerEverywhere(
            (site, call, honest) =>
                site != 2 ? Refusing(RefusalCode.EnclaveDetached)
                : call.BringsRequest ? Refusing(RefusalCode.PolicySuperseded)
                : honest()
        );

        Assert.Equal(RefusalCode.GridUnavailable, (await sites[1].ExecuteAsync(request)).Code());

        await sites.HealAsync();
        await sites[1].DoAsync(request);
    }

    [Fact, OnLoop]
    public async Task Paused_site_is_not_waited_for_and_is_used_again_when_it_resumes()
    {
        var (key, policy) = await sites.MakeKeyAsync("paused", KeyKind.Ed25519);
        var paused = sites.Enclave(1, sites.Nodes[1]);
        sites.Incoming(2).Pause();

        await VaultSite.UntilAsync("site b counts as silent", async () =>
        {
            using var impatient = new CancellationTokenSource(TimeSpan.FromMilliseconds(200), TestClock.Current);
            var asking = paused.AskAsync(new SessionKeyCall(), impatient.Token);
            await Task.WhenAny(asking);
            return !asking.IsCanceled && (await asking).Refusal?.Detail == "site 'b' has stopped answering";
        });
        await sites[1].DoAsync(sites.Across(sites[1].RefreshShared(await sites[1].VersionAsync(key))));
        await sites[1].DoAsync(sites.SignRequest(key, policy));

        await sites.HealAsync();
        await VaultSite.UntilAsync("its share is repaired", async () =>
        {
            await sites[1].Grains.GetGrain<ISharedKeyGrain>(key.ToString()).TendAsync(Cancellation);
            var said = await paused.AskAsync(new DescribeShareCall(key), Cancellation);
            return ShareStatement.Parse(said.Value.Statement.Span).Value is { State: ShareState.Held, Certified.Version.Number: 2 };
        });
    }

    [Fact, OnLoop]
    public async Task Site_that_brings_a_decryption_to_the_other_holders_first_does_not_fail_it()
    {
        var (hash, _) = await sites.MakeKeyAsync("forestalled", KeyKind.Dise);
        var (key, liar) = (await SiteKey.OpenAsync(sites, hash), 0);
        AnswerEverywhere(
            async (site, call, honest) =>
            {
                if (call is not { Site: "a", Kind: EnclaveCallKind.Evaluate } || Interlocked.CompareExchange(ref liar, site, 0) != 0)
                    return await honest();
                foreach (var node in sites.Nodes[1..])
                    Assert.Null((await sites.Enclave(site, node).CallAsync(call.Kind, call.Body, CancellationToken.None)).Refusal);
                return await Refusing(RefusalCode.EnclaveFault);
            }
        );

        await key.UseAsync(at: 1);
        Assert.NotEqual(0, liar);
    }

    [Fact, OnLoop]
    public async Task Vote_of_another_sites_holder_gets_its_present_certificate_and_no_forged_one()
    {
        var (key, _) = await sites.MakeKeyAsync("renewed", KeyKind.Ed25519);
        var certified = EnclaveDocuments
            .Certified((await sites[1].Grid.SharedKeys.GetEvidenceAsync(key, Cancellation)).Value.Certified.Span)
            .Value;
        var vote = certified.Votes.First(one => one.Share > 1);
        var (node, desk) = (sites.Nodes[vote.Share - 1], sites[1].Service<SharedKeyDesk>());
        using var device = ECDsa.Create();
        device.ImportSubjectPublicKeyInfo(RoleCertificate.Parse(vote.Certificate.Span).Value.Key.Spki.Span, out _);
        var expired = new ForgedCertificate(CertificateIdentity.Device(node), sites.Admins.Clusters[vote.Share - 1], sites.Admins.Start)
        {
            Key = device,
            NotAfter = sites.Admins.Start.AddHours(1),
        };
        var forged = new ForgedCertificate(expired.Identity, expired.Issuer, sites.Admins.Start)
        {
            Key = device,
            SigningKey = sites.Client.Key,
        };

        // With more than f lapsed votes, the voter is waited for however long it takes.
        var old = certified with { Votes = [vote with { Certificate = expired.Der }, vote with { Certificate = expired.Der }] };
        async Task<List<byte[]>> RenewedAsync()
        {
            desk.Keys.Forget(node);
            return
            [
                .. (await RenewedVotes.OfAsync(desk, sites[1].Grains, old, Cancellation)).Votes.Select(one => one.Certificate.ToArray()),
            ];
        }

        Assert.Contains(vote.Certificate.ToArray(), await RenewedAsync());

        var told = (await sites.Enclave(1, node).AskAsync(new SessionKeyCall(), Cancellation)).Value with { Certificate = forged.Der };
        AnswerEverywhere(
            (_, call, honest) =>
                call.Kind == EnclaveCallKind.SessionKey ? Replying(Written(writer => SignedStatement.Write(writer, told))) : honest()
        );
        Assert.Equal([expired.Der, expired.Der], await RenewedAsync());
    }

    [Fact, OnLoop]
    public async Task Rejection_reaches_the_holders_of_other_sites()
    {
        var (key, policy) = await sites.MakeKeyAsync("rejected", KeyKind.Ed25519);
        var (creation, first) = await sites.GenerateAsync("unwanted", KeyKind.Ed25519);
        var kept = new ConcurrentBag<int>();
        AnswerEverywhere(
            async (site, call, honest) =>
            {
                var answer = await honest();
                if (call.Kind == EnclaveCallKind.Reject && answer.Refusal is null)
                    kept.Add(site);
                return answer;
            }
        );

        await RejectAsync(sites.SignRequest(key, policy), null, sites.Admins.Admins);
        await VaultSite.UntilAsync("all keep the rejection of a signature", () => Task.FromResult(kept.Distinct().Count() == 3));
        kept.Clear();
        await RejectAsync(creation, first.ToUtf8(), sites.Offices.PeopleOf(3));
        await VaultSite.UntilAsync("site 3 keeps its people's rejection of a key", () => Task.FromResult(kept.Contains(3)));

        async Task RejectAsync(Request request, byte[]? document, IEnumerable<ForgedCertificate> people)
        {
            Assert.Null((await sites[1].Grid.SubmitAsync(sites[1].Approved(request, document).Submission, Cancellation)).Refusal);
            foreach (var said in people.Take(2).Select(admin => admin.Reject(RequestDocument.Of(request).Hash, Rejections.Reason)))
                _ = await sites[1]
                    .Grid.RejectAsync(request.Id, new RequestRejection(said.Certificate, said.Signature, Rejections.Reason), Cancellation);
        }
    }

    private static Task<Answer<EnclaveReply>> Refusing(RefusalCode code) =>
        Task.FromResult<Answer<EnclaveReply>>(new Refusal(code, "so it says"));

    private static Task<Answer<EnclaveReply>> Replying(byte[] body) => Task.FromResult<Answer<EnclaveReply>>(new EnclaveReply(body));

    private static byte[] Written(Action<WireWriter> write)
    {
        var writer = new WireWriter();
        write(writer);
        return writer.ToArray();
    }

    private void AnswerEverywhere(Func<int, SiteCall, Func<Task<Answer<EnclaveReply>>>, Task<Answer<EnclaveReply>>> answer)
    {
        foreach (var site in Enumerable.Range(2, 3))
            sites.Incoming(site).Answer = (call, honest) => answer(site, call, honest);
    }
}
