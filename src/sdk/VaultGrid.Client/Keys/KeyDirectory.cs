namespace VaultGrid.Client;

/// <summary>Lists the keys that a caller may see, and opens them. Immutable, and safe from any thread.</summary>
/// <remarks>
/// Two custodies need code that this package leaves out. <c>WithSharedKeys()</c> of VaultGrid.Client.Secrets adds shared keys, and
/// <c>With(device.Keys())</c> of VaultGrid.Client.Device adds keys on isolated nodes.
/// </remarks>
public sealed class KeyDirectory
{
    private readonly IReadOnlyList<IKeySource> _sources;

    /// <summary>
    /// The copied keys, dealt keys and Domains of a grid, without pins: names, policies and addresses are the grid's word.
    /// </summary>
    /// <param name="grid">The grid.</param>
    /// <param name="identity">The caller, whose certificate signs its own calls.</param>
    /// <param name="authorities">The caller's CAs and revocation lists, by which keys are verified.</param>
    /// <param name="time">The clock.</param>
    public KeyDirectory(IVaultGrid grid, TlsIdentity identity, KnownAuthorities authorities, TimeProvider time)
        : this(grid, identity, authorities, time, null) { }

    /// <summary>The same with pins: enclaves sign a key's name, its policy and its public keys, or the key doesn't open.</summary>
    /// <param name="grid">The grid.</param>
    /// <param name="identity">The caller, whose certificate signs its own calls.</param>
    /// <param name="authorities">The caller's CAs and revocation lists.</param>
    /// <param name="time">The clock.</param>
    /// <param name="pins">The caller's pins; null for none.</param>
    public KeyDirectory(IVaultGrid grid, TlsIdentity identity, KnownAuthorities authorities, TimeProvider time, GridPins? pins)
    {
        ArgumentNullException.ThrowIfNull(grid);
        ArgumentNullException.ThrowIfNull(authorities);
        var verifier = pins is null ? null : new GridVerifier(grid, pins, authorities, time);
        Caller = new GridCaller(grid, identity, authorities, time) { Verifier = verifier };
        _sources =
        [
            new ClusterKeySource(Caller),
            new DomainKeySource(grid.Trusts, new DomainClient(grid.Trusts, identity, authorities, time) { Verifier = verifier }),
        ];
    }

    internal KeyDirectory(GridCaller? caller, params IReadOnlyList<IKeySource> sources) => (Caller, _sources) = (caller, sources);

    /// <summary>The custodies that it serves.</summary>
    public IReadOnlyList<KeyCustody> Custodies => [.. _sources.SelectMany(source => source.Custodies).Distinct()];

    /// <summary>The verifier of its pins, for the grid's other answers; null without pins.</summary>
    public GridVerifier? Verifier => Caller?.Verifier;

    /// <summary>The verifier of signatures that come without a handle, such as the answer to a request that you wrote.</summary>
    public SignatureVerifier Signatures => field ??= new(Verifier, _sources.OfType<ISignerSource>().FirstOrDefault());

    /// <summary>The sites at which it looks for shared keys.</summary>
    public GridSites Sites => Caller is not null && Custodies.Contains(KeyCustody.Shared) ? Caller.Sites : GridSites.One;

    internal GridCaller? Caller { get; }

    /// <summary>The copied and dealt keys alone, for a caller that has no CA bundle at hand and signs only by its own calls.</summary>
    public static KeyDirectory ForOwnCalls(IVaultGrid grid, TlsIdentity identity, TimeProvider time) =>
        new(null, new ClusterKeySource(new GridCaller(grid, identity, null, time)));

    /// <summary>A directory with the keys of this one and of another.</summary>
    public KeyDirectory With(KeyDirectory other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return new KeyDirectory(Caller ?? other.Caller, [.. _sources, .. other._sources]);
    }

    /// <summary>All keys in use, each once, as the grid reports them: only opening a key verifies it.</summary>
    /// <remarks>
    /// With several addresses: the home site's keys, and the shared keys that the pins or more sites than may lie have. While the home
    /// site is away, the keys that it alone has are missing.
    /// </remarks>
    /// <param name="custody">Only the keys of this custody; null for all.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    /// <returns>The keys that the caller may see; <c>caller.refused</c> if it may list no custody at all.</returns>
    public async Task<Outcome<IReadOnlyList<KeyDescription>>> ListAsync(KeyCustody? custody, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        if (!Sites.AreSeveral || custody is not (null or KeyCustody.Shared))
            return (await ListAtSiteAsync(custody, cancellationToken).ConfigureAwait(false)).Then<IReadOnlyList<KeyDescription>>(all =>
                all
            );
        var listed = await Sites.EachAsync(cancel => ListAtSiteAsync(custody, cancel), IsSettled, cancellationToken).ConfigureAwait(false);
        return listed.Then<IReadOnlyList<KeyDescription>>(answers => SiteNames.Believed(answers, Verifier?.Pins));

        // The home site has keys of its own. Another site's list matters only where its vote could decide.
        static bool IsSettled(SiteAnswers<List<KeyDescription>> answers) =>
            !answers.AwaitsHome
            && answers.Awaited <= answers.Faulty
            && answers
                .Votes(keys => keys, key => key.Reference)
                .TrueForAll(same => same.Count > answers.Faulty || same[0].Site == GridSites.Home);
    }

    /// <summary>
    /// Opens a key. A shared key is verified by its holders' signatures, and a Domain by its seals. With pins, a member of the key's
    /// cluster must state its name and policy too; else <c>grid.unverified</c>. Among several sites, <see cref="SiteNames"/> says
    /// which key a name means.
    /// </summary>
    /// <returns>The key; <c>key.unknown</c> if none is in use, <c>input.malformed</c> for a name that several keys have.</returns>
    public async Task<Outcome<IKey>> OpenAsync(KeyReference reference, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(reference);
        cancellationToken.ThrowIfCancellationRequested();
        if (!(await ResolveAsync(reference, cancellationToken).ConfigureAwait(false)).Is(out var resolved, out var refusal))
            return refusal;
        var found = new List<KeyHandle>();
        Refusal? hidden = null;
        foreach (var source in _sources)
        {
            if ((await source.FindAsync(resolved, cancellationToken).ConfigureAwait(false)).Is(out var keys, out refusal))
                found.AddRange(keys);
            else if (IsHidden(refusal))
                hidden ??= refusal;
            else
                return refusal;

            // Only a bare name can be in use in several custodies.
            if (found.Count > 0 && resolved is not KeyReference.Named { Cluster: null })
                break;
        }

        if (found is [var key])
        {
            var unverified = key is PolicyKey held ? await held.VerifyAsync(reference, cancellationToken).ConfigureAwait(false) : null;
            return unverified is null ? key : unverified;
        }

        if (found.Count == 0)
            return hidden ?? new Refusal(RefusalCode.KeyUnknown, $"there is no key '{reference}' in use{Omitted()}");
        var choices = string.Join(", ", found.Select(each => each.Description.Reference));
        return new Refusal(RefusalCode.InputMalformed, $"several keys are named '{reference}': give one of {choices}")
        {
            Reason = ReasonKind.AmbiguousKeyName,
        };
    }

    /// <summary>Opens a key by the text of a reference (<see cref="KeyReference.Parse"/>).</summary>
    public async Task<Outcome<IKey>> OpenAsync(string reference, CancellationToken cancellationToken) =>
        KeyReference.Parse(reference).Is(out var parsed, out var refusal)
            ? await OpenAsync(parsed, cancellationToken).ConfigureAwait(false)
            : refusal;

    // Of other sites only shared keys are asked: their copied key of the same name is another key.
    private async Task<Outcome<List<KeyDescription>>> ListAtSiteAsync(KeyCustody? custody, CancellationToken cancellationToken)
    {
        var asked = _sources
            .Where(source => Sites.IsAtHome || source.Custodies.Contains(KeyCustody.Shared))
            .Where(source => custody is null || source.Custodies.Contains(custody.Value));
        var lists = await Task.WhenAll(asked.Select(source => source.ListAsync(cancellationToken))).ConfigureAwait(false);
        if (lists.Length == 0)
            return new Refusal(RefusalCode.InputUnsupported, $"this directory has no {custody?.Name()} keys{Omitted()}");
        var isAnyListed = lists.Any(list => list.Refusal is null);
        if (
            lists.Select(list => list.Refusal).FirstOrDefault(refusal => refusal is not null && !(isAnyListed && IsHidden(refusal))) is
            { } failure
        )
            return failure;
        return lists
            .Where(list => list.Refusal is null)
            .SelectMany(list => list.Value)
            .Where(key => custody is null || key.Custody == custody)
            .ToList();
    }

    private async Task<Outcome<KeyReference>> ResolveAsync(KeyReference reference, CancellationToken cancellationToken) =>
        reference is KeyReference.Named named && Sites.AreSeveral
            ? await SiteNames.ResolveAsync(Caller!.Grid, named, Verifier?.Pins, cancellationToken).ConfigureAwait(false)
            : reference;

    private static bool IsHidden(Refusal refusal) => refusal.Code == RefusalCode.CallerRefused;

    private string Omitted() =>
        Caller is null || Custodies.Contains(KeyCustody.Shared) ? "" : "; shared keys need WithSharedKeys() of VaultGrid.Client.Secrets";
}
