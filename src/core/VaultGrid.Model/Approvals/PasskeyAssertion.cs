using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Wire;

namespace VaultGrid.Model;

/// <summary>
/// What stands in <see cref="Approval.Signature"/> for a passkey: a tag, then authenticator data, client data and signature.
/// Verified as in WebAuthn level 3, §7.2; docs/reference/formats.md lists the steps.
/// </summary>
/// <remarks>The signature counter is ignored: an approval is shown to many enclaves, in any order, and most passkeys keep none.</remarks>
internal static class PasskeyAssertion
{
    // Authenticator data (§6.1): hash of the relying party's id, flags, counter.
    private const int FlagsAt = Hash256.Length,
        ShortestData = FlagsAt + 1 + sizeof(uint);
    private const byte UserPresent = 0x01,
        UserVerified = 0x04,
        BackupEligible = 0x08,
        BackedUp = 0x10;

    public static ReadOnlySpan<byte> Tag => "VaultGrid/v1/webauthn\0"u8;

    /// <summary>Why it does not count; null where it does.</summary>
    public static string? Fault(
        ReadOnlySpan<byte> assertion,
        ReadOnlySpan<byte> challenge,
        string origin,
        CertificateKey key,
        bool isDeviceBound
    )
    {
        if (assertion.Length > Approval.SignatureLimit || !assertion.StartsWith(Tag))
            return "it is no WebAuthn assertion";
        var reader = new WireReader(assertion[Tag.Length..]);
        var data = reader.Bytes(Approval.SignatureLimit);
        var client = reader.Bytes(Approval.SignatureLimit);
        var signature = reader.Bytes(Approval.SignatureLimit);
        if (!reader.AtEnd || data.Length < ShortestData)
            return "it is no WebAuthn assertion";

        // First, so that no stranger's JSON is parsed.
        if (key.IsRsa || !key.VerifiesStatement([.. data, .. SHA256.HashData(client)], signature))
            return "it is not signed by the P-256 key of its certificate";
        if (new Hash256(data[..FlagsAt]) != Hash256.Sha256(Encoding.ASCII.GetBytes(new Uri(origin).Host)))
            return $"it was not made for the host of {origin}";
        if ((data[FlagsAt] & (UserPresent | UserVerified)) != (UserPresent | UserVerified))
            return "the device did not ask for both a touch and a PIN or biometrics";
        if ((data[FlagsAt] & (BackupEligible | BackedUp)) == BackedUp)
            return "it claims a backup of a credential that can't be backed up";
        if (isDeviceBound && (data[FlagsAt] & (BackupEligible | BackedUp)) != 0)
            return "it can be copied to other devices, and the policy takes device-bound ones alone";

        // The standard's UTF-8 decode drops a byte order mark.
        if (client.StartsWith(Encoding.UTF8.Preamble))
            client = client[Encoding.UTF8.Preamble.Length..];
        return ClientFault(client.ToArray(), Base64Url.EncodeToString(challenge), origin);
    }

    private static string? ClientFault(byte[] clientData, string challenge, string origin)
    {
        try
        {
            using var document = JsonDocument.Parse(clientData, new JsonDocumentOptions { AllowDuplicateProperties = false });
            var client = document.RootElement;
            bool Says(string member, string value) => client.TryGetProperty(member, out var said) && said.ValueEquals(value);

            if (!Says("type", "webauthn.get") || !Says("challenge", challenge))
                return "it is not over this request";
            if (!Says("origin", origin))
                return $"it was not made at {origin}";
            return
                (client.TryGetProperty("crossOrigin", out var framed) && framed.GetBoolean()) || client.TryGetProperty("topOrigin", out _)
                ? "it was made in a frame of another site"
                : null;
        }
        catch (Exception unread) when (unread is JsonException or InvalidOperationException)
        {
            return "its client data can't be read";
        }
    }
}
