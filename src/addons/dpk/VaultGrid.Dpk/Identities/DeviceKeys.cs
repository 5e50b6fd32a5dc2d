namespace VaultGrid.Dpk;

/// <summary>A device's two private keys.</summary>
internal sealed class DeviceKeys(P256AgreementKey agreement, P256SigningKey signing, Hash256? certified) : IDisposable
{
    public const int StoredLength = 3 * Word;

    private const int Word = 32;

    public P256AgreementKey Agreement => agreement;

    public P256SigningKey Signing => signing;

    public DevicePublicKey Public { get; } = new(agreement.PublicKey, signing.PublicKey, certified);

    public static DeviceKeys Generate(Hash256? certified = null) => new(P256AgreementKey.Generate(), P256SigningKey.Generate(), certified);

    public static DeviceKeys Import(SecretBytes stored)
    {
        using var first = stored.Slice(0, Word);
        using var second = stored.Slice(Word, Word);
        var hash = new Hash256(stored.PublicPart(2 * Word));
        return new DeviceKeys(P256AgreementKey.Import(first).Value, P256SigningKey.Import(second).Value, hash == default ? null : hash);
    }

    public SecretBytes Export()
    {
        using var first = agreement.Export();
        using var second = signing.Export();
        return Secrets.Join([first, second], Public.Certified.GetValueOrDefault().ToArray());
    }

    public void Dispose()
    {
        agreement.Dispose();
        signing.Dispose();
    }
}
