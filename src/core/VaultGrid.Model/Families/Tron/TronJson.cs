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
        var form = read.Type == TronTransaction.Transfer ? TronTransaction.TransferFields : TronTransaction.TriggerFields;
        var isRead =
            ProtoMessage.Parse(read.Contract, "", form).Is(out var fields, out _)
            && read.Type is TronTransaction.Transfer or TronTransaction.Trigger;
        var payment = isRead ? value : null;
        (string Name, JsonElement? Of, Func<JsonElement, bool> Fits)[] members =
        [
            ("txID", transaction, id => IsBytes(id, Hash256.Sha256(bytes).ToArray())),
            ("expiration", shown, time => IsNumber(time, read.Expiration)),
            ("fee_limit", shown, limit => IsNumber(limit, read.FeeLimit)),
            ("data", shown, memo => IsBytes(memo, read.Memo) || memo.ToString() == System.Text.Encoding.UTF8.GetString(read.Memo)),
            ("Permission_id", contract, id => IsNumber(id, read.Permission)),
            ("owner_address", payment, address => IsAddress(address, fields!.Bytes(1))),
            ("to_address", payment, address => IsAddress(address, fields!.Bytes(2))),
            ("contract_address", payment, address => IsAddress(address, fields!.Bytes(2))),
            ("amount", payment, amount => IsNumber(amount, fields!.Number(3))),
            ("call_value", payment, amount => IsNumber(amount, fields!.Number(3))),
            ("data", payment, data => IsBytes(data, fields!.Bytes(4)) || data.ToString().Length + fields!.Bytes(4).Length == 0),
        ];
        return Array.Find(members, member => Member(member.Of, member.Name) is { } given && !member.Fits(given)).Name;
    }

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
