using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Ca;

/// <summary>
/// What a client's certificate lets it do with which Domains: <c>--claim ID=encrypt,decrypt</c>, given once for each Domain.
/// </summary>
internal static class ClaimOption
{
    private static readonly (string Name, DomainOperations Operation)[] Operations =
    [
        ("create", DomainOperations.Create),
        ("encrypt", DomainOperations.Encrypt),
        ("decrypt", DomainOperations.Decrypt),
        ("sign", DomainOperations.Sign),
        ("rotate", DomainOperations.Rotate),
        ("all", DomainOperations.All),
    ];

    public static Option<string[]> Option() =>
        Inputs.Repeated(
            "--claim ID=…",
            "What a client may do with a Domain: ID=create,encrypt,decrypt,sign,rotate or ID=all; may be given again"
        );

    /// <summary>The claims; null where none are given, so that the certificate has no extension.</summary>
    public static ClientClaims? Read(IReadOnlyCollection<string> texts) =>
        texts.Count == 0 ? null : ClientClaims.Of(texts.Select(Parse)).OrEnd("--claim");

    public static string Text(DomainOperations operations) =>
        string.Join(
            ',',
            Operations.Where(each => each.Operation != DomainOperations.All && (operations & each.Operation) != 0).Select(each => each.Name)
        );

    /// <summary>Reads names with commas between them; null if one is unknown or given twice.</summary>
    public static DomainOperations? ParseOperations(string names)
    {
        var operations = DomainOperations.None;
        foreach (var name in Inputs.Items(names))
        {
            var found = Operations.FirstOrDefault(each => each.Name == name).Operation;
            if (found == DomainOperations.None || (operations & found) != 0)
                return null;
            operations |= found;
        }

        return operations;
    }

    private static DomainClaim Parse(string text) =>
        text.Split('=') is [var id, var names] && DomainId.TryParse(id, out var domain) && ParseOperations(names) is { } operations
            ? new DomainClaim(domain, operations)
            : throw Misused(text);

    private static CommandEndedException Misused(string text) =>
        CommandEndedException.Usage(
            $"'{text}' is no claim",
            "expected a Domain's id, '=' and what may be done, such as 7d9b1c4e-…=encrypt,decrypt; 'vaultgrid domain new-id' draws an id"
        );
}
