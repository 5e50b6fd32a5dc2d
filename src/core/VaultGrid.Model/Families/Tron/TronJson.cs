using System.Text.Json;

namespace VaultGrid.Model.Tron;

/// <summary>A transaction as tronweb and Tron's nodes write it. Only <c>raw_data_hex</c> is signed.</summary>
internal static class TronJson
{
    /// <summary>The <c>raw_data</c>; null where the JSON is no Tron transaction.</summary>
    public static Outcome<byte[]>? Read(JsonElement json)
    {
        // The answer of triggerSmartContract holds it.
        var transaction = Member(json, "transaction") is { ValueKind: JsonValueKind.Object } inner ? inner : json;
        var (hex, shown) = (Member(transaction, "raw_data_hex"), Member(transaction, "raw_data"));
        if (hex is null && shown is null && Member(transaction, "ref_block_bytes") is null)
            return null;
        if (!WrittenHex.TryRead(hex?.ToString(), out var bytes))
            return TronTransaction.Malformed("its raw_data_hex is missing, or no hex");
        if (Member(transaction, "signature") is { ValueKind: JsonValueKind.Array } signatures && signatures.GetArrayLength() > 0)
            return Signed();
        if (!TronTransaction.Parse(bytes).Is(out var read, out var refusal))
            return refusal;
        return Stale(transaction, shown, read, bytes) is { } member
            ? TronTransaction.Malformed($"its {member} doesn't fit its raw_data_hex: after a change, have tronweb's newTxID write it anew")
            : bytes;
    }

    public static Refusal Signed() =>
        new(RefusalCode.TransactionMalformed, "the Tron transaction has signatures: give it without them, and add the new one to them");

    // People change these by hand, and would get a signature of what they meant to replace.
    private static string? Stale(JsonElement transaction, JsonElement? shown, TronTransaction read, byte[] bytes)
    {
        var contract = Member(shown, "contract") is { ValueKind: JsonValueKind.Array } all
            ? all.EnumerateArray().FirstOrDefault()
            : default;
        var value = Member(Member(contract, "parameter"), "value");
        (string Name, JsonElement? Of, Func<JsonElement, bool> Fits)[] members =
        [
            ("txID", transaction, id => IsBytes(id, Hash256.Sha256(bytes).ToArray())),
            ("expiration", shown, time => IsNumber(time, read.Expiration)),
            ("fee_limit", shown, limit => IsNumber(limit, read.FeeLimit)),
            ("data", shown, memo => IsBytes(memo, read.Memo) || memo.ToString() == System.Text.Encoding.UTF8.GetString(read.Memo)),
            ("Permission_id", contract, id => IsNumber(id, read.Permission)),
        ];
        return Array.Find(members, member => Member(member.Of, member.Name) is { } given && !member.Fits(given)).Name
            ?? (TronContract.Of(read).Is(out var fields, out _) ? Stale(value, fields) : null);
    }

    private static string? Stale(JsonElement? value, TronContract contract) =>
        contract.Fields.FirstOrDefault(field => Member(value, field.Name) is { } given && !Fits(given, field, contract))?.Name;

    // Nodes take an enumeration by name or by number.
    private static bool Fits(JsonElement given, TronContract.Field field, TronContract contract)
    {
        var (number, bytes) = (contract.Number(field.Name), contract.Bytes(field.Name));
        return field.Form switch
        {
            TronContract.Form.Number => IsNumber(given, number),
            TronContract.Form.Flag => IsNumber(given, number)
                || given.ValueKind == (number == 0 ? JsonValueKind.False : JsonValueKind.True),
            TronContract.Form.Resource => IsNumber(given, number) || given.ToString() == contract.Resource,
            TronContract.Form.Address => IsAddress(given, bytes),
            TronContract.Form.Data => IsBytes(given, bytes) || given.ToString().Length + bytes.Length == 0,
            TronContract.Form.Votes => AreVotes(given, [.. contract.Votes]),
            _ => true,
        };
    }

    private static bool AreVotes(JsonElement given, List<TronContract> votes) =>
        given.ValueKind == JsonValueKind.Array
        && given.GetArrayLength() == votes.Count
        && given.EnumerateArray().Zip(votes).All(pair => Stale(pair.First, pair.Second) is null);

    private static bool IsNumber(JsonElement given, long number) =>
        given.ToString() == number.ToString(System.Globalization.CultureInfo.InvariantCulture);

    private static bool IsAddress(JsonElement given, byte[] bytes) =>
        TronAddress.Read(given.ToString()).Is(out var text, out _) && TronAddress.Parse(text) == TronAddress.From(bytes);

    private static bool IsBytes(JsonElement hex, byte[] bytes) =>
        WrittenHex.TryRead(hex.ToString(), out var read) && PublicBytes.Equal(read, bytes);

    private static JsonElement? Member(JsonElement? json, string name) =>
        json is { ValueKind: JsonValueKind.Object } members
        && members.TryGetProperty(name, out var value)
        && value.ValueKind != JsonValueKind.Null
            ? value
            : null;
}
