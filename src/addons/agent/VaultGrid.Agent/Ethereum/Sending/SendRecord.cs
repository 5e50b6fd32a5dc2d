using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Agent.Ethereum;

/// <summary>How far a send has come.</summary>
internal enum SendState
{
    /// <summary>Its request is filed. It holds its nonce.</summary>
    Filed,

    /// <summary>It may be signed, and nobody has confirmed taking it. It leaves its nonce to others, but may still be mined.</summary>
    Unconfirmed,

    /// <summary>The node or the wallet has it, and its caller doesn't know that yet.</summary>
    Accepted,

    /// <summary>Its caller has the hash. It is kept until it is mined, in case the node forgets it.</summary>
    Answered,
}

/// <summary>What the agent remembers of one <c>eth_sendTransaction</c>. Its nonce never changes, so it pays at most once.</summary>
internal sealed record SendRecord
{
    public const string IdPrefix = "rpc-";

    private const int Version = 1;

    // Forgetting an older one only makes the agent doubt where it could have known.
    private const int OfferedLimit = 8;

    /// <summary>The name of its file, and of its payment in the wallet.</summary>
    public required string Id { get; init; }

    /// <inheritdoc cref="TransactionCall.Intent"/>
    public required Hash256 Intent { get; init; }

    public required SendState State { get; init; }

    public required EthereumTransaction Transaction { get; init; }

    /// <summary>When it is forgotten, unless it is answered.</summary>
    public required DateTimeOffset Expires { get; init; }

    /// <summary>The wallet's account that has its nonce; null where the agent gave it one.</summary>
    public string? Wallet { get; init; }

    /// <summary>The request for <see cref="Transaction"/>; empty where it was signed by an own call.</summary>
    public ReadOnlyMemory<byte> Request { get; init; }

    /// <summary>Its signed forms that have left the agent, oldest first. They differ in gas and fees.</summary>
    public ImmutableArray<SignedEthereumTransaction> Offered { get; init; } = [];

    /// <summary>The hash that its caller is to get, once it is accepted.</summary>
    public Hash256? Hash { get; init; }

    /// <summary>Another send with the same nonce that the node has accepted since.</summary>
    public Hash256? Rival { get; init; }

    /// <summary>When the grid first said that its request is rejected.</summary>
    public DateTimeOffset? Rejected { get; init; }

    /// <summary>The other nonce that its caller has given, having read it as a count.</summary>
    public ulong? GivenNonce { get; init; }

    /// <summary>The answer that carries its hash. Not stored: after a restart that answer is lost.</summary>
    public Delivery? Delivery { get; init; }

    public ulong Nonce => Transaction.Nonce;

    /// <summary>The parsed <see cref="Request"/>, which must not be empty.</summary>
    public Request Filed => RequestDocument.Parse(Request.Span).Value.Request;

    public bool HoldsNonce => State != SendState.Unconfirmed;

    /// <summary>The signed form of <see cref="Transaction"/>, if it was offered.</summary>
    public SignedEthereumTransaction? Signed => Offered.LastOrDefault(signed => signed.Transaction.SigningHash == Transaction.SigningHash);

    public static string NewId() => IdPrefix + RandomNumberGenerator.GetHexString(24, lowercase: true);

    public bool Is(Hash256 intent, ulong? nonce) => Intent == intent && (nonce ?? Nonce) == Nonce;

    /// <summary>True if a call repeats this send: it does the same, and nobody has got or is getting this one's hash.</summary>
    public bool IsRepeatedBy(Hash256 intent, ulong? nonce) =>
        Is(intent, nonce) && State != SendState.Answered && Delivery is null or { IsLost: true };

    public SendRecord WithOffer(SignedEthereumTransaction signed) =>
        this with
        {
            State = SendState.Unconfirmed,
            Offered = [.. Offered.Where(other => other.Hash != signed.Hash).TakeLast(OfferedLimit - 1), signed],
        };

    /// <summary>A rejected send leaves its nonce to others. It is remembered, since the rejection is only the grid's word.</summary>
    public SendRecord RejectedAt(DateTimeOffset now) => this with { State = SendState.Unconfirmed, Rejected = now };

    public string ToJson()
    {
        var json = new JsonObject
        {
            ["version"] = Version,
            ["id"] = Id,
            ["intent"] = Intent.ToString(),
            ["state"] = State.ToString(),
            ["transaction"] = Hex.Encode(Transaction.EncodeUnsigned()),
            ["expires"] = Expires.ToUnixTimeSeconds(),
            ["wallet"] = Wallet,
            ["request"] = Hex.Encode(Request.Span),
            ["offered"] = new JsonArray([.. Offered.Select(signed => JsonValue.Create(Hex.Encode(signed.Encoded.Span)))]),
            ["hash"] = Hash?.ToString(),
            ["rival"] = Rival?.ToString(),
        };
        if (Rejected is { } rejected)
            json["rejected"] = rejected.ToUnixTimeSeconds();
        if (GivenNonce is { } givenNonce)
            json["givenNonce"] = givenNonce;
        return json.ToJsonString();
    }

    /// <summary>The record of a file; null if it is damaged or of another version.</summary>
    public static SendRecord? FromJson(string text)
    {
        try
        {
            var json = JsonElement.Parse(text);
            return json.GetProperty("version").GetInt32() != Version
                ? null
                : new SendRecord
                {
                    Id = json.GetProperty("id").ToString(),
                    Intent = new Hash256(BytesOf(json.GetProperty("intent"))),
                    State = Enum.Parse<SendState>(json.GetProperty("state").ToString()),
                    Transaction = EthereumTransaction.DecodeUnsigned(BytesOf(json.GetProperty("transaction"))).Value,
                    Expires = DateTimeOffset.FromUnixTimeSeconds(json.GetProperty("expires").GetInt64()),
                    Wallet = json.GetProperty("wallet").GetString(),
                    Request = BytesOf(json.GetProperty("request")),
                    Offered =
                    [
                        .. json.GetProperty("offered").EnumerateArray().Select(raw => EthereumTransaction.DecodeSigned(BytesOf(raw)).Value),
                    ],
                    Hash = HashOf(json.GetProperty("hash")),
                    Rival = HashOf(json.GetProperty("rival")),
                    Rejected = json.TryGetProperty("rejected", out var rejected)
                        ? DateTimeOffset.FromUnixTimeSeconds(rejected.GetInt64())
                        : null,
                    GivenNonce = json.TryGetProperty("givenNonce", out var givenNonce) ? givenNonce.GetUInt64() : null,
                };
        }
        catch (Exception failure)
            when (failure is JsonException or FormatException or InvalidOperationException or KeyNotFoundException or ArgumentException)
        {
            return null;
        }

        static byte[] BytesOf(JsonElement hex) => Hex.Decode(hex.ToString());

        static Hash256? HashOf(JsonElement hex) => hex.GetString() is { } digits ? Hash256.Parse(digits) : null;
    }
}
