using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace VaultGrid.Client;

/// <summary>
/// The headers and the <c>v1</c> signature of Standard Webhooks. Tests of a receiver can sign their own deliveries with it.
/// </summary>
public static class WebhookSignatures
{
    /// <summary>The header with the event's id, which is the same in each try.</summary>
    public const string IdHeader = "webhook-id";

    /// <summary>The header with the time of this try, in Unix seconds.</summary>
    public const string TimestampHeader = "webhook-timestamp";

    /// <summary>The header with one signature for each secret, separated by blanks.</summary>
    public const string SignatureHeader = "webhook-signature";

    /// <summary>A secret is this, followed by its key in Base64.</summary>
    public const string SecretPrefix = "whsec_";

    /// <summary><c>v1,</c> and the HMAC-SHA256 of <c>id.timestamp.body</c> in Base64.</summary>
    public static string Sign(ReadOnlySpan<byte> key, string id, long timestamp, ReadOnlySpan<byte> body)
    {
        using var hmac = IncrementalHash.CreateHMAC(HashAlgorithmName.SHA256, key);
        hmac.AppendData(Encoding.UTF8.GetBytes(string.Create(CultureInfo.InvariantCulture, $"{id}.{timestamp}.")));
        hmac.AppendData(body);
        return $"v1,{Convert.ToBase64String(hmac.GetHashAndReset())}";
    }
}
