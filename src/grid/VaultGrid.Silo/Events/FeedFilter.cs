using VaultGrid.Grains;

namespace VaultGrid.Silo.Events;

/// <summary>Decides by type and audience whether a query wants an event.</summary>
internal sealed class FeedFilter(FeedQuery query)
{
    private readonly HashSet<string> _hidden = [.. query.Hidden];
    private readonly HashSet<string>? _only = query.Account?.Split(',').Select(EventAudience.OfAccount).ToHashSet();

    public bool Takes(string type, string audience) =>
        (_only is null || _only.Contains(audience))
        && (query.Types.IsEmpty || query.Types.Any(wanted => IsOf(type, wanted)))
        && !_hidden.Contains(audience);

    private static bool IsOf(string type, string wanted) =>
        type.StartsWith(wanted, StringComparison.Ordinal) && (type.Length == wanted.Length || type[wanted.Length] == '.');
}
