using VaultGrid.Grains.SharedKeys;

namespace VaultGrid.Simulation;

/// <summary>A shared key as a site tells it.</summary>
/// <param name="Version">The version in force.</param>
/// <param name="Evidence">Its birth and its policies.</param>
/// <param name="Holders">With the devices that have replaced those of the version.</param>
internal sealed record ToldKey(KeyVersion Version, KeyEvidence Evidence, IReadOnlyList<KeyHolder> Holders)
{
    public IReadOnlyList<NodeId> Nodes => [.. Holders.Select(holder => holder.Node)];

    public PolicyVoucher? Voucher { get; private init; }

    public static async Task<ToldKey> AskAsync(Site site, Hash256 key) =>
        await FindAsync(site, key) ?? throw new SetbackException($"{site.Name} doesn't know the key");

    /// <summary>Null where the site doesn't know the key.</summary>
    public static async Task<ToldKey?> FindAsync(Site site, Hash256 key)
    {
        var asked = site.Grid.SharedKeys.GetEvidenceAsync(key, default);
        if ((await asked).Refusal?.Code == RefusalCode.KeyUnknown)
            return null;
        var told = await asked.OrSetback();
        var version = EnclaveDocuments.Certified(told.Certified.Span).Value.Version;
        var replacements = (told.Replacements ?? []).Select(bytes => (RepairShareRequest)RequestDocument.Parse(bytes.Span).Value.Request);
        var holders =
            from holder in version.Holders
            let last = replacements.LastOrDefault(request => request.Node == holder.Node)
            select holder with
            {
                Device = last?.Device ?? holder.Device,
            };
        var (evidence, voucher) = EnclaveDocuments.Vouched([.. told.Evidence.Span, .. told.Voucher.GetValueOrDefault().Span]).Value;
        return new ToldKey(version, evidence, [.. holders]) { Voucher = voucher };
    }
}
