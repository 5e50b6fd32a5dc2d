namespace VaultGrid.Client.Tests;

public sealed class KeyDirectoryTests(KeyGrid grid)
{
    [Theory]
    [InlineData("treasury", typeof(KeyReference.Named))]
    [InlineData("2/treasury", typeof(KeyReference.Named))]
    [InlineData("0x4444444444444444444444444444444444444444444444444444444444444444", typeof(KeyReference.Shared))]
    [InlineData("af0c1b2a-9a67-4c58-8e7f-1d2c3b4a5968", typeof(KeyReference.OfDomain))]
    [InlineData("isolated:savings", typeof(KeyReference.Isolated))]
    public void Reference_is_written_as_it_was_read(string text, Type form)
    {
        var reference = KeyReference.Parse(text).Value;

        Assert.IsType(form, reference);
        Assert.Equal(text, reference.ToString());
    }

    [Theory]
    [InlineData(null)]
    [InlineData("Treasury")]
    [InlineData("0/treasury")]
    [InlineData("1/2/treasury")]
    [InlineData("0x44")]
    [InlineData("isolated:")]
    public void Malformed_reference_is_refused(string? text) => Refused(RefusalCode.InputMalformed, KeyReference.Parse(text));

    [Fact]
    public async Task Name_of_two_keys_is_refused_with_their_references()
    {
        var policy = grid.Policy(NewName(), SigningAlgorithm.Taproot, "m");
        KeyReference[] both = [await grid.CopyAsync(policy, cluster: 2), await grid.ShareAsync(policy, KeyKind.Taproot)];

        var detail = Refused(RefusalCode.InputMalformed, await grid.Desk.OpenAsync(new KeyReference.Named(policy.KeyId), Cancel));

        Assert.EndsWith($"{both[0]}, {both[1]}", detail, StringComparison.Ordinal);
        Assert.Equal(both[0], (await grid.Desk.OpenAsync($"2/{policy.KeyId}", Cancel).Must()).Description.Reference);
        Assert.Equal(both[1], (await grid.Desk.OpenAsync($"1/{policy.KeyId}", Cancel).Must()).Description.Reference);
    }

    [Fact]
    public async Task Directory_without_shared_keys_says_how_to_add_them()
    {
        var keys = new KeyDirectory(grid.Local.Client, grid.Local.Identity, grid.Authorities, TimeProvider.System);

        Assert.Contains(
            "WithSharedKeys()",
            Refused(RefusalCode.KeyUnknown, await keys.OpenAsync("vault", Cancel)),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "WithSharedKeys()",
            Refused(RefusalCode.InputUnsupported, await keys.ListAsync(KeyCustody.Shared, Cancel)),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Symmetric_keys_have_no_public_key_and_sign_nothing()
    {
        KeyReference[] references =
        [
            await grid.DomainAsync(MasterKeyKind.Aes256),
            await grid.ShareAsync(grid.Local.SharedKeys.Policy(NewName(), KeyKind.Dise), KeyKind.Dise),
        ];

        foreach (var reference in references)
        {
            var key = await grid.Desk.OpenAsync(reference, Cancel).Must();
            Assert.Equal(KeyType.Symmetric, key.Description.Type);
            Refused(RefusalCode.InputUnsupported, await key.GetPublicKeyAsync(DerivationPath.Master, Cancel));
            Refused(
                RefusalCode.PolicyAlgorithm,
                await key.SignAsync(new(SigningAlgorithm.Ed25519, new byte[1]), Authorisation.OwnCall, Cancel)
            );
        }
    }
}
