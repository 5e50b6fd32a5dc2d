namespace VaultGrid.Model.Rights;

/// <summary>Rights and roles by name. A document spells roles out, so what was approved never changes its meaning.</summary>
public static class RightNames
{
    private static readonly (string Name, Right Rights)[] Actions =
    [
        ("see", Right.See),
        ("file", Right.File),
        ("execute", Right.Execute),
        ("audit", Right.Audit),
        ("operate", Right.Operate),
    ];

    private static readonly (string Name, Right Rights)[] Roles =
    [
        ("auditor", Right.See | Right.Audit),
        ("requester", Right.See | Right.File | Right.Execute),
        ("desk", Right.See | Right.File | Right.Execute | Right.Audit),
        ("operator", Right.See | Right.Operate),
        ("all", Right.All),
    ];

    /// <summary>The actions, with commas between.</summary>
    public static string Name(this Right rights) =>
        string.Join(',', Actions.Where(action => rights.HasFlag(action.Rights)).Select(action => action.Name));

    internal static string Known =>
        $"actions are {string.Join(", ", Actions.Select(action => action.Name))}; roles are {string.Join(", ", Roles.Select(role => role.Name))}";

    internal static Right Of(string name) => Actions.Concat(Roles).FirstOrDefault(known => known.Name == name).Rights;
}
