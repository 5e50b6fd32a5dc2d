using System.Security.Cryptography.X509Certificates;
using VaultGrid.Grains.SharedKeys;
using VaultGrid.Grains.Tests.SharedKeys;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Grains.Tests.Signing;

[OnLoop]
public sealed class RevokedHolderTests
{
    [Fact]
    public async Task Shared_key_signs_without_a_revoked_holder_that_goes_on_answering()
    {
        var way = new LostMessages();
        await using var site = await VaultSite.StartClustersAsync(1, 3, way.Attach, ("VaultGrid:Grains:SharedKeys:Pool", "0"));
        var (key, policy) = await site.MakeSharedAsync("revoked");
        var revoked = site.Enclaves[0].Node;
        using var device = X509CertificateLoader.LoadCertificate(
            (await site.AskAsync(revoked, new SessionKeyCall())).Value.Certificate.Span
        );
        var since = TestClock.Now.AddMinutes(-5);
        var bundle = site.Admins.Bundle(site.Admins.Clusters[0].List(2, since, (device.SerialNumberBytes.ToArray(), since)));

        // The revoked enclave never hears of it, as a stolen one wouldn't.
        var never = new TaskCompletionSource();
        way.Holds = (node, kind) => node == revoked && kind == EnclaveCallKind.AddAuthorities ? never.Task : Task.CompletedTask;
        foreach (var other in site.Enclaves.Skip(1))
            Assert.Null((await site.AskAsync(other.Node, new AddAuthoritiesCall(bundle))).Refusal);

        // Holders take turns at being asked first.
        foreach (var _ in site.Enclaves)
            Assert.DoesNotContain(revoked, (await site.ExecuteAsync(site.SignShared(key, policy))).EnsureDone().Message!.Signers);
    }

    [Fact]
    public async Task Silo_keeps_the_votes_of_up_to_f_revoked_holders()
    {
        await using var site = await VaultSite.StartClustersAsync(1, 3);
        var (key, _) = await site.MakeSharedAsync("voted");
        var said = (await site.AskAsync(site.Enclaves[0].Node, new DescribeShareCall(key))).Value;
        var told = ShareStatement.Parse(said.Statement.Span).Value.Certified;

        Assert.Equal(told.Votes, Believed(revoked: 1)?.Votes);
        Assert.Null(Believed(revoked: 2));

        CertifiedVersion? Believed(int revoked)
        {
            var now = TestClock.Now;
            var since = now.AddMinutes(-5);
            var serials = told.Votes.Take(revoked).Select(vote => RoleCertificate.Parse(vote.Certificate.Span).Value.Serial.ToString());
            var list = site.Admins.Clusters[0].List(2, since, [.. serials.Select(serial => (Convert.FromHexString(serial), since))]);
            var others = site.Admins.Authorities.Except(site.Admins.Clusters).Select(ca => ca.List(1, since));
            var bundle = AuthorityBundle.Parse(site.Admins.Bundle([list, .. others])).Value;
            var trusted = TrustedAuthorities.Pin(site.Admins.Root.Der).Value.TryAdd(bundle, now).Value;
            return VotedVersion.Of(told, told.Version.Holders, quorum: 3, trusted, new CertificateCache(), now);
        }
    }
}
