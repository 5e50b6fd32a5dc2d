using VaultGrid.Grains;
using VaultGrid.Grains.Events;

namespace VaultGrid.Silo.Events;

/// <summary>
/// Sums up, as one text, everything that the rights check asks of an event. A caller who was denied one event is denied all with the same
/// text, so the feed can pass over them without reading them.
/// </summary>
internal static class EventAudience
{
    private const string AccountPrefix = "account/";
    private const string RequestPrefix = "request/";

    public static string Of(NewEvent news) =>
        news switch
        {
            { Body.Request: { } request } => Of(request),
            { Account: { } account } => OfAccount(account),
            { Body.Alarm.Node: { } node } => $"cluster/{node.Cluster}",
            { Body.Alarm.Chain: not null } => "chain",
            { Body.Expiry: { } expiry } => $"expiry/{expiry.Owner}",
            { Body.Key: { } key } => $"key/{string.Join(',', key.Clusters)}/{key.KeyId}",
            _ => "grid",
        };

    public static string Of(RequestReport request)
    {
        var clusters = request.Clusters.IsDefaultOrEmpty ? request.Cluster.ToString() : string.Join(',', request.Clusters);
        return $"{RequestPrefix}{request.Action}/{clusters}/{request.Key}/{request.Caller}";
    }

    public static string OfAccount(string account) => AccountPrefix + account;

    public static string? AccountOf(string audience) =>
        audience.StartsWith(AccountPrefix, StringComparison.Ordinal) ? audience[AccountPrefix.Length..] : null;

    public static bool IsOfRequest(string audience) => audience.StartsWith(RequestPrefix, StringComparison.Ordinal);
}
