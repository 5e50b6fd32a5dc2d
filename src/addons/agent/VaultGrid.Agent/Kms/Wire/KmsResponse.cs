using System.Security.Cryptography;
using System.Text.Json;
using Microsoft.AspNetCore.Http;

namespace VaultGrid.Agent.Kms;

/// <summary>The answer to a request in AWS JSON 1.1.</summary>
/// <param name="members">Writes its public members.</param>
internal sealed class KmsResponse(Action<Utf8JsonWriter> members) : IDisposable
{
    /// <summary>The member <c>Plaintext</c>, which this object owns.</summary>
    public SecretBytes? Plaintext { get; init; }

    public static void Write(HttpResponse http, KmsError error)
    {
        http.StatusCode = error.Status;
        http.Headers["x-amzn-ErrorType"] = error.Type;
        using var response = new KmsResponse(json =>
        {
            json.WriteString("__type", error.Type);
            json.WriteString("message", error.Message);
        });
        response.WriteTo(http);
    }

    /// <summary>Writes into the server's own buffer, which is sent when the request ends.</summary>
    public void WriteTo(HttpResponse http)
    {
        http.ContentType = "application/x-amz-json-1.1";
        using var json = new Utf8JsonWriter(http.BodyWriter);
        json.WriteStartObject();
        members(json);
        if (Plaintext is not null)
            WritePlaintext(json, Plaintext);
        json.WriteEndObject();
        json.Flush();
        http.ContentLength = json.BytesCommitted;
    }

    public void Dispose() => Plaintext?.Dispose();

    private static void WritePlaintext(Utf8JsonWriter json, SecretBytes plaintext)
    {
        Span<byte> bytes = stackalloc byte[plaintext.Length];
        try
        {
            plaintext.CopyTo(bytes);
            json.WriteBase64String(nameof(Plaintext), bytes);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(bytes);
        }
    }
}
