using System.Security.Cryptography;
using VaultGrid.Client.Secrets;
using VaultGrid.LocalGrid;

namespace VaultGrid.Grains.Tests.SharedKeys.OverRest;

/// <summary>An <c>ecdsa</c> key keeps signing under one public key, whatever f of its holders do.</summary>
public sealed class EcdsaTests
{
    private static readonly NodeId Liar = NodeId.Parse("1/3");
    private static readonly DerivationPath Account = DerivationPath.Parse("m/0/7").Value;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Key_signs_with_f_holders_lying_or_down_and_across_refresh_and_resharing()
    {
        await using var lying = await LyingGrid.BringUpAsync(2, Liar, Cancel, EnclaveCallKind.OpenSession, EnclaveCallKind.StepSession);
        var (grid, keys) = (lying.Grid, lying.Grid.SharedKeys);
        var small = await keys.GenerateAsync(KeyId.Parse("small"), KeyKind.Ecdsa, keys.Holders(3, 1), Cancel);
        var key = await keys.GenerateAsync(KeyId.Parse("ether"), KeyKind.Ecdsa, keys.Holders(4, 1), Cancel);
        var accounts = new[] { small, key }.ToDictionary(born => born.Key, born => born.PublicKeyOf(Account, null).Value);
        Assert.Equal(2, (await SignAsync(key)).Count);
        Assert.Equal(2, (await SignAsync(key = await keys.RefreshAsync(key, Cancel))).Count);
        Assert.Equal(3, (await SignAsync(key = await keys.ReshareAsync(key, keys.Holders(7, 2), Cancel))).Count);

        // Each key's grain finds the liar by itself.
        lying.Door.Lie();
        await SignWithoutAsync(small, Liar);
        var dead = grid.Nodes[5];
        await dead.Process.KillAsync();
        await SignWithoutAsync(key, Liar, dead.Id);

        // Holders take turns at being asked first.
        async Task SignWithoutAsync(VerifiedKey signing, params NodeId[] faulty)
        {
            for (var turn = 0; turn < signing.Certified.Version.Holders.Count; turn++)
                Assert.Empty((await SignAsync(signing)).Intersect(faulty));
        }

        async Task<IReadOnlyList<NodeId>> SignAsync(VerifiedKey signing)
        {
            var digest = RandomNumberGenerator.GetBytes(32);
            var signed = (await grid.Requests.DoAsync(Request(grid, signing, digest), null, 2, Cancel)).Signature!;
            var signature = EcdsaSignature.FromCompact([.. signed.R.Span, .. signed.S.Span], signed.V).Value;
            Assert.Equal(accounts[signing.Key], signature.Recover(digest).Value.Compressed);
            return signed.Participants!;
        }
    }

    private static RequestDocument Request(LocalVaultGrid grid, VerifiedKey key, byte[] digest) =>
        RequestDocument.Of(
            new SignRequest
            {
                Id = LocalRequests.NewId(),
                Cluster = key.Cluster,
                Clusters = key.Clusters,
                Policy = key.Policy.Hash(),
                Revocations = grid.Requests.Revocations,
                Expires = grid.Requests.Expires,
                Purpose = "a payment",
                Key = key.Key,
                Path = Account,
                Subject = new SigningSubject.Digest(new Hash256(digest)),
            }
        );
}
