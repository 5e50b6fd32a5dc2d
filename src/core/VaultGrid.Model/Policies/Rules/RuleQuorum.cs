using System.Diagnostics.CodeAnalysis;
using System.Globalization;

namespace VaultGrid.Model.Rules;

/// <summary>How many of a group have to approve: <c>2 of desk</c>.</summary>
/// <param name="Count">At least one.</param>
/// <param name="Group">The group's name.</param>
public sealed record RuleQuorum(int Count, string Group)
{
    /// <summary>Reads the text form.</summary>
    public static bool TryParse([NotNullWhen(true)] string? text, [NotNullWhen(true)] out RuleQuorum? quorum)
    {
        quorum =
            text?.Split(' ') is [var number, "of", var group]
            && Decimals.TryParse(number, out var count)
            && count is > 0 and <= KeyPolicy.AdminLimit
            && RuleNames.IsName(group)
                ? new RuleQuorum((int)count, group)
                : null;
        return quorum is not null;
    }

    /// <inheritdoc/>
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Count} of {Group}");
}
