using System.Formats.Asn1;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Ceremony.Authorities;

/// <summary>
/// The entries of a list with their reasons, which <see cref="RevocationList"/> has checked but doesn't keep: no verifier needs them.
/// </summary>
internal static class ListedRevocations
{
    // Version, algorithm, issuer, thisUpdate and nextUpdate (RFC 5280 §5.1).
    private const int FieldsBeforeEntries = 5;

    public static IEnumerable<LedgerEntry.Revoked> Of(RevocationList list)
    {
        if (list.Revoked.Count == 0)
            yield break;
        var body = new AsnReader(list.Der, AsnEncodingRules.DER).ReadSequence().ReadSequence();
        for (var field = 0; field < FieldsBeforeEntries; field++)
            body.ReadEncodedValue();
        var entries = body.ReadSequence();
        while (entries.HasData)
        {
            var entry = entries.ReadSequence();
            var serial = CertificateSerial.Parse(Convert.ToHexStringLower(entry.ReadIntegerBytes().Span.TrimStart((byte)0))).Value;
            entry.ReadEncodedValue();

            // The profile allows one extension after the date, and that ends with the reason's code.
            var reason = entry.HasData ? (RevocationReason)entry.ReadEncodedValue().Span[^1] : RevocationReason.Unspecified;
            yield return new(serial, list.Revoked[serial], Enum.IsDefined(reason) ? reason : RevocationReason.Unspecified);
        }
    }
}
