using System.Buffers.Text;
using System.Globalization;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text.Json;
using VaultGrid.Client.Json;

namespace VaultGrid.Client;

/// <summary>Checks deliveries at a webhook's receiver. Safe for concurrent use.</summary>
/// <remarks>
/// A good signature shows that a silo sent the event, not that it is true. The same event may arrive again, so remember its id.
/// </remarks>
public sealed class WebhookVerifier
{
    private const int ShortestKey = 24;

    private readonly byte[] _key;

    /// <summary>Creates a verifier for one webhook.</summary>
    /// <param name="secret">Its secret: <c>whsec_</c> and Base64.</param>
    /// <exception cref="ArgumentException">The secret has another form.</exception>
    public WebhookVerifier(string secret)
    {
        ArgumentNullException.ThrowIfNull(secret);
        var encoded = secret.StartsWith(WebhookSignatures.SecretPrefix, StringComparison.Ordinal)
            ? secret[WebhookSignatures.SecretPrefix.Length..]
            : "";
        _key =
            Base64.IsValid(encoded, out var length) && length >= ShortestKey
                ? Convert.FromBase64String(encoded)
                : throw new ArgumentException($"A webhook's secret is whsec_ and at least {ShortestKey} bytes in Base64.", nameof(secret));
    }

    /// <summary>How far a delivery's timestamp may be from this machine's time.</summary>
    /// <value>5 minutes.</value>
    public TimeSpan Tolerance { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>The clock.</summary>
    /// <value>The system's.</value>
    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>The event of a delivery; <c>webhook.signature</c> where it is forged or not recent.</summary>
    /// <param name="id">The header <c>webhook-id</c>.</param>
    /// <param name="timestamp">The header <c>webhook-timestamp</c>.</param>
    /// <param name="signature">The header <c>webhook-signature</c>.</param>
    /// <param name="body">The body's bytes, as they arrived.</param>
    public Outcome<GridEvent> Verify(string? id, string? timestamp, string? signature, ReadOnlySpan<byte> body)
    {
        if (id is null || signature is null || !long.TryParse(timestamp, NumberStyles.None, CultureInfo.InvariantCulture, out var seconds))
            return Forged("a delivery has the headers webhook-id, webhook-timestamp (Unix seconds) and webhook-signature");
        if (Math.Abs((double)Time.GetUtcNow().ToUnixTimeSeconds() - seconds) > Tolerance.TotalSeconds)
            return Forged($"the delivery's timestamp is more than {Tolerance.TotalSeconds} seconds from this machine's time");

        var expected = WebhookSignatures.Sign(_key, id, seconds, body);
        return signature.Split(' ').Any(given => IsSame(given, expected))
            ? EventOf(body)
            : Forged("none of the delivery's signatures is of this body with this secret");
    }

    private static bool IsSame(string given, string expected) =>
        CryptographicOperations.FixedTimeEquals(MemoryMarshal.AsBytes(given.AsSpan()), MemoryMarshal.AsBytes(expected.AsSpan()));

    private static Outcome<GridEvent> EventOf(ReadOnlySpan<byte> body)
    {
        var malformed = new Refusal(RefusalCode.InputMalformed, "the delivery is signed, but its body is not an event of VaultGrid");
        try
        {
            return JsonSerializer.Deserialize(body, VaultGridJson.Answers.GridEvent) is { } news ? news : malformed;
        }
        catch (JsonException)
        {
            return malformed;
        }
    }

    private static Refusal Forged(string why) => new(RefusalCode.WebhookSignature, why);
}
