using VaultGrid.LocalGrid;

namespace VaultGrid.Grains.Tests.SharedKeys.OverRest;

/// <summary>An administrator is revoked between approval and execution. The grid is this class's own.</summary>
public sealed class RevokedApproverTests(SharedGrid site) : IClassFixture<SharedGrid>
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Shared_key_signs_and_is_refreshed_under_the_approvals_that_are_left()
    {
        var (client, admins) = (site.Grid.Client, site.Grid.Ceremony.Admins);
        var key = await site.Keys.GenerateAsync(SharedGrid.NewName("left"), KeyKind.Ed25519, site.Keys.Holders(4, 1), Cancel);
        var message = new SigningSubject.Message(KeyKind.Ed25519.Algorithm()!.Value, new byte[32], null);
        RequestDocument[] requests =
        [
            site.Keys.SignRequest(key, message, DerivationPath.Parse("m").Value, "a message"),
            site.Keys.RefreshRequest(key),
        ];
        foreach (var request in requests)
        {
            Assert.Null((await client.SubmitAsync(new(request.Utf8), Cancel)).Refusal);
            foreach (var approval in admins.Select(admin => admin.Approve(request)))
                Assert.Null((await client.ApproveAsync(request.Request.Id, new(approval.Certificate, approval.Signature), Cancel)).Refusal);
        }

        Assert.Null(site.Grid.Ceremony.Revoke(admins[0].Certificate.Identity).Refusal);
        Assert.Null((await client.PublishAuthoritiesAsync(site.Grid.Ceremony.Bundle(), Cancel)).Refusal);

        foreach (var request in requests)
        {
            var done = await site.Grid.Requests.DoAsync(request, null, given: [], Cancel);
            Assert.Equal(admins.Skip(1).Select(admin => admin.Certificate.Identity.Uri), done.Approvers);
        }
    }
}
