namespace VaultGrid.Client;

/// <summary>The state that each member must sign once a change is done. Pure.</summary>
/// <param name="Key">The key to ask about; null for a change of the cluster.</param>
/// <param name="Lack">What a member's statement lacks, in words; null if it confirms the change.</param>
internal sealed record ExpectedChange(Hash256? Key, Func<MemberStatement, string?> Lack)
{
    /// <summary>Null for a request that changes no policy, shares, administrators, members or Root, and deletes no key.</summary>
    public static ExpectedChange? Of(Request request, ReadOnlyMemory<byte> document) =>
        request switch
        {
            ChangePolicyRequest change => OfPolicy(change, document),
            DeleteKeyRequest delete => new(delete.Key, member =>
                member.State.Key?.Standing is KeyStanding.Deleted ? null : "it has not deleted the key"
            ),
            RefreshKeyRequest refresh => OfShares(refresh.Key, refresh.Replaces, null),
            ReshareKeyRequest reshare => OfShares(reshare.Key, reshare.Replaces, reshare.Holders),
            RestoreSharedKeyRequest restore => OfShares(restore.Key, restore.Backup, restore.Holders),
            ChangeAdminsRequest change => new(null, member =>
                member.Cluster.Policies.Any(policy => policy.Hash() == change.NextPolicy)
                    ? null
                    : $"it has the administrators' policy {member.Cluster.Admins.Number}"
            ),
            ChangeMembershipRequest change => new(null, member =>
                member.Cluster.Memberships.Any(record => record.Hash() == change.Membership)
                    ? null
                    : $"it has membership record {member.Cluster.Membership!.Number}"
            ),
            ChangeRootRequest change => new(null, member =>
                member.Roots.Contains(change.Root) ? null : $"it has the Root {member.State.Root}"
            ),
            _ => null,
        };

    public static ExpectedChange OfLists(IReadOnlyList<StatedList> lists) =>
        new(null, member =>
            lists.Count(list => !member.State.Lists.Any(has => has.Issuer == list.Issuer && has.Number >= list.Number))
                is > 0
                    and var lacking
                ? $"it lacks {lacking} of the {lists.Count} lists"
                : null
        );

    // A refresh that is due replaces the version too, so a resharing is known by its holders.
    private static ExpectedChange OfShares(Hash256 shared, Hash256 replaced, HolderSet? holders) =>
        new(shared, member => member.State.Key switch
            {
                null or { Standing: KeyStanding.Released } => "it doesn't hold the key",
                { Standing: KeyStanding.Deleted } => null,
                var key when key.Shares == replaced => $"it has the version that was to be replaced, {replaced}",
                var key when holders is not null && (!key.Holders.SequenceEqual(holders.Nodes) || key.Needed != holders.Faulty + 1) =>
                    $"it has a version of other holders, {key.Shares}",
                _ => null,
            });

    // Enclaves forget old policies of a key, so a later one is known by its number.
    private static ExpectedChange OfPolicy(ChangePolicyRequest change, ReadOnlyMemory<byte> document)
    {
        var number =
            KeyPolicy.Parse(document.Span).Is(out var next, out _) && next.Hash() == change.NextPolicy ? next.Number : ulong.MaxValue;
        return new(change.Key, member => member.State.Key switch
            {
                null or { Standing: KeyStanding.Released } => "it doesn't hold the key",
                { Standing: KeyStanding.Deleted } => null,
                var key when key.Policy == change.NextPolicy || key.PolicyNumber > number => null,
                var key => $"it has policy {key.PolicyNumber} of the key, {key.Policy}",
            });
    }
}
