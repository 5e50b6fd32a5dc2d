namespace VaultGrid.Client;

/// <summary>Collects members' statements about a shared key at one site, until more holders state a policy than can lie.</summary>
/// <remarks>
/// A statement names its own holders and f, so neither is believed. There are 2f + 1 holders or more, whatever f is by now: those who lie
/// are fewer than the members that don't follow them (Verification/README.md, "A shared key's policy").
/// </remarks>
/// <param name="pins">Name the members. They advance with each statement that is verified.</param>
/// <param name="home">The cluster that the user named.</param>
internal sealed class HolderAgreement(GridPins pins, ClusterId home)
{
    private readonly Dictionary<NodeId, StateStatement> _said = [];
    private bool _maySayMore;

    /// <summary>The holders of the creation request; null until they are needed, or if the grid doesn't show it.</summary>
    public HolderSet? First { get; set; }

    /// <summary>The pinned clusters of the site.</summary>
    public IEnumerable<ClusterId> SiteClusters =>
        pins.Current.Clusters.Select(pinned => pinned.Cluster).Where(cluster => pins.Current.CountSites([home, cluster]) == 1);

    /// <summary>True where one member's word would decide a shared key's deletion, or a policy that the client doesn't know.</summary>
    public static bool IsNeeded(StatedKey key, KeyPin? pin)
    {
        var stated = new DocumentPin(key.PolicyNumber, key.Policy);
        var isNews =
            key.Standing == KeyStanding.Deleted ? pin is not { Deleted: true } : stated != (pin?.Policy ?? new(1, key.Birth.Policy));
        return key.Birth.Kind.IsShared() && isNews;
    }

    /// <summary>Takes a member's verified statement, or why there is none.</summary>
    public void Add(Outcome<StateStatement> answer)
    {
        if (answer.Is(out var state, out var refusal))
            _said[state.Node] = state;
        else
            _maySayMore |= refusal.Code.IsRetriable();
    }

    public bool AgreeOnAny() =>
        _said.Values.Any(state => state.Key is { Standing: KeyStanding.Held or KeyStanding.Deleted } key && Agree(key));

    /// <summary>True where enough holders state the policy or deletion that this statement has.</summary>
    public bool Agree(StatedKey key)
    {
        List<NodeId> agreeing = [.. _said.Values.Where(state => StatesSame(state, key) && MaySpeak(state)).Select(state => state.Node)];
        if (agreeing.Count < Math.Max(2, key.Needed))
            return false;

        // Liars can hide the clusters of the honest holders. Where those are silent, the creation's f must do.
        var clusters = agreeing.Count > First?.Faulty ? agreeing.Select(node => node.Cluster) : SiteClusters;
        var members = clusters.SelectMany(cluster => pins.Current.For(cluster).Devices).Where(device => device.Member);
        var aside = _said.Values.Where(state => state.Key is null or { Standing: KeyStanding.Released }).Select(state => state.Node);
        return agreeing.Count >= members.Select(device => device.Node).Union(key.Holders).Except(agreeing).Except(aside).Count();
    }

    public Refusal TooFew(StatedKey key)
    {
        var news = key.Standing == KeyStanding.Deleted ? "its deletion" : $"policy {key.PolicyNumber}";
        var few = $"too few holders of '{key.Birth.KeyId}' state {news}, which isn't pinned";
        return _maySayMore ? new Refusal(RefusalCode.GridUnavailable, $"{few}: others don't answer") : Unverified.Because(few);
    }

    private static bool StatesSame(StateStatement state, StatedKey key) =>
        key.Standing == KeyStanding.Deleted
            ? state.Key is { Standing: KeyStanding.Deleted }
            : state.Key is { Standing: KeyStanding.Held or KeyStanding.Missing } stated
                && (stated.Policy, stated.PolicyNumber) == (key.Policy, key.PolicyNumber);

    // A cluster under other administrators could name any number of devices.
    private bool MaySpeak(StateStatement state) =>
        state.Node.Cluster == home || state.Admins == pins.Current.AdminsOf(home) || First?.Contains(state.Node) is true;
}
