using VaultGrid.Model.Certificates;

namespace VaultGrid.Client.Grains;

/// <summary>Rights on the way to a freeze. They go by what the silo has stored, since the usual checks wait for a key's holders.</summary>
internal static class FreezeRules
{
    public static Task<Outcome<Page<FreezableKeyStatus>>> FindAsync(GuardedCall call, string key) =>
        FindAsync(call.Grid, key, found => call.Access.SeesAll || call.Access.Allows(Right.See, PlaceOf(found)), call.Cancellation);

    public static Task<Outcome<Page<FreezableKeyStatus>>> FindAsync(
        GrainVaultGrid grid,
        string key,
        CertificateIdentity admin,
        CancellationToken cancellationToken
    ) => FindAsync(grid, key, found => Lists(found, admin), cancellationToken);

    public static async Task<Outcome<KeyFreezes>> FreezeAsync(GuardedCall call, ClusterId cluster, Hash256 key, FreezeSubmission freeze)
    {
        var isSeen = call.Access.SeesAll || IsFound(await FindAsync(call, key.ToString()).ConfigureAwait(false));
        return !isSeen && await call.Access.KeyAsync(Right.See, key, [cluster], call.Cancellation).ConfigureAwait(false) is { } denied
            ? denied
            : await call.Grid.FreezeKeyAsync(cluster, key, freeze, call.Cancellation).ConfigureAwait(false);
    }

    public static bool IsFound(Outcome<Page<FreezableKeyStatus>> found) => found.Is(out var page, out _) && page.Items is not [];

    private static async Task<Outcome<Page<FreezableKeyStatus>>> FindAsync(
        GrainVaultGrid grid,
        string key,
        Func<FreezableKeyStatus, bool> sees,
        CancellationToken cancellationToken
    ) =>
        (await grid.FindFreezableKeysAsync(key, cancellationToken).ConfigureAwait(false)).Then<Page<FreezableKeyStatus>>(page =>
            page with
            {
                Items = [.. page.Items.Where(sees)],
            }
        );

    private static PlacedKey PlaceOf(FreezableKeyStatus key) => new(key.Key, key.KeyId, key.Clusters);

    private static bool Lists(FreezableKeyStatus key, CertificateIdentity admin) =>
        KeyPolicy.Parse(key.PolicyDocument.Span).Is(out var policy, out _) && policy.Admins.Any(listed => listed.Identity == admin.Uri);
}
