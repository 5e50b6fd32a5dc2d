namespace VaultGrid.Client.Tests;

/// <summary>A handle stays open while its key changes.</summary>
public sealed class OpenHandleTests(KeyGrid grid)
{
    private static readonly SignInput Hello = new(SigningAlgorithm.Ed25519, "hello"u8.ToArray());

    [Fact]
    public async Task Request_names_the_policy_that_came_after_opening()
    {
        var reference = await grid.CopyAsync(grid.Policy(NewName(), SigningAlgorithm.EcdsaSecp256k1, "m"));
        var key = await grid.Desk.OpenAsync(reference, Cancel).Must();
        await grid.ChangePolicyAsync(reference, policy => policy with { Quorum = 1 });

        var pending = await key.SignAsync(new SignInput(SigningAlgorithm.EcdsaSecp256k1, new byte[32]), ByApprovals, Cancel).Pending();
        await grid.ApproveAsync(pending, 0);

        _ = await key.ResumeAsync(pending.Request, Cancel).Signed();
    }

    [Fact]
    public async Task Shared_key_signs_after_it_moved_to_another_cluster()
    {
        var reference = (KeyReference.Shared)await grid.ShareAsync(grid.Policy(NewName(), SigningAlgorithm.Ed25519, "m"), KeyKind.Ed25519);
        var (key, shared) = (await grid.Desk.OpenAsync(reference, Cancel).Must(), grid.Local.SharedKeys);
        var others = HolderSet.Of(grid.Local.Nodes.Skip(3).Select(node => node.Id), 1).Value;
        _ = await shared.ReshareAsync(await shared.VerifyAsync(reference.Hash, Cancel), others, Cancel);

        _ = await key.SignAsync(Hello, Authorisation.OwnCall, Cancel).Signed();
    }

    [Fact]
    public async Task Domain_signs_with_the_master_key_that_was_opened_after_a_rotation()
    {
        var reference = (KeyReference.OfDomain)await grid.DomainAsync(MasterKeyKind.Ed25519);
        var key = await grid.Desk.OpenAsync(reference, Cancel).Must();
        var first = await grid.Domains.GetAsync(reference.Id, Cancel).Must();
        var second = await grid.Domains.RotateAsync(first, newMaster: true, oldest: 0, Cancel).Must();

        var signed = await key.SignAsync(Hello, Authorisation.OwnCall, Cancel).Signed();
        Assert.Equal(first.Keys.Current.Public.ToArray(), signed.Parts[0].PublicKey.ToArray());

        var reopened = await grid.Desk.OpenAsync(reference, Cancel).Must();
        Assert.Equal(
            second.Keys.Current.Public.ToArray(),
            (await reopened.GetPublicKeyAsync(DerivationPath.Master, Cancel).Must()).Bytes.ToArray()
        );
    }
}
