using System.Collections.Immutable;
using VaultGrid.Model.Json;
using VaultGrid.Model.Rights;

namespace VaultGrid.Model;

/// <summary>Compares a document with the one that it replaces.</summary>
/// <remarks>It compares the members as they are signed, so a member that a later version adds can't change unseen.</remarks>
public static class Differences
{
    // What ties a document to the earlier ones. OpenRequests tells what is kept, and Loosenings what is lifted.
    private static readonly string[] Links =
    [
        "v",
        "number",
        "predecessor",
        KeptRequests.PoliciesMember,
        KeptRequests.UnnamedMember,
        FreezeLifts.Member,
    ];

    private static readonly Dictionary<string, string> Labels = new(StringComparer.Ordinal)
    {
        ["adapters"] = "required adapter",
        ["addresses"] = "listed address",
        ["admins"] = "administrator",
        ["algorithms"] = "algorithm",
        ["blockedBelow"] = "bound for blocked deposits",
        ["depositScreener"] = "screener of deposits",
        ["descriptors"] = "descriptor",
        ["devices"] = "device",
        ["groups"] = "group",
        ["measurements"] = "required program",
        ["nodes"] = "member",
        ["passkeyKind"] = "kind of passkeys",
        ["passkeys"] = "passkey",
        ["passkeysBeside"] = "own keys beside passkeys",
        ["paths"] = "path",
        ["permissions"] = "use without approvals",
        ["prices"] = "price",
        ["r"] = "read witnesses",
        ["refresh"] = "seconds between refreshes",
        ["reviewers"] = "reviewer of cases",
        ["rights"] = "right",
        ["rules"] = "rule",
        ["tee"] = "TEE clause",
        ["tokens"] = "token",
        ["w"] = "write witnesses",
        [OwnPasskeyList.Member] = "own passkey",
        [PolicyNames.People] = "name",
        [PolicyNames.Tokens] = "token's name",
    };

    /// <summary>Between two policies: of a key, or of the administrators.</summary>
    public static ImmutableArray<Difference> Between(KeyPolicy before, KeyPolicy after)
    {
        ArgumentNullException.ThrowIfNull(before);
        ArgumentNullException.ThrowIfNull(after);
        var differences = Between(Members(before.ToUtf8()), Members(after.ToUtf8())).Select(Named).Select(WithRole).Select(WithCode);

        // An empty list of rules forbids everything, and no list allows everything.
        return (before.Rules, after.Rules) switch
        {
            (null, not null) => [new(Difference.Added, "rules", "the key signs only what a rule permits"), .. differences],
            (not null, null) => [new(Difference.Removed, "rules", "the key signs whatever its quorum approves"), .. differences],
            _ => [.. differences],
        };

        Difference WithRole(Difference difference) =>
            (difference.Kind == Difference.Added ? after : before) is var policy
            && policy.Permissions.Where(one => one.ToString() == difference.Value && policy.OnlyScreens(one)).ToList() is [var permission]
                ? new(difference.Kind, policy.Reviews(permission) ? "reviewer" : "screener", difference.Value)
                : difference;

        Difference WithCode(Difference difference) =>
            OwnPasskey.TryParse(difference.Value, out var passkey)
                ? difference with
                {
                    Value = PasskeyHosts.Describe(difference.Kind == Difference.Added ? after : before, passkey),
                }
                : difference;

        Difference Named(Difference difference) =>
            PolicyAdmin.TryParse(difference.Value, out var admin)
            && (difference.Kind == Difference.Added ? after : before).Named(admin.Identity).Name is { } name
                ? difference with
                {
                    Value = $"{name}, {admin}",
                }
                : difference;
    }

    /// <summary>Between two records of a cluster's members.</summary>
    public static ImmutableArray<Difference> Between(MembershipRecord before, MembershipRecord after)
    {
        ArgumentNullException.ThrowIfNull(before);
        ArgumentNullException.ThrowIfNull(after);
        return Between(Members(before), Members(after));
    }

    /// <summary>Between two documents of rights.</summary>
    public static ImmutableArray<Difference> Between(GridRights before, GridRights after)
    {
        ArgumentNullException.ThrowIfNull(before);
        ArgumentNullException.ThrowIfNull(after);
        return Between(Members(before.ToUtf8()), Members(after.ToUtf8()));
    }

    /// <summary>What a key's next policy does to the signing requests that are open.</summary>
    public static string OpenRequests(KeyPolicy next)
    {
        ArgumentNullException.ThrowIfNull(next);
        if (next.Kept.IsEmpty)
            return "all end with this change";
        var ended = next.Kept.Unnamed.Any(one => one.LastPolicy == next.Number - 1)
            ? "; those for a payee or token that is removed or renamed end"
            : "";
        return $"those since policy {next.OldestKept()} stay open, and the new policy judges them{ended}";
    }

    /// <summary>The changes of a policy that are easy to overlook and hard to undo.</summary>
    public static IEnumerable<string> Warnings(KeyPolicy before, KeyPolicy after)
    {
        ArgumentNullException.ThrowIfNull(before);
        ArgumentNullException.ThrowIfNull(after);
        var warnings = new List<string>();
        if (after.Quorum < before.Quorum)
            warnings.Add($"fewer approvals are enough from now on: {after.Quorum} instead of {before.Quorum}");
        if (before.Rules is not null && after.Rules is null)
            warnings.Add("all rules end, with their limits and the address book");
        foreach (var admin in after.Admins.Except(before.Admins))
        {
            if (before.Admins.Any(other => other.Identity == admin.Identity))
                warnings.Add($"{after.Named(admin.Identity)} gets another key: approve only if that person has confirmed its hash to you");
        }

        warnings.AddRange(PasskeyHosts.Warnings(before, after));
        string[] lost =
        [
            .. before.Algorithms.Where(algorithm => !after.Allows(algorithm)).Select(algorithm => algorithm.Name()),
            .. before.Paths.Except(after.Paths).Select(path => path.ToString()),
        ];
        if (lost.Length > 0)
            warnings.Add($"the new policy doesn't list {string.Join(", ", lost)}: coins that need it stay until a policy allows it again");
        return warnings;
    }

    internal static bool IsRoutine(string label) =>
        label == Labels["addresses"] || label == Labels["prices"] || label == Labels[OwnPasskeyList.Member];

    private static ImmutableArray<Difference> Between(Dictionary<string, CanonicalValue> before, Dictionary<string, CanonicalValue> after)
    {
        var differences = ImmutableArray.CreateBuilder<Difference>();
        foreach (var member in before.Keys.Union(after.Keys).Except(Links).Order(StringComparer.Ordinal))
        {
            var label = Labels.GetValueOrDefault(member, member);
            var (old, next) = (before.GetValueOrDefault(member), after.GetValueOrDefault(member));
            if ((old ?? next) is CanonicalValue.Texts)
            {
                differences.AddRange(Items(old).Except(Items(next)).Select(item => new Difference(Difference.Removed, label, item)));
                differences.AddRange(Items(next).Except(Items(old)).Select(item => new Difference(Difference.Added, label, item)));
            }
            else if (Text(old) != Text(next))
            {
                differences.Add(new Difference(Difference.Changed, label, $"from {Text(old)} to {Text(next)}"));
            }
        }

        return differences.ToImmutable();
    }

    private static ImmutableArray<string> Items(CanonicalValue? value) => value is CanonicalValue.Texts texts ? texts.Values : [];

    private static string Text(CanonicalValue? value) =>
        value switch
        {
            CanonicalValue.Text text => text.Value,
            CanonicalValue.Number number => $"{number.Value}",
            _ => DocumentReader.None,
        };

    // A device's key means nothing without its node: two that swap places are a change.
    private static Dictionary<string, CanonicalValue> Members(MembershipRecord record)
    {
        var members = Members(record.ToUtf8());
        var nodes = record.Nodes.Select(node => $"{record.Cluster}/{node}").ToImmutableArray();
        members["nodes"] = new CanonicalValue.Texts(nodes);
        members["devices"] = new CanonicalValue.Texts([.. nodes.Zip(record.Devices?.Keys ?? [], (node, key) => $"of {node} {key}")]);
        return members;
    }

    private static Dictionary<string, CanonicalValue> Members(byte[] utf8)
    {
        var document = CanonicalObject.Parse(utf8, RefusalCode.InputMalformed, "the document").Value;
        var members = new Dictionary<string, CanonicalValue>(StringComparer.Ordinal);
        for (var place = 0; place < document.Count; place++)
        {
            if (document.TryGet(document.NameAt(place), out var value, out _))
                members.Add(document.NameAt(place), value);
        }

        return members;
    }
}
