using System.Buffers;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.Http;

namespace VaultGrid.Agent.Kms;

/// <summary>Authenticates requests by AWS Signature Version 4.</summary>
/// <remarks>A repeated signature is accepted: AWSSDK for .NET sends the same one on two tries within a second.</remarks>
internal sealed class SignatureV4(AccessKeys keys, TimeProvider time)
{
    private const string Algorithm = "AWS4-HMAC-SHA256";
    private const string Service = "kms";
    private const string Terminator = "aws4_request";
    private const string DateFormat = "yyyyMMdd'T'HHmmss'Z'";
    private const int DayLength = 8;
    private const int Length = HMACSHA256.HashSizeInBytes;

    private static readonly TimeSpan Skew = TimeSpan.FromMinutes(5);

    // Without the target, a recorded GenerateDataKeyWithoutPlaintext could be repeated as GenerateDataKey.
    private static readonly string[] RequiredHeaders = ["host", "x-amz-date", "x-amz-target"];

    public KmsResult<KmsCaller> Authenticate(HttpRequest request, ReadOnlySpan<byte> body)
    {
        var header = request.Headers.Authorization.ToString();
        if (header.Length == 0)
            return new KmsError("MissingAuthenticationTokenException", "the request has no Authorization header: sign it with SigV4");
        if (Claim.Of(header) is not { } claim)
            return Incomplete(
                $"expected 'Authorization: {Algorithm} Credential=ID/DAY/REGION/kms/{Terminator}, SignedHeaders=…, Signature=…'"
            );
        if (!RequiredHeaders.All(claim.Headers.Contains))
            return Incomplete($"SignedHeaders must include {string.Join(", ", RequiredHeaders)}");
        var date = request.Headers["X-Amz-Date"].ToString();
        if (!DateTimeOffset.TryParseExact(date, DateFormat, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var signed))
            return Incomplete("X-Amz-Date must have the form 20260131T235959Z");
        if (claim.Service != Service || claim.Day != date[..DayLength])
            return Invalid($"the credential must be scoped to the service '{Service}' and the day of X-Amz-Date");
        if (keys.SecretOf(claim.AccessKey) is not { } secret)
            return new KmsError("UnrecognizedClientException", "the agent has no access key of this id");

        var canonical = Hash(Encoding.UTF8.GetBytes(CanonicalRequest(request, claim.Headers, body)));
        if (!Matches(claim, secret, $"{Algorithm}\n{date}\n{claim.Day}/{claim.Region}/{Service}/{Terminator}\n{canonical}"))
            return Invalid("the signature doesn't match: check the secret access key, and that no proxy changes the Host header");

        // SDKs look for these words, and then set their clocks by the Date header.
        var now = time.GetUtcNow();
        if ((now - signed).Duration() <= Skew)
            return new KmsCaller(claim.AccessKey, KmsArn.InRegion(claim.Region));
        request.HttpContext.Response.Headers.Date = now.ToString("r", CultureInfo.InvariantCulture);
        return Invalid(
            signed < now
                ? $"Signature expired: {date} is now earlier than {Format(now - Skew)} ({Format(now)} - 5 min.)"
                : $"Signature not yet current: {date} is still later than {Format(now + Skew)} ({Format(now)} + 5 min.)"
        );
    }

    // Each SDK signs other headers, so the list is the caller's. The endpoint takes no query.
    private static string CanonicalRequest(HttpRequest request, string[] headers, ReadOnlySpan<byte> body)
    {
        var text = new StringBuilder(512).Append("POST\n/\n\n");
        foreach (var name in headers)
            text.Append(name).Append(':').AppendJoin(',', request.Headers[name].Select(Normalise)).Append('\n');
        return text.Append('\n').AppendJoin(';', headers).Append('\n').Append(Hash(body)).ToString();
    }

    private static string Normalise(string? value) => string.Join(' ', (value ?? "").Split(' ', StringSplitOptions.RemoveEmptyEntries));

    private static bool Matches(Claim claim, SecretBytes secret, string stringToSign)
    {
        var prefix = "AWS4"u8;
        Span<byte> first = stackalloc byte[prefix.Length + secret.Length];
        Span<byte> key = stackalloc byte[Length];
        Span<byte> next = stackalloc byte[Length];
        try
        {
            prefix.CopyTo(first);
            secret.CopyTo(first[prefix.Length..]);
            HMACSHA256.HashData(first, Encoding.UTF8.GetBytes(claim.Day), key);
            foreach (var step in (ReadOnlySpan<string>)[claim.Region, Service, Terminator, stringToSign])
            {
                HMACSHA256.HashData(key, Encoding.UTF8.GetBytes(step), next);
                next.CopyTo(key);
            }

            return CryptographicOperations.FixedTimeEquals(key, claim.Signature);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(first);
            CryptographicOperations.ZeroMemory(key);
            CryptographicOperations.ZeroMemory(next);
        }
    }

    private static string Hash(ReadOnlySpan<byte> bytes) => Convert.ToHexStringLower(SHA256.HashData(bytes));

    private static string Format(DateTimeOffset moment) => moment.UtcDateTime.ToString(DateFormat, CultureInfo.InvariantCulture);

    private static KmsError Incomplete(string message) => new("IncompleteSignatureException", message);

    private static KmsError Invalid(string message) => new("InvalidSignatureException", message);

    /// <summary>The content of an Authorization header.</summary>
    private sealed record Claim(string AccessKey, string Day, string Region, string Service, string[] Headers, byte[] Signature)
    {
        private const int HeaderLimit = 1024;

        private static readonly SearchValues<char> RegionCharacters = SearchValues.Create(
            "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"
        );

        public static Claim? Of(string header)
        {
            var signature = new byte[Length];
            return
                header.Length <= HeaderLimit
                && header.Split([' ', ',', '='], StringSplitOptions.RemoveEmptyEntries)
                    is [Algorithm, "Credential", var credential, "SignedHeaders", var headers, "Signature", { Length: 2 * Length } hex]
                && credential.Split('/') is [var id, var day, { Length: > 0 and <= 64 } region, var service, Terminator]
                && !region.AsSpan().ContainsAnyExcept(RegionCharacters)
                && Convert.FromHexString(hex, signature, out _, out _) == OperationStatus.Done
                && headers.Split(';') is var names
                && AreDistinct(names)
                ? new Claim(id, day, region, service, names, signature)
                : null;
        }

        // A repeated name would have a long header hashed many times for a stranger.
        private static bool AreDistinct(string[] names) => names.ToHashSet(StringComparer.OrdinalIgnoreCase).Count == names.Length;
    }
}

/// <summary>An authenticated caller.</summary>
/// <param name="AccessKey">The id of its access key.</param>
/// <param name="Arn">The ARNs of the region that it signed for.</param>
internal sealed record KmsCaller(string AccessKey, KmsArn Arn);
