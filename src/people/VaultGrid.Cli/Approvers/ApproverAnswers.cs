using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using VaultGrid.Cli.Keys;
using VaultGrid.Client;
using VaultGrid.Client.Json;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.WebConsole;

namespace VaultGrid.Cli.Approvers;

/// <summary>
/// What the approver answers its pages. Their types, in <c>VaultGrid.WebConsole/answers.d.ts</c>, are generated from these.
/// </summary>
[JsonSerializable(typeof(CaseList))]
[JsonSerializable(typeof(CaseQueueLine[]))]
[JsonSerializable(typeof(FiledProposal))]
[JsonSerializable(typeof(FreezeOutcome))]
[JsonSerializable(typeof(InvitedPhone))]
[JsonSerializable(typeof(KeyNews[]))]
[JsonSerializable(typeof(List<ChangeLine>))]
[JsonSerializable(typeof(OwnKey))]
[JsonSerializable(typeof(Page<HeldDeposit>))]
[JsonSerializable(typeof(PageProblem))]
[JsonSerializable(typeof(PhoneEnrolment))]
[JsonSerializable(typeof(PhoneLink))]
[JsonSerializable(typeof(PhoneSignIn))]
[JsonSerializable(typeof(RequestReading))]
[JsonSerializable(typeof(string))]
[JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata)]
internal sealed partial class ApproverJson : JsonSerializerContext
{
    /// <summary>With the spellings of the REST interface, as the pages expect them.</summary>
    public static ApproverJson Pages => field ??= new(new JsonSerializerOptions(VaultGridJson.Answers.Options));

    /// <summary>One of these, or an answer of the grid.</summary>
    public static JsonNode Of<T>(T answer) =>
        answer as JsonNode
        ?? JsonSerializer.SerializeToNode(answer, VaultGridJson.Answers.GetTypeInfo(typeof(T)) ?? Pages.GetTypeInfo(typeof(T))!)!;
}

/// <summary>A refusal. <c>Needs</c> is <c>sign-in</c> or <c>touch</c> where a phone can go on.</summary>
internal sealed record PageProblem(string Code, string Detail, string? Needs = null, string? Challenge = null, long? Time = null);

/// <summary>One of a person's keys, and what waits at it. It is the grid's word.</summary>
internal sealed record KeyNews(Hash256 Key, string Name, string Cluster)
{
    public KeyFreezes? Freezes { get; init; }

    public IReadOnlyList<ScreeningStatus>? Refused { get; init; }

    public IReadOnlyList<ChangeLine>? Lost { get; init; }

    public string? Problem { get; init; }
}

/// <summary>A key by its verified policy.</summary>
internal sealed record OwnKey(Hash256 Key, string Name, ulong PolicyNumber)
{
    public required int Quorum { get; init; }

    /// <summary>Those who can still approve. Who is revoked is the grid's word.</summary>
    public required IReadOnlyList<string> Approvers { get; init; }

    public string? QuorumProblem { get; init; }

    public required IReadOnlyList<string> Clients { get; init; }

    /// <summary>Null for a key without rules.</summary>
    public IReadOnlyList<ListedPayee>? Payees { get; init; }

    public required IReadOnlyList<PriceLine> Prices { get; init; }

    public required IReadOnlyList<PhoneLine> Phones { get; init; }

    public required IReadOnlyList<SummaryLine> Summary { get; init; }
}

internal sealed record PriceLine(string Symbol, string Worth, string Currency, string Day);

internal sealed record PhoneLine(string Name, string Origin, string Code);

/// <summary>What came of a freeze. Without a name, the key could not be verified.</summary>
internal sealed record FreezeOutcome(
    bool StopsSigning,
    string Summary,
    string? Name = null,
    string? Confirmed = null,
    string? Unconfirmed = null
);

/// <summary>A deposit as the sheet says that a verdict signs, and as the grid tells it.</summary>
internal sealed record HeldDeposit(Hash256 Hash, string Amount, string Chain, string? To, string Senders, ScreeningStatus Hearsay);

internal sealed record CaseQueueLine(Hash256 Key, string Name, int Waiting, bool HasMore, DateTimeOffset? Oldest);

internal sealed record CaseList(string Name, IReadOnlyList<JsonNode> Items, string? Next);

/// <summary>An invitation's link, and the rows of its QR code with <c>1</c> for a dark module.</summary>
internal sealed record PhoneLink(string Link, IReadOnlyList<string> QrCode);

internal sealed record InvitedPhone(string Identity, string Name, string Key);

internal sealed record PhoneEnrolment(RequestId RequestId, Hash256 Hash, string Code);

internal sealed record PhoneSignIn(string Token, string Identity, ReadOnlyMemory<byte> PublicKey);
