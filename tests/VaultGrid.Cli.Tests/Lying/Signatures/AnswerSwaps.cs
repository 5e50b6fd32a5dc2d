using System.Text.Json.Nodes;
using VaultGrid.Crypto;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Lying.Signatures;

/// <summary>False statuses for a request, made of true ones. Every signature in them is valid for something.</summary>
internal static class AnswerSwaps
{
    private static readonly string[] Kinds = ["signature", "message", "signatures"];

    /// <summary>The asked request's status with the signature of another.</summary>
    public static JsonObject Signature(SignedRequest asked, SignedRequest other)
    {
        var status = asked.Status;
        _ = status.Remove(KindOf(asked));
        return With(status, other);
    }

    /// <summary>The true signature, and one of another kind beside it.</summary>
    public static JsonObject Added(SignedRequest asked, SignedRequest other) => With(asked.Status, other);

    /// <summary>The whole status of another request, under the id that was asked for.</summary>
    public static JsonObject Relabelled(SignedRequest asked, SignedRequest other)
    {
        var status = other.Status;
        status["requestId"] = asked.Request.Id.ToString();
        return status;
    }

    /// <summary>A stranger's status whose request is rewritten, with a hash that fits, to name the asked id and key.</summary>
    public static JsonObject Rewritten(SignedRequest asked, SignedRequest strangers) =>
        Forged(strangers, asked.Request with { Subject = strangers.Request.Subject });

    /// <summary>A status that has another request, with the id and the hash of that one.</summary>
    public static JsonObject Forged(SignedRequest signed, SignRequest request) => Forged(signed, RequestDocument.Of(request));

    /// <inheritdoc cref="Forged(SignedRequest, SignRequest)"/>
    public static JsonObject Forged(SignedRequest signed, RequestDocument request)
    {
        var status = signed.Status;
        status["requestId"] = request.Request.Id.ToString();
        (status["request"], status["hash"]) = (Hex.Encode(request.Utf8.Span), request.Hash.ToString());
        return status;
    }

    /// <summary>A list of signatures without its last one.</summary>
    public static JsonObject Cut(SignedRequest asked)
    {
        var status = asked.Status;
        var parts = status["signatures"]!.AsArray();
        parts.RemoveAt(parts.Count - 1);
        return status;
    }

    /// <summary>The true signature with one member of another's, for each member that is verified.</summary>
    public static IEnumerable<(string Member, JsonObject Status)> Members(SignedRequest asked, SignedRequest other)
    {
        foreach (var member in (string[])["digest", "r", "s", "signature", "publicKey", "address", "keyPath", "rawTransaction"])
        {
            var (status, value) = (asked.Status, LastOf(other.Status)[member]);
            if (value is null || JsonNode.DeepEquals(value, LastOf(status)[member]))
                continue;
            LastOf(status)[member] = value.DeepClone();
            yield return (member, status);
        }
    }

    /// <summary>The ends of a status's signatures, keys, addresses and transactions, but for what its document has too.</summary>
    public static IEnumerable<string> ValuesOf(JsonObject status) =>
        Kinds
            .SelectMany(kind => status[kind] is JsonArray parts ? parts.AsEnumerable() : [status[kind]])
            .OfType<JsonObject>()
            .SelectMany(signature => signature)
            .Where(member => member.Key != "session" && member.Value is JsonValue)
            .Select(member => member.Value!.ToString())
            .Where(value => value.Length > 40)
            .Select(value => value[^40..])
            .Where(value => !$"{status["document"]}".Contains(value, StringComparison.Ordinal));

    private static string KindOf(SignedRequest signed) => Kinds.Single(signed.Status.ContainsKey);

    private static JsonNode LastOf(JsonObject status) =>
        status["signatures"] is JsonArray parts ? parts[^1]! : status["signature"] ?? status["message"]!;

    private static JsonObject With(JsonObject status, SignedRequest other)
    {
        status[KindOf(other)] = other.Status[KindOf(other)]!.DeepClone();
        return status;
    }
}
