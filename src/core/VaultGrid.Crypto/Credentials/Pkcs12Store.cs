using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace VaultGrid.Crypto;

/// <summary>
/// What a PKCS#12 file holds (<c>.p12</c>, <c>.pfx</c>), opened by the platform; no key store of the machine hears of it.
/// </summary>
internal static class Pkcs12Store
{
    // ERROR_INVALID_PASSWORD, on every system.
    private const int WrongPassword = unchecked((int)0x80070056);

    // The platform's own limit lies below the 600,000 rounds that careful people ask for.
    private const int MostRounds = 10_000_000;

    private static readonly Pkcs12LoaderLimits Limits = new()
    {
        MacIterationLimit = MostRounds,
        IndividualKdfIterationLimit = MostRounds,
        TotalKdfIterationLimit = 4 * MostRounds,
    };

    public static bool IsEncrypted(ReadOnlySpan<byte> file) => Certificates(file, default).Refusal?.Code == RefusalCode.StoreSealed;

    public static Outcome<List<ReadOnlyMemory<byte>>> Certificates(ReadOnlySpan<byte> file, ReadOnlySpan<byte> passphrase) =>
        Use<List<ReadOnlyMemory<byte>>>(file, passphrase, all =>
            all.OrderByDescending(one => one.HasPrivateKey).Select(one => (ReadOnlyMemory<byte>)one.RawData).ToList()
        );

    public static Outcome<AsymmetricAlgorithm> Key(ReadOnlySpan<byte> file, ReadOnlySpan<byte> passphrase) =>
        Use<AsymmetricAlgorithm>(file, passphrase, all =>
            all.Select(one => (AsymmetricAlgorithm?)one.GetECDsaPrivateKey() ?? one.GetRSAPrivateKey())
                .FirstOrDefault(key => key is not null)
                is { } found
                ? found
                : new Refusal(
                    RefusalCode.InputMalformed,
                    "it holds no private key with its certificate ('openssl pkcs12 -nocerts -in OLD -out NEW' takes out one that stands alone)"
                )
        );

    private static Outcome<T> Use<T>(
        ReadOnlySpan<byte> file,
        ReadOnlySpan<byte> passphrase,
        Func<X509Certificate2Collection, Outcome<T>> take
    )
        where T : notnull
    {
        using var typed = KeyDecryption.Characters(passphrase);
        X509Certificate2Collection all = [];
        try
        {
            all = X509CertificateLoader.LoadPkcs12Collection(
                file,
                typed.Span,
                X509KeyStorageFlags.EphemeralKeySet | X509KeyStorageFlags.Exportable,
                Limits
            );
            return take(all);
        }
        catch (CryptographicException refused)
        {
            if (refused.HResult != WrongPassword || refused.InnerException is not null)
                return new Refusal(
                    RefusalCode.InputUnsupported,
                    "this PKCS#12 is damaged, or its encryption isn't read: 'openssl pkcs12 -in OLD -out NEW' converts it"
                );
            return passphrase.IsEmpty ? KeyDecryption.NeedsPassphrase : KeyDecryption.WrongPassphrase;
        }
        finally
        {
            foreach (var certificate in all)
                certificate.Dispose();
        }
    }
}
