using System.Collections.Immutable;
using System.Formats.Asn1;
using System.Security.Cryptography;
using System.Text;

namespace VaultGrid.Model.Certificates;

/// <summary>
/// CA certificates and revocation lists as they travel, unchecked: one PEM file (<c>CERTIFICATE</c> and <c>X509 CRL</c> blocks), or DER
/// <c>SEQUENCE { INTEGER 1, SEQUENCE OF Certificate, SEQUENCE OF CertificateList }</c>.
/// </summary>
/// <param name="Certificates">DER certificates.</param>
/// <param name="Lists">DER revocation lists.</param>
public sealed record AuthorityBundle(ImmutableArray<ReadOnlyMemory<byte>> Certificates, ImmutableArray<ReadOnlyMemory<byte>> Lists)
{
    /// <summary>The largest bundle that is read, in bytes: every CA of a grid with a long list.</summary>
    public const int MaximumBytes = CredentialFile.Limit;

    private const int FormatVersion = 1;
    private const string CertificateLabel = "CERTIFICATE";
    private const string ListLabel = "X509 CRL";

    /// <summary>How far a time that a CA signed may lie ahead of the reader's own clock.</summary>
    public static TimeSpan LargestLead { get; } = TimeSpan.FromHours(1);

    /// <summary>
    /// Reads a PEM file; text between the blocks is skipped, another kind of block is refused (a private key has no place here).
    /// </summary>
    public static Outcome<AuthorityBundle> ParsePem(string pem)
    {
        ArgumentNullException.ThrowIfNull(pem);
        if (!CredentialFile.OfPem(pem, "the bundle").Is(out var file, out var refusal))
            return refusal;
        using (file)
            return Of(file);
    }

    /// <summary>The same of a file in PEM or DER.</summary>
    public static Outcome<AuthorityBundle> Of(CredentialFile file)
    {
        ArgumentNullException.ThrowIfNull(file);
        if (!file.Kinds.Any())
            return file.Named(new Refusal(RefusalCode.InputMalformed, "it holds no certificate or revocation list in PEM or DER"));
        return file.Kinds.All(kind => kind is CredentialKind.Certificate or CredentialKind.RevocationList)
            ? new AuthorityBundle([.. file.All(CredentialKind.Certificate)], [.. file.All(CredentialKind.RevocationList)])
            : file.Named(
                new Refusal(
                    RefusalCode.InputMalformed,
                    "a bundle holds CERTIFICATE and X509 CRL blocks and nothing else ('openssl pkcs12 -nokeys' and 'openssl pkcs7 -print_certs' convert)"
                )
            );
    }

    /// <summary>Reads the DER form.</summary>
    public static Outcome<AuthorityBundle> Parse(ReadOnlySpan<byte> der) =>
        der.Length <= MaximumBytes ? ParseOwn(der) : new Refusal(RefusalCode.InputTooLarge, $"a bundle has at most {MaximumBytes} bytes");

    /// <summary>Reads what the reader itself has stored, however long: what could be written must not be lost.</summary>
    internal static Outcome<AuthorityBundle> ParseOwn(ReadOnlySpan<byte> der)
    {
        try
        {
            var outer = Der.Read(der.ToArray());
            var bundle = outer.ReadSequence();
            outer.ThrowIfNotEmpty();
            if (!bundle.TryReadInt32(out var version) || version != FormatVersion)
                throw new AsnContentException("Not version 1.");
            var (certificates, lists) = (ReadEach(bundle.ReadSequence()), ReadEach(bundle.ReadSequence()));
            bundle.ThrowIfNotEmpty();
            return new AuthorityBundle(certificates, lists);
        }
        catch (AsnContentException)
        {
            return new Refusal(RefusalCode.InputMalformed, "the bundle of authorities is not valid DER");
        }
    }

    /// <summary>The PEM form, certificates first.</summary>
    public string ToPem()
    {
        var text = new StringBuilder();
        foreach (var certificate in Certificates)
            text.Append(PemEncoding.WriteString(CertificateLabel, certificate.Span)).Append('\n');
        foreach (var list in Lists)
            text.Append(PemEncoding.WriteString(ListLabel, list.Span)).Append('\n');
        return text.ToString();
    }

    /// <summary>The DER form.</summary>
    public byte[] ToBytes()
    {
        var writer = new AsnWriter(AsnEncodingRules.DER);
        using (writer.PushSequence())
        {
            writer.WriteInteger(FormatVersion);
            using (writer.PushSequence())
            {
                foreach (var certificate in Certificates)
                    writer.WriteEncodedValue(certificate.Span);
            }

            using (writer.PushSequence())
            {
                foreach (var list in Lists)
                    writer.WriteEncodedValue(list.Span);
            }
        }

        return writer.Encode();
    }

    /// <summary>
    /// Refuses a bundle with a certificate or list that is dated later than <paramref name="latest"/>: whoever took it would move its clock
    /// there for good. What can't be read is left to <see cref="TrustedAuthorities.TryAdd"/>.
    /// </summary>
    /// <param name="latest">The reader's own clock plus <see cref="LargestLead"/>.</param>
    public Outcome<AuthorityBundle> CheckDates(DateTimeOffset latest)
    {
        const string Advice = "more than an hour ahead of the clock here; compare the clocks here and at the CA";
        foreach (var der in Certificates)
        {
            if (RoleCertificate.Parse(der.Span).Is(out var certificate, out _) && certificate.NotBefore > latest)
                return new Refusal(RefusalCode.CertificateExpired, $"{certificate} is dated {certificate.NotBefore:u}, {Advice}");
        }

        foreach (var der in Lists)
        {
            if (RevocationList.Parse(der.Span).Is(out var list, out _) && list.ThisUpdate > latest)
                return new Refusal(
                    RefusalCode.RevocationsMalformed,
                    $"revocation list {list.Number} is dated {list.ThisUpdate:u}, {Advice}"
                );
        }

        return this;
    }

    internal Outcome<List<RoleCertificate>> ParseCertificates()
    {
        var parsed = new List<RoleCertificate>();
        foreach (var der in Certificates)
        {
            if (!RoleCertificate.Parse(der.Span).Is(out var certificate, out var refusal))
                return refusal;
            parsed.Add(certificate);
        }

        return parsed;
    }

    private static ImmutableArray<ReadOnlyMemory<byte>> ReadEach(AsnReader values)
    {
        var each = ImmutableArray.CreateBuilder<ReadOnlyMemory<byte>>();
        while (values.HasData)
            each.Add(values.ReadEncodedValue());
        return each.ToImmutable();
    }
}
