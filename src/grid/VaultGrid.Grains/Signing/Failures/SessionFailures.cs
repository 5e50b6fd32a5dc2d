namespace VaultGrid.Grains.Signing;

/// <summary>
/// The failures of one signature, and their meaning for its next try and for the key's penalties. Used on the turns of one activation.
/// </summary>
/// <param name="threshold">The number of signers. Of so many nodes at least one is honest.</param>
/// <param name="penalties">The key's penalties, which outlive the signature.</param>
/// <param name="penalisesAbsence">True where nobody else remembers that a node is down.</param>
internal sealed class SessionFailures(int threshold, NodePenalties penalties, bool penalisesAbsence)
{
    /// <summary>The blame of a node that a later try overtook.</summary>
    public const string Late = "late";

    // The search for signers that explain refused certificates is exponential in their number.
    private const int MostExplaining = 3;

    private readonly List<SessionMishap> _all = [];
    private readonly List<(ImmutableArray<NodeId> Signers, bool IsBlocked)> _failedSets = [];
    private readonly List<ImmutableArray<NodeId>> _barred = [];
    private readonly List<ImmutableArray<NodeId>> _lastResorts = [];
    private readonly Dictionary<(NodeId Node, NodeId Peer), int> _missed = [];
    private readonly Dictionary<NodeId, Standing> _nodes = [];

    // The signers of each try in which a certificate was refused, and whether a few signers' own would explain them all.
    private readonly List<ImmutableArray<NodeId>> _certificateTries = [];
    private bool _mayBeSignersCertificate = true;

    /// <summary>How many signers' own certificates may be bad at once.</summary>
    public int Faulty { get; init; } = 1;

    /// <summary>How often a pair may lack its link without anybody's fault.</summary>
    public int ExcusedMisses { get; init; } = 1;

    /// <summary>True for the nodes of other sites, whose refusal alone is never final.</summary>
    public Func<NodeId, bool> IsAtOtherSite { get; init; } = _ => false;

    /// <summary>The nodes that failed their part.</summary>
    public Blames Blames { get; } = new();

    /// <summary>True once a signer has found another's message wrong.</summary>
    public bool HasAbort => _all.Exists(failure => failure.KnownCode() == RefusalCode.SessionAborted);

    /// <summary>A final refusal that so many nodes gave that one of them is honest; null while there is none.</summary>
    /// <remarks>Honest nodes also refuse the certificate of a revoked signer, which others can do without.</remarks>
    public Refusal? Agreed =>
        RefusalChoice.Agreed(
            _mayBeSignersCertificate && _certificateTries.Count > 0 ? _all.FindAll(failure => !failure.IsAboutCertificate()) : _all,
            threshold
        );

    /// <summary>The refusal that tells most about why there is no signature.</summary>
    public Refusal BestRefusal(Refusal otherwise) =>
        Agreed ?? RefusalChoice.Best(RefusalChoice.Credible(_all, threshold, IsAtOtherSite), otherwise);

    /// <summary>True for a node that isn't asked again for this signature.</summary>
    public bool IsExcluded(NodeId node) => _nodes.TryGetValue(node, out var standing) && (standing.IsOut || standing.IsAbsent);

    /// <summary>The lower, the sooner a node is asked. Penalties from earlier signatures count too.</summary>
    public int Suspicions(NodeId node) => (_nodes.TryGetValue(node, out var standing) ? standing.Suspicions : 0) + penalties.Of(node);

    /// <summary>True where these signers together have failed for this signature.</summary>
    public bool HasFailed(ImmutableArray<NodeId> signers) => _failedSets.Exists(set => set.Signers.SequenceEqual(signers));

    /// <summary>True where a certificate was refused in a try of these signers.</summary>
    public bool HasRefusedCertificate(ImmutableArray<NodeId> signers) => _certificateTries.Exists(set => set.SequenceEqual(signers));

    /// <summary>Notes that these signers are asked again because all sets have failed, and not because the others are busy.</summary>
    public void AddLastResort(ImmutableArray<NodeId> signers) => _lastResorts.Add(signers);

    /// <summary>True where an alarm blocks these signers together.</summary>
    public bool IsBlocked(ImmutableArray<NodeId> signers) =>
        _failedSets.Exists(set => set.IsBlocked && set.Signers.SequenceEqual(signers)) || penalties.IsBlocked(signers);

    /// <summary>True where these signers together aren't asked again for this signature.</summary>
    public bool IsBarred(ImmutableArray<NodeId> signers) => _barred.Exists(set => set.SequenceEqual(signers));

    /// <summary>Rules out signers that failed a check together: another try would cost another link and another alarm.</summary>
    public void Bar(ImmutableArray<NodeId> signers) => _barred.Add(signers);

    /// <summary>
    /// Takes the links that a try has missed. True unless one of them was missed too often for this signature: a restart or another
    /// coordinator explains the first losses, and only a lie the later ones.
    /// </summary>
    public bool MayRelink(IReadOnlyList<SessionMishap> missed)
    {
        var pairs = missed.SelectMany(link => new[] { (link.Node, link.Culprits[0]), (link.Culprits[0], link.Node) }).Distinct().ToList();
        foreach (var pair in pairs)
            _missed[pair] = _missed.GetValueOrDefault(pair) + 1;
        return pairs.TrueForAll(pair => _missed[pair] <= ExcusedMisses);
    }

    /// <summary>Takes a try that failed.</summary>
    public void Add(ImmutableArray<NodeId> signers, ImmutableArray<SessionMishap> failures)
    {
        if (failures.Any(SessionMishaps.IsAboutCertificate))
        {
            // When all sets have failed, nobody can be left out.
            var isLastResort = _lastResorts.Exists(set => set.SequenceEqual(signers));
            _certificateTries.Add(signers);
            _mayBeSignersCertificate &= !isLastResort && AreMetBy(_certificateTries, Math.Min(Faulty, MostExplaining));
        }

        var isBlocked = failures.Any(failure => failure.KnownCode() == RefusalCode.SessionAlarmed);
        _failedSets.Add((signers, isBlocked));
        if (isBlocked)
            penalties.Block(signers);
        foreach (var failure in failures)
            Judge(signers, failure);
    }

    /// <summary>Takes the refusal of a node that was asked alone.</summary>
    public void Add(NodeId node, Refusal refusal) => Judge([node], new SessionMishap(0, node, refusal.Code.Name(), refusal.Detail, []));

    /// <summary>Excludes a node whose message was wrong.</summary>
    /// <param name="node">The node.</param>
    /// <param name="why">The reason in its blame.</param>
    /// <param name="accuser">The enclave that says so; null where the silo has seen it itself.</param>
    public void Convict(NodeId node, string why, NodeId? accuser = null)
    {
        Of(node).IsOut = true;
        penalties.Add(node);
        Accuse(node, why, accuser);
    }

    /// <summary>Notes a node that a later try overtook.</summary>
    public void AddLate(NodeId node)
    {
        penalties.Add(node);
        Blames.Add(node, Late);
    }

    /// <summary>Forgives the nodes that signed. Their signature shows that whoever refused the call as final was wrong.</summary>
    public void Succeeded(IEnumerable<NodeId> signers)
    {
        foreach (var (node, _) in _nodes.Where(entry => entry.Value.IsDoubted))
            penalties.Add(node);
        foreach (var node in signers)
            penalties.Forgive(node);
    }

    /// <summary>Lets nodes that were down or not ready be asked again.</summary>
    public void ReadmitAbsent()
    {
        foreach (var standing in _nodes.Values)
            (standing.IsAbsent, standing.HasRefused) = (false, false);
    }

    // True where so many nodes can be chosen that each set has one of them.
    private static bool AreMetBy(List<ImmutableArray<NodeId>> sets, int nodes) =>
        sets.Count == 0 || (nodes > 0 && sets[0].Any(node => AreMetBy(sets.FindAll(set => !set.Contains(node)), nodes - 1)));

    private void Judge(ImmutableArray<NodeId> signers, SessionMishap failure)
    {
        _all.Add(failure);
        var code = failure.KnownCode();
        if (code == RefusalCode.SessionAlarmed)
            return;
        if (code == RefusalCode.SessionAborted || !failure.Culprits.IsEmpty)
            JudgeAccusation(signers, failure);
        else if (failure.IsRightful())
            JudgeRightful(signers, failure);
        else if (code is { } local && local.IsNodeLocal() && local != RefusalCode.EnclaveBusy)
            JudgeAbsence(failure);
        else
            JudgeRefusal(failure);
    }

    // The accuser may be the one that lies, so all are suspected and none is excluded: other sets narrow it down.
    private void JudgeAccusation(ImmutableArray<NodeId> signers, SessionMishap failure)
    {
        var accused = failure.Culprits.Where(signers.Contains).ToList();
        foreach (var node in accused.Union([failure.Node]))
            Suspect(node);

        // A fault that any signer may have caused, such as a wrong sum, names nobody.
        if (accused.Count == signers.Length)
            return;
        foreach (var node in accused)
            Accuse(node, failure.Code, node == failure.Node ? null : failure.Node);
    }

    private void Accuse(NodeId node, string why, NodeId? accuser)
    {
        Blames.Add(node, why, accuser);
        penalties.Accuse(node, why, accuser);
    }

    // No penalty unless others sign after all: a caller must not be able to bring nodes under suspicion.
    private void JudgeRightful(ImmutableArray<NodeId> signers, SessionMishap failure)
    {
        if (failure.IsAboutCertificate())
        {
            // Everybody is asked again in other company.
            foreach (var standing in signers.Select(Of))
                (standing.Suspicions, standing.IsDoubted) = (standing.Suspicions + 1, true);
            return;
        }

        Of(failure.Node).IsOut = true;
        Of(failure.Node).IsDoubted |= failure.KnownCode()?.IsFinal() is true;
    }

    private void JudgeAbsence(SessionMishap failure)
    {
        Of(failure.Node).IsAbsent = true;
        Blames.Add(failure.Node, failure.Code);
        if (penalisesAbsence)
            penalties.Add(failure.Node);
    }

    // A node that refuses once may have been busy, or have lost its session key in a restart: it is asked once more.
    private void JudgeRefusal(SessionMishap failure)
    {
        Suspect(failure.Node);
        var standing = Of(failure.Node);
        if (standing.HasRefused)
        {
            standing.IsAbsent = true;
            Blames.Add(failure.Node, failure.Code);
        }

        standing.HasRefused = true;
    }

    private void Suspect(NodeId node)
    {
        Of(node).Suspicions++;
        penalties.Add(node);
    }

    private Standing Of(NodeId node) => _nodes.TryGetValue(node, out var standing) ? standing : _nodes[node] = new Standing();

    private sealed class Standing
    {
        public int Suspicions { get; set; }

        // It would answer the same again.
        public bool IsOut { get; set; }

        // It may be back later.
        public bool IsAbsent { get; set; }

        public bool HasRefused { get; set; }

        public bool IsDoubted { get; set; }
    }
}
