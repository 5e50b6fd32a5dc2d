using System.Buffers.Binary;
using System.IO.Pipelines;
using System.Security.Cryptography;
using VaultGrid.Client.Secrets;
using VaultGrid.Model.Wire;

namespace VaultGrid.Grains.Tests.SharedKeys.OverRest;

/// <summary>Long messages under a shared key, in the hands of somebody who has decrypted them.</summary>
public sealed class DiseFileTests(SharedGrid site) : IClassFixture<SharedGrid>, IAsyncLifetime
{
    private static readonly byte[] Plain = RandomNumberGenerator.GetBytes(200_000);

    private VerifiedKey _key = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync() =>
        _key = await site.Keys.GenerateAsync(SharedGrid.NewName("dise"), KeyKind.Dise, site.Keys.Holders(4, 1), Cancel);

    public ValueTask DisposeAsync() => default;

    [Fact]
    public async Task Whoever_has_decrypted_a_file_cannot_give_it_another_payload_or_form()
    {
        var file = await EncryptAsync(Plain);
        var end = file[^(4 + BinaryPrimitives.ReadInt32BigEndian(file.AsSpan(^4)))..];
        byte[] leading = [.. end[^4..], .. end[..^4]];
        using var seal = (await site.Keys.Caller.DecryptAsync(_key, end.AsMemory(..^4), Cancel)).Value.Value;
        using var fileKey = seal.Slice(seal.Length - FileKeyWrap.KeyLength, FileKeyWrap.KeyLength);
        var forged = await PayloadAsync(fileKey, new byte[Plain.Length]);

        Assert.Equal((RefusalCode.FileTampered, 0), await RefusalAsync([.. Head(3), .. forged, .. end]));
        Assert.Equal((RefusalCode.InputMalformed, 0), await RefusalAsync([.. Head(2), .. leading, .. forged]));
        Assert.Equal((RefusalCode.InputMalformed, 0), await RefusalAsync([.. Head(1), .. leading]));
        foreach (var length in new[] { 17, 20, 21, file.Length / 2, file.Length - 1 })
            Assert.Equal((RefusalCode.FileTruncated, 0), await RefusalAsync(file[..length]));
    }

    [Theory, InlineData(16), InlineData(64)]
    public async Task Message_that_looks_like_a_key_or_a_seal_is_sealed_and_comes_back_through_a_pipe(int more)
    {
        byte[] message = [.. "VaultGrid/dise/3"u8, .. Plain[..more]];
        var file = await EncryptAsync(message);

        Assert.Equal(3, file[16]);
        Assert.Equal(message, await DecryptAsync(PipeReader.Create(new MemoryStream(file)).AsStream()));
    }

    [Fact]
    public async Task File_of_the_second_form_opens()
    {
        using var fileKey = SecretBytes.Random(FileKeyWrap.KeyLength);
        var wrapped = (await site.Keys.Caller.EncryptAsync(_key, fileKey, Cancel)).Value.Value;
        byte[] file = [.. Head(2), .. new WireWriter().Bytes(wrapped).ToArray(), .. await PayloadAsync(fileKey, Plain)];

        Assert.Equal(Plain, await DecryptAsync(new MemoryStream(file)));
    }

    private static byte[] Head(byte form) => [.. "VaultGrid/dise/1"u8, form];

    private static async Task<byte[]> PayloadAsync(SecretBytes fileKey, byte[] plain)
    {
        using var payload = new MemoryStream();
        var header = FileHeader.Create(FileHeader.NewStreamPart(), Guid.Empty, 1, new byte[FileKeyWrap.Length]).Value;
        await FileEncryption.EncryptAsync(fileKey, header, new MemoryStream(plain), payload, cancellationToken: Cancel);
        return payload.ToArray();
    }

    private async Task<byte[]> EncryptAsync(byte[] plain)
    {
        using var file = new MemoryStream();
        Assert.Null((await DiseFile.EncryptAsync(site.Keys.Caller, _key, new MemoryStream(plain), file, Cancel)).Refusal);
        return file.ToArray();
    }

    private async Task<byte[]> DecryptAsync(Stream file)
    {
        using var plain = new MemoryStream();
        Assert.Null((await DiseFile.DecryptAsync(site.Keys.Caller, _key, file, plain, Cancel)).Refusal);
        return plain.ToArray();
    }

    /// <summary>With how many bytes were written before it.</summary>
    private async Task<(RefusalCode?, long)> RefusalAsync(byte[] file)
    {
        using var plain = new MemoryStream();
        var refusal = (await DiseFile.DecryptAsync(site.Keys.Caller, _key, new MemoryStream(file), plain, Cancel)).Refusal;
        return (refusal?.Code, plain.Length);
    }
}
