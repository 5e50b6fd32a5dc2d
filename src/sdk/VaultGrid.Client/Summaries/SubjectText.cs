using System.Text.Json.Nodes;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Client;

/// <summary>
/// What a signature would do, for the person who is asked to approve it: effects in plain words, what deserves a second look, and the bytes
/// that are signed.
/// </summary>
public static class SubjectText
{
    // A transaction is built a little before its request.
    private static readonly TimeSpan Slack = TimeSpan.FromMinutes(10);

    /// <summary>Adds <c>effects</c>, <c>warnings</c> and what is signed to a JSON object.</summary>
    public static void AddTo(JsonObject json, SignRequest request, byte[]? document, KnownNames names)
    {
        ArgumentNullException.ThrowIfNull(json);
        ArgumentNullException.ThrowIfNull(request);
        ArgumentNullException.ThrowIfNull(names);
        if (!names.Read(request, document).Is(out var reading, out var refusal))
        {
            json["effects"] = new JsonArray();
            json["warnings"] = new JsonArray(Unreadable(refusal));
            return;
        }

        if (request.Subject is SigningSubject.Document { IsSignedInParts: true })
            json["digests"] = new JsonArray([.. reading.Parts.Select(part => (JsonNode)part.Digest.ToString())]);
        else if (reading.Parts is [var single])
            json["digest"] = single.Digest.ToString();
        if (Transaction(request, document) is { } transaction)
            json["transaction"] = JsonNode.Parse(TransactionJson.Write(transaction));
        if (BitcoinFee(reading) is not null || request.Algorithm.Family() is SignOnlyFamily)
            json["fee"] = reading.Fee.ToString();
        if (!reading.Terms.IsEmpty)
            json["terms"] = new JsonArray([
                .. reading.Terms.Select(term => (JsonNode)new JsonObject { ["label"] = term.Label, ["value"] = term.Value }),
            ]);
        json["effects"] = new JsonArray([.. reading.Effects.Select(Effect)]);
        json["warnings"] = new JsonArray([.. Warnings(request, reading).Select(warning => (JsonNode)warning)]);
    }

    /// <summary>Labels and values: what happens first, then on which terms, warnings last.</summary>
    public static IEnumerable<(string Label, string Value)> Lines(SignRequest request, byte[]? document, KnownNames names)
    {
        if (!names.Read(request, document).Is(out var reading, out var refusal))
            return [(SummaryLine.WarningLabel, Unreadable(refusal))];
        var isBatch =
            (request.Algorithm == SigningAlgorithm.BitcoinTransaction || request.Algorithm.Family() is SignOnlyFamily)
            && reading.Effects.Length > 1;
        return
        [
            .. BatchSummary.Totals(isBatch ? reading.Effects : [], names.Book),
            .. names.Worth(reading.Effects),
            .. reading.Effects.Select(effect => (effect.Kind.Name(), isBatch ? names.Told(effect) : effect.Text)),
            .. Carriers(reading).Select(contract => ("by way of", contract)),
            .. Terms(request, document, reading),
            .. Warnings(request, reading).Select(warning => (SummaryLine.WarningLabel, warning)),
        ];
    }

    private static IEnumerable<string> Carriers(SigningReading reading) =>
        reading.Effects.SelectMany(effect => effect.Via).Select(frame => frame.Contract).Distinct(StringComparer.Ordinal);

    private static IEnumerable<(string Label, string Value)> Terms(SignRequest request, byte[]? document, SigningReading reading)
    {
        if (Transaction(request, document) is { } transaction)
            return TransactionTerms.Of(transaction).Select(line => (line.Label, line.Value));
        var terms =
            request.Algorithm == SigningAlgorithm.EthereumTypedData ? TypedDataTerms(TypedData.Parse(document!).Value)
            : request.Algorithm.Family() is SignOnlyFamily family ? FamilyTerms(family, reading)
            : BitcoinTerms(reading, document);
        return [.. terms, .. reading.Parts.Select(part => ("signs", $"{part.Digest} with {part.Path}"))];
    }

    private static IEnumerable<(string Label, string Value)> FamilyTerms(SignOnlyFamily family, SigningReading reading) =>
        [
            ("chain", $"{family.Name}; the transaction doesn't name its network"),
            ("fee", $"at most {BriefText.Amount(reading.Fee, reading.Chain, Model.Effects.Effect.Coin, TokenBook.BuiltIn)}"),
            .. reading.Terms,
        ];

    // The data's own members too: what nobody knows the meaning of, an approver compares with what was agreed.
    private static IEnumerable<(string Label, string Value)> TypedDataTerms(TypedData data)
    {
        if (data.Domain.ChainId is { } id && id.TryToUInt64(out var chain))
            yield return ("chain", EthereumChain.Label(chain));
        foreach (var line in TypedDataSummary.Of(data).SkipLast(1))
            yield return (line.Label, line.Value);
    }

    private static IEnumerable<(string Label, string Value)> BitcoinTerms(SigningReading reading, byte[]? document)
    {
        if (BitcoinFee(reading) is not { } fee)
            yield break;
        yield return ("chain", reading.Chain);
        yield return ("fee", $"{BitcoinAmount.ToBitcoin(fee)} BTC");
        foreach (var path in reading.Returns)
            yield return ("the rest returns to", path.ToString());
        foreach (var wait in TimeLocks.Of(Psbt.Parse(document).Value.Transaction))
            yield return ("valid only", wait);
    }

    private static ulong? BitcoinFee(SigningReading reading) =>
        reading.Chain.StartsWith("bitcoin:", StringComparison.Ordinal) && reading.Fee.TryToUInt64(out var fee) ? fee : null;

    private static IEnumerable<string> Warnings(SignRequest request, SigningReading reading)
    {
        foreach (var warning in reading.Warnings.Concat(LongExpiry.Of(reading, request.Expires).Except(reading.Warnings)))
            yield return warning;
        if (reading.Expires is { } end && request.Expires - end > Slack)
            yield return $"the transaction expires at {Model.Json.UtcTime.Format(end)}, before the request does: a later signature pays nothing";
        if (
            request.Subject is SigningSubject.EthereumTransaction or SigningSubject.Document
            && reading.Effects.Any(effect => effect.Kind == EffectKind.Call)
        )
            yield return "not all of it can be read here: approve it only if you know by other means what it does";
    }

    private static string Unreadable(Refusal refusal) => $"this can't be read, and enclaves will refuse it: {refusal.Detail}";

    private static EthereumTransaction? Transaction(SignRequest request, byte[]? document)
    {
        var unsigned = request.Subject switch
        {
            SigningSubject.EthereumTransaction inline => inline.Unsigned,
            SigningSubject.Document { Algorithm: SigningAlgorithm.EthereumTransaction } => document,
            _ => default,
        };
        return !unsigned.IsEmpty && EthereumTransaction.DecodeUnsigned(unsigned.Span).Is(out var transaction, out _) ? transaction : null;
    }

    private static JsonObject Effect(Effect effect)
    {
        var json = new JsonObject
        {
            ["kind"] = effect.Kind.Name(),
            ["text"] = effect.Text,
            ["chain"] = effect.Chain,
        };
        void Add(string name, string? value)
        {
            if (value is not null)
                json[name] = value;
        }

        Add("asset", effect.Asset);
        if (effect.Asset is not null)
            Add("amount", effect.Amount?.ToString() ?? "unlimited");

        // Programs written against 0.2.0 find the spender of a revocation there.
        Add("beneficiary", effect.Beneficiary ?? effect.RevokedFrom);
        Add("revokedFrom", effect.RevokedFrom);
        Add("source", effect.Source);
        Add("contract", effect.Contract);
        Add("function", effect.Function);
        if (!effect.Via.IsEmpty)
            json["via"] = new JsonArray([.. effect.Via.Select(frame => (JsonNode)frame.Contract)]);
        return json;
    }
}
