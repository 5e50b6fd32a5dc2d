using System.Security.Cryptography;
using VaultGrid.Model.Json;

namespace VaultGrid.Model;

/// <summary>A request together with the exact bytes that are approved.</summary>
public sealed class RequestDocument
{
    private const string What = "the request";

    private readonly byte[] _utf8;

    private RequestDocument(byte[] utf8, Request request, Hash256? hash = null)
    {
        (_utf8, Request) = (utf8, request);
        Hash = hash ?? Hash256.Sha256(utf8);
    }

    /// <summary>What is asked.</summary>
    public Request Request { get; }

    /// <summary>The canonical JSON (RFC 8785), UTF-8.</summary>
    public ReadOnlyMemory<byte> Utf8 => _utf8;

    /// <summary>SHA-256 of <see cref="Utf8"/>: what approvals sign, behind their tag.</summary>
    public Hash256 Hash { get; }

    /// <summary>Writes a request down.</summary>
    /// <exception cref="FormatException">The purpose holds characters that can't be shown plainly.</exception>
    public static RequestDocument Of(Request request)
    {
        ArgumentNullException.ThrowIfNull(request);
        var writer = new CanonicalWriter(Request.Version)
            .Add("action", request.Action)
            .Add("requestId", request.Id)
            .Add("policy", request.Policy)
            .Add("revocations", request.Revocations)
            .Add("expires", request.Expires)
            .Add("purpose", (object)request.Purpose);
        _ = request.Clusters is { } clusters ? writer.AddAll("clusters", clusters.All) : writer.Add("cluster", request.Cluster);
        if (request.Policies is { } policies)
            writer.AddAll("policies", policies.Hashes);
        request.Freezes.AddTo(writer);
        request.WriteMembers(writer);
        var document = Parse(writer.ToUtf8()).Value;
        return document.CheckPurpose().Is(out _, out var hidden) ? document : throw new FormatException(hidden.Detail);
    }

    /// <summary>Reads a request; refuses everything but the canonical form of a known action's closed list of members.</summary>
    public static Outcome<RequestDocument> Parse(ReadOnlySpan<byte> utf8)
    {
        if (!CanonicalObject.Parse(utf8, RefusalCode.RequestMalformed, What).Is(out var document, out var refusal))
            return refusal;

        var reader = new DocumentReader(document, RefusalCode.RequestMalformed, What, Request.Version);
        var action = reader.Text("action");
        if (RequestActions.Read(action, reader) is not { } request)
            return new Refusal(
                RefusalCode.RequestAction,
                $"the request asks for an unknown action; known are {string.Join(", ", RequestActions.Names.Order())}"
            );
        return reader.End(out refusal) ? new RequestDocument(utf8.ToArray(), request) : refusal;
    }

    /// <summary>
    /// Reads a request, or an item of a batch whose proof holds (<see cref="BatchItemDocument"/>). An item is read as a request for it
    /// alone, with an id of its own, and with the batch's hash: that is what its approvals sign.
    /// </summary>
    public static Outcome<RequestDocument> ParseApproved(ReadOnlySpan<byte> bytes)
    {
        if (!BatchItemDocument.Is(bytes))
            return Parse(bytes);
        if (!BatchItemDocument.Parse(bytes).Is(out var item, out var refusal) || !Parse(item.Request.Span).Is(out var batch, out refusal))
            return refusal;
        return item.Narrow(batch).Is(out var alone, out refusal) ? new RequestDocument(bytes.ToArray(), alone, batch.Hash) : refusal;
    }

    /// <summary>
    /// Reads what stands in a request's place: a request or an item of one, a client's own call (<see cref="CallDocument"/>), or an
    /// approved request with what replaces its transaction (<see cref="ReplacementDocument"/>). For who files and shows them alike; whether
    /// they may be answered is the enclaves' to say.
    /// </summary>
    public static Outcome<RequestDocument> ParseAsked(ReadOnlySpan<byte> bytes)
    {
        if (!CallDocument.Is(bytes) && !ReplacementDocument.Is(bytes))
            return ParseApproved(bytes);
        var utf8 = bytes.ToArray();
        if (CallDocument.Is(bytes))
            return CallDocument
                .Parse(bytes)
                .Then(call => call.ToRequest())
                .Then<RequestDocument>(request => new RequestDocument(utf8, request));

        // Approvals are those of the approved request; the id is this document's own.
        return ReplacementDocument
            .Parse(bytes)
            .Then(asked =>
                asked
                    .Read()
                    .Then<RequestDocument>(approved => new RequestDocument(
                        utf8,
                        approved.Request with
                        {
                            Id = RequestId.FromRandom(SHA256.HashData(utf8).AsSpan(0, 16)),
                            Subject = approved.Subject with { Hash = asked.Hash },
                            FeeCeiling = null,
                            Gaps = null,
                        },
                        approved.Document.Hash
                    ))
            );
    }

    /// <summary>
    /// Checks that a person who approves it sees all of its purpose. Asked of requests that arrive, not of records: what took effect before
    /// this was asked stays.
    /// </summary>
    public Outcome<Done> CheckPurpose() =>
        PlainText.IsSeen(Request.Purpose)
            ? default(Done)
            : new Refusal(
                RefusalCode.RequestMalformed,
                "the request's purpose holds characters that nobody sees, or blanks that are no spaces"
            );

    /// <summary>The same bytes as a permission for gaps or replacements, which ends at another time and has no keepers.</summary>
    internal RequestDocument ProlongedUntil(DateTimeOffset until) =>
        new(_utf8, (SignRequest)Request with { Expires = until, Keepers = null }, Hash);

    /// <summary>Checks that it may be acted on at a time: not expired, and not made to live longer than allowed.</summary>
    public Outcome<Done> CheckTime(DateTimeOffset now)
    {
        if (now > Request.Expires)
            return new Refusal(
                RefusalCode.RequestExpired,
                $"the request expired at {UtcTime.Format(Request.Expires)}; make a new one and have it approved"
            );
        if (Request.Expires - now > Request.LongestLife)
            return new Refusal(
                RefusalCode.RequestExpiryTooFar,
                $"the request expires more than {Request.LongestLife.Days} days ahead; make one that expires sooner"
            );
        return default(Done);
    }
}
