namespace VaultGrid.Cli.Requests;

/// <summary>The signed transaction of a <see cref="SignOnlyFamily"/>, which has the same members in every command's answer.</summary>
internal static class SignedTransactionText
{
    /// <summary>With null for what it lacks.</summary>
    public static IEnumerable<(string Name, string Label, string? Value)> Members(SignedTransaction? signed) =>
        signed is null
            ? []
            :
            [
                ("transactionId", "transaction id", signed.Id),
                ("transaction", "transaction", signed.Text),
                ("caveat", "note", signed.Caveat),
            ];

    public static IEnumerable<Report.Part> Lines(SignedTransaction? signed) =>
        from member in Members(signed)
        where member.Value is not null
        select new Report.Part.Field(member.Label, member.Value);

    public static void AddTo(System.Text.Json.Nodes.JsonNode json, SignedTransaction? signed)
    {
        foreach (var (name, _, value) in Members(signed).Where(member => member.Value is not null))
            json[name] = value;
    }
}
