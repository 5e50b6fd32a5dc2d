using Amazon.KeyManagementService.Model;

namespace VaultGrid.Agent.Tests.Kms;

/// <summary>AWSSDK for .NET finds and lists keys.</summary>
public sealed class KmsCatalogueTests(AgentGrid grid)
{
    private readonly KmsDesk _desk = new(grid);

    [Fact]
    public async Task All_forms_of_a_key_id_name_one_key()
    {
        using var kms = await _desk.ClientAsync();
        var key = (await kms.DescribeKeyAsync(await _desk.AliasAsync("shared ed25519"), Cancel)).KeyMetadata;
        var alias = Assert.Single((await kms.ListAliasesAsync(new() { KeyId = key.KeyId }, Cancel)).Aliases);

        Assert.Matches("^arn:aws:kms:eu-central-1:[0-9]{12}:key/[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$", key.Arn);
        Assert.Equal(("alias/kms-shared-ed25519", key.KeyId), (alias.AliasName, alias.TargetKeyId));
        foreach (var form in (string[])[key.KeyId, key.Arn, alias.AliasName, alias.AliasArn])
            Assert.Equal(key.Arn, (await kms.DescribeKeyAsync(form, Cancel)).KeyMetadata.Arn);
    }

    [Fact]
    public async Task Answer_has_the_ARN_that_the_caller_used()
    {
        using var kms = await _desk.ClientAsync();
        var id = (await kms.DescribeKeyAsync(await _desk.AliasAsync("domain aes-256"), Cancel)).KeyMetadata.KeyId;
        var arn = $"arn:aws-cn:kms:cn-north-1:111122223333:key/{id}";

        Assert.Equal(arn, (await kms.EncryptAsync(new() { KeyId = arn, Plaintext = new MemoryStream([1]) }, Cancel)).KeyId);
    }

    [Fact]
    public async Task Description_has_what_clients_decide_by()
    {
        using var kms = await _desk.ClientAsync();

        var signing = (await kms.DescribeKeyAsync(await _desk.AliasAsync("domain ecdsa-p256"), Cancel)).KeyMetadata;
        var symmetric = (await kms.DescribeKeyAsync(await _desk.AliasAsync("domain aes-256"), Cancel)).KeyMetadata;

        Assert.Equal(("ECC_NIST_P256", "SIGN_VERIFY", "Enabled"), (signing.KeySpec.Value, signing.KeyUsage.Value, signing.KeyState.Value));
        Assert.Equal(["ECDSA_SHA_256"], signing.SigningAlgorithms);
        Assert.True(signing is { Enabled: true, CreationDate: not null });
        Assert.Equal(("SYMMETRIC_DEFAULT", "ENCRYPT_DECRYPT"), (symmetric.KeySpec.Value, symmetric.KeyUsage.Value));
        Assert.Equal(["SYMMETRIC_DEFAULT"], symmetric.EncryptionAlgorithms);
    }

    [Fact]
    public async Task Pages_list_each_usable_key_once()
    {
        using var kms = await _desk.ClientAsync();
        var wanted = new List<string>();
        foreach (var key in (string[])["domain aes-256", "domain ed25519", "domain ecdsa-p256"])
            wanted.Add((await kms.DescribeKeyAsync(await _desk.AliasAsync(key), Cancel)).KeyMetadata.KeyId);
        var unusable = await _desk.AliasAsync("transactions");
        await Assert.ThrowsAsync<NotFoundException>(() => kms.DescribeKeyAsync(unusable, Cancel));

        var first = await kms.ListKeysAsync(new() { Limit = 2 }, Cancel);
        var keys = await kms.Paginators.ListKeys(new() { Limit = 2 }).Keys.ToListAsync(Cancel);
        var aliases = await kms.Paginators.ListAliases(new() { Limit = 2 }).Aliases.ToListAsync(Cancel);

        Assert.True(first is { Truncated: true, Keys.Count: 2 });
        Assert.All(wanted, id => Assert.Single(keys, key => key.KeyId == id && key.KeyArn.EndsWith(id, StringComparison.Ordinal)));
        Assert.All(wanted, id => Assert.Single(aliases, alias => alias.TargetKeyId == id));
        Assert.DoesNotContain(aliases, alias => alias.AliasName == "alias/kms-transactions");
        await Assert.ThrowsAsync<InvalidMarkerException>(() => kms.ListKeysAsync(new() { Marker = "2" }, Cancel));
    }

    [Theory]
    [InlineData("alias/nobody", typeof(NotFoundException))]
    [InlineData("alias/", typeof(NotFoundException))]
    [InlineData("kms-shared-ed25519", typeof(NotFoundException))]
    [InlineData("1234abcd-12ab-34cd-56ef-1234567890ab", typeof(NotFoundException))]
    [InlineData("arn:aws:s3:eu-central-1:000000000000:key/1234abcd-12ab-34cd-56ef-1234567890ab", typeof(InvalidArnException))]
    [InlineData("arn:aws:kms:eu-central-1:0:alias/a", typeof(InvalidArnException))]
    public async Task Key_id_of_no_key_is_refused(string keyId, Type error)
    {
        using var kms = await _desk.ClientAsync();

        await Assert.ThrowsAsync(error, () => kms.DescribeKeyAsync(keyId, Cancel));
    }
}
