using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Model.Rules;

/// <summary>Administrators whom permits ask for approvals: <c>desk 1 2 3</c>, by their numbers.</summary>
public sealed class ApproverGroup
{
    private readonly string _text;

    private ApproverGroup(string name, ImmutableArray<uint> members)
    {
        (Name, Members, Identities) = (name, members, [.. members.Select(member => CertificateIdentity.Admin(member).Uri)]);
        _text = string.Join(' ', members.Select(member => member.ToString(CultureInfo.InvariantCulture)).Prepend(name));
    }

    /// <summary>What rules call it.</summary>
    public string Name { get; }

    /// <summary>The numbers of its members, ascending: 3 is <c>vaultgrid://admin/3</c>.</summary>
    public ImmutableArray<uint> Members { get; }

    /// <summary>Their identities, in the same order.</summary>
    public ImmutableArray<string> Identities { get; }

    /// <summary>Reads the text form; the members in any order.</summary>
    public static bool TryParse([NotNullWhen(true)] string? text, [NotNullWhen(true)] out ApproverGroup? group)
    {
        group = null;
        var words = text?.Split(' ') ?? [];
        if (words.Length < 2 || words.Length > KeyPolicy.AdminLimit + 1 || !RuleNames.IsName(words[0]))
            return false;
        var members = new SortedSet<uint>();
        foreach (var word in words.Skip(1))
        {
            if (!Decimals.TryParse(word, out var number) || number is 0 or > uint.MaxValue || !members.Add((uint)number))
                return false;
        }

        group = new ApproverGroup(words[0], [.. members]);
        return true;
    }

    /// <inheritdoc/>
    public override string ToString() => _text;
}
