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
        if (hex is null && shown is null)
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
        new(RefusalCode.InputUnsupported, "the Tron transaction has signatures: give it without them, and add the new one to them");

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
            ("expiration", shown, time => time.ToString() == $"{read.Expiration}"),
            ("fee_limit", shown, limit => limit.ToString() == $"{read.FeeLimit}"),
            ("data", shown, memo => IsBytes(memo, read.Memo) || memo.ToString() == System.Text.Encoding.UTF8.GetString(read.Memo)),
            ("amount", read.Type == TronTransaction.Transfer ? value : null, amount => amount.ToString() == AmountOf(read)),
            ("to_address", value, address => IsAddressIn(address, read)),
            ("owner_address", value, address => IsAddressIn(address, read)),
            ("contract_address", value, address => IsAddressIn(address, read)),
            ("data", value, data =>
                data.ToString().Length == 0
                || (WrittenHex.TryRead(data.ToString(), out var call) && read.Contract.AsSpan().IndexOf(call) >= 0)
            ),
        ];
        return Array.Find(members, member => Member(member.Of, member.Name) is { } given && !member.Fits(given)).Name;
    }

    private static string? AmountOf(TronTransaction transfer) =>
        ProtoMessage.Parse(transfer.Contract, "", TronTransaction.TransferFields).Is(out var fields, out _) ? $"{fields.Number(3)}" : null;

    private static bool IsAddressIn(JsonElement address, TronTransaction read) =>
        TronAddress.Read(address.ToString()).Is(out var text, out _)
        && read.Contract.AsSpan().IndexOf(TronAddress.Parse(text)!.Value.ToArray()) >= 0;

    private static bool IsBytes(JsonElement hex, byte[] bytes) =>
        WrittenHex.TryRead(hex.ToString(), out var read) && PublicBytes.Equal(read, bytes);

    private static JsonElement? Member(JsonElement? json, string name) =>
        json is { ValueKind: JsonValueKind.Object } members
        && members.TryGetProperty(name, out var value)
        && value.ValueKind != JsonValueKind.Null
            ? value
            : null;
}
