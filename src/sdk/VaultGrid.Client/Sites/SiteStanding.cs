namespace VaultGrid.Client;

/// <summary>What a client remembers of a site.</summary>
/// <param name="Address">The site's relay.</param>
/// <param name="Failures">How often in a row it was down, slow or wrong; 0 once it has served again.</param>
/// <param name="AvoidedUntil">Until then it is asked last; null without failures.</param>
/// <param name="Reason">The code of its last failure; null without failures.</param>
public sealed record SiteStanding(Uri Address, int Failures, DateTimeOffset? AvoidedUntil, string? Reason);
