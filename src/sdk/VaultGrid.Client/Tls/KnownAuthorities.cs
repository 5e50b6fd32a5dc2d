using VaultGrid.Model.Certificates;

namespace VaultGrid.Client;

/// <summary>
/// The CAs and revocation lists that this side goes by. It only ever learns: a bundle that forgets something is refused. Safe from any
/// thread.
/// </summary>
public sealed class KnownAuthorities(TrustedAuthorities start)
{
    private TrustedAuthorities _current = start;

    /// <summary>What is known now, an immutable snapshot.</summary>
    public TrustedAuthorities Current => Volatile.Read(ref _current);

    /// <summary>The trusted bundle in which clients look for later Roots and lists; null for none. It is only read.</summary>
    public string? File { get; init; }

    /// <summary>Takes a bundle with its root from a file that you trust, and makes it the <see cref="File"/>.</summary>
    /// <param name="path">CA certificates, the root among them, and revocation lists, which may be overdue.</param>
    /// <param name="time">Now.</param>
    public static Outcome<KnownAuthorities> FromFile(string path, DateTimeOffset time) =>
        ClientFiles
            .BundleIn(path)
            .Then(bundle => TrustedAuthorities.Of(bundle, time))
            .Then<KnownAuthorities>(known => new KnownAuthorities(known) { File = Path.GetFullPath(path) });

    /// <summary>Pins a root and takes a bundle: PEM texts, as <c>vaultgrid ca</c> writes them.</summary>
    /// <param name="rootPem">
    /// The Root CA's certificate; where it was rotated, a <c>CERTIFICATE</c> block for each Root, oldest first.
    /// </param>
    /// <param name="bundlePem">CA certificates and revocation lists.</param>
    /// <param name="time">Now.</param>
    /// <returns>What is known, or <c>input.malformed</c> and the refusals of <see cref="TrustedAuthorities.TryAdd"/>.</returns>
    public static Outcome<KnownAuthorities> Open(string rootPem, string bundlePem, DateTimeOffset time)
    {
        if (!AuthorityBundle.ParsePem(rootPem).Is(out var root, out var refusal))
            return refusal;
        var pinned = root.Certificates is [var only] ? TrustedAuthorities.Pin(only.Span) : TrustedAuthorities.PinRoots(root);
        if (
            !root.Lists.IsEmpty
            || (root.Certificates.Length != 1 && (pinned.Refusal is not null || pinned.Value.Roots.Length != root.Certificates.Length))
        )
            return new Refusal(RefusalCode.InputMalformed, "the file of the root holds the certificates of Root CAs and nothing else");

        return pinned
            .Then(roots => AuthorityBundle.ParsePem(bundlePem).Then(bundle => roots.TryAdd(roots.WithoutOtherRoots(bundle), time)))
            .Then<KnownAuthorities>(known => new KnownAuthorities(known));
    }

    /// <summary>Takes a bundle with its root: a PEM text that came by a way you trust, as <c>vaultgrid ca bundle</c> writes it.</summary>
    /// <param name="bundlePem">CA certificates, the root among them, and revocation lists.</param>
    /// <param name="time">Now.</param>
    public static Outcome<KnownAuthorities> Open(string bundlePem, DateTimeOffset time) =>
        AuthorityBundle
            .ParsePem(bundlePem)
            .Then(bundle => TrustedAuthorities.Of(bundle, time))
            .Then<KnownAuthorities>(known => new KnownAuthorities(known));

    /// <summary>
    /// Takes a newer bundle. What is known already is skipped, and so is a Root that isn't pinned here. Nothing in it may be dated more
    /// than <see cref="AuthorityBundle.LargestLead"/> ahead.
    /// </summary>
    /// <param name="bundle">CA certificates and revocation lists.</param>
    /// <param name="time">Now.</param>
    public Outcome<TrustedAuthorities> Take(AuthorityBundle bundle, DateTimeOffset time) =>
        Update(known =>
        {
            var lead = time + AuthorityBundle.LargestLead;
            var latest = lead > known.HighestSignedTime ? lead : known.HighestSignedTime;

            // One site's Cluster CA must not be able to keep out everybody's lists.
            return known
                .WithoutUnfitClusterLists(known.WithoutOtherRoots(bundle), latest, own: null)
                .CheckDates(latest)
                .Then(taken => known.TryAdd(taken, time));
        });

    /// <summary>
    /// Takes the lists that a client has kept in its <see cref="VaultGridClientOptions.LearnedDirectory"/>, if they verify.
    /// </summary>
    public void TakeLearned(string directory, DateTimeOffset time) => new LearnedFolder(directory).Teach(this, time);

    /// <summary>Pins the successors of the newest Root that is known.</summary>
    /// <param name="trusted">Roots, oldest first, that came by a way you trust: never the grid's bundle.</param>
    public Outcome<TrustedAuthorities> PinLaterRoots(AuthorityBundle trusted) => Update(known => known.PinLaterRoots(trusted));

    /// <summary>
    /// Verifies a certificate for a role under what is known now; time never falls below the highest that a CA has signed.
    /// </summary>
    public Outcome<RoleCertificate> Verify(RoleCertificate certificate, CertificateRole role, DateTimeOffset time) =>
        Verify(certificate, role, time, OverdueLists.Refused);

    /// <summary>The same for whoever asks for new lists or brings them, which must go on where the old ones have run out.</summary>
    /// <param name="certificate">The certificate, parsed.</param>
    /// <param name="role">The only role that is accepted.</param>
    /// <param name="time">Now.</param>
    /// <param name="overdue">Whether overdue lists are refused.</param>
    public Outcome<RoleCertificate> Verify(RoleCertificate certificate, CertificateRole role, DateTimeOffset time, OverdueLists overdue)
    {
        var known = Current;
        return ChainVerifier.Verify(certificate, role, known, time > known.HighestSignedTime ? time : known.HighestSignedTime, overdue);
    }

    /// <summary>Takes what is new in the <see cref="File"/>. Its lists may be older than those that the grid gave.</summary>
    internal Refusal? TakeFile(DateTimeOffset time)
    {
        if (File is null)
            return null;
        if (!ClientFiles.BundleIn(File).Is(out var bundle, out var refusal) || !PinLaterRoots(bundle).Is(out _, out refusal))
            return refusal;
        _ = Take(bundle, time);
        return null;
    }

    private Outcome<TrustedAuthorities> Update(Func<TrustedAuthorities, Outcome<TrustedAuthorities>> change)
    {
        while (true)
        {
            var before = Current;
            if (!change(before).Is(out var after, out var refusal))
                return refusal;
            if (ReferenceEquals(Interlocked.CompareExchange(ref _current, after, before), before))
                return after;
        }
    }
}
