using System.Collections.Immutable;
using System.Globalization;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Keys;

/// <summary>The option that names a policy's administrators.</summary>
internal static class AdminNames
{
    public static Option<string[]> Option() =>
        Inputs.Repeated(
            "--admin-name N=NAME",
            "An administrator's number and name, such as '1=Treasurer'; '1=' takes the name away; may be given again"
        );

    /// <summary>The given names, and the earlier ones of those who stay with the same key: another key may be another person.</summary>
    public static ImmutableArray<AdminName> Read(string[] given, ImmutableArray<PolicyAdmin> admins, KeyPolicy? before)
    {
        var staying = admins.Intersect(before?.Admins ?? []).Select(admin => admin.Identity).ToList();
        var kept = (before?.Names ?? []).Where(named => staying.Contains(named.Identity));
        var told = given.Select(Understand).ToList();
        if (told.DistinctBy(named => named.Identity).Count() < told.Count)
            throw CommandEndedException.Usage("--admin-name names one administrator twice");
        return
        [
            .. told.UnionBy(kept, named => named.Identity)
                .Where(named => named.Name.Length > 0)
                .OrderBy(named => named.Identity, StringComparer.Ordinal),
        ];
    }

    public static AdminName Understand(string text)
    {
        if (
            text.Split('=', 2) is not [var digits, var written]
            || !uint.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            || number == 0
        )
            throw CommandEndedException.Usage("--admin-name is an administrator's number and a name, such as '1=Treasurer'");
        var name = written.Trim(' ');
        return name.Length > 0 && PersonNames.Fault(name) is { } fault
            ? throw CommandEndedException.Usage($"--admin-name for administrator {number}: {fault}")
            : new AdminName(CertificateIdentity.Admin(number).Uri, name);
    }
}
