using System.Globalization;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using VaultGrid.Crypto.Merkle;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Client;

/// <summary>A merged log as it is verified or exported: what it is said to be, the ends that enclaves signed, then its entries.</summary>
/// <param name="Log">Size, root and chains.</param>
/// <param name="Ends">The heads that enclaves signed, for those that answered.</param>
/// <param name="Entries">The entries, read as they are asked for; a refusal is the last.</param>
public sealed record AuditSource(
    AuditLogStatus Log,
    IReadOnlyList<SignedAuditEnd> Ends,
    IAsyncEnumerable<Outcome<AuditEntryStatus>> Entries
)
{
    /// <summary>Where <see cref="Entries"/> begin. What lies before is taken as verified.</summary>
    public AuditStart Start { get; init; } = AuditStart.Beginning;

    /// <summary>Asks a grid: first the enclaves for their ends, then the log, so that it must reach them.</summary>
    public static Task<Outcome<AuditSource>> AskAsync(IVaultGrid grid, ClusterId cluster, CancellationToken cancellationToken) =>
        AskAsync(grid, cluster, AuditStart.Beginning, cancellationToken);

    /// <summary>The same for the entries from <paramref name="start"/> on: <see cref="FindEndAsync"/> of an earlier export.</summary>
    public static async Task<Outcome<AuditSource>> AskAsync(
        IVaultGrid grid,
        ClusterId cluster,
        AuditStart start,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(grid);
        ArgumentNullException.ThrowIfNull(start);
        var nonce = RandomNumberGenerator.GetBytes(32);
        if (!(await grid.GetAuditLogAsync(cluster, cancellationToken)).Is(out var before, out var refusal))
            return refusal;
        var ends = new List<SignedAuditEnd>();
        foreach (var chain in before.Chains)
        {
            // A node that was replaced, retired or is down can't sign; what stands in for it is told as unconfirmed.
            if (!(await grid.GetAuditHeadAsync(chain.Node, nonce, cancellationToken)).Is(out var said, out _))
                continue;
            if (
                RoleCertificate.Parse(said.Certificate.Span).Is(out var certificate, out _)
                && new Hash256(certificate.Key.SpkiHash.Span) == chain.Chain
            )
                ends.Add(new SignedAuditEnd(chain.Chain, said.Statement, said.Signature, nonce));
        }

        if (!(await grid.GetAuditLogAsync(cluster, cancellationToken)).Is(out var log, out refusal))
            return refusal;
        if (log.Cluster != cluster)
            return new Refusal(RefusalCode.AuditTampered, $"the grid answered with the log of cluster {log.Cluster}, not of {cluster}");
        if (log.Size < start.Size)
            return new Refusal(RefusalCode.AuditTruncated, $"the log has {log.Size} entries, and had {start.Size} when it was exported");
        return new AuditSource(log, ends, EntriesAsync(grid, log, start.Size, cancellationToken)) { Start = start };
    }

    /// <summary>
    /// Reads the entries, and answers where the next export begins; <c>audit.tampered</c> unless they lead to the log's root. It checks no
    /// signature.
    /// </summary>
    /// <param name="onEntry">Gets each entry in turn.</param>
    public async Task<Outcome<AuditStart>> FindEndAsync(Func<AuditEntryStatus, Task>? onEntry = null)
    {
        var (tree, chains) = (MerkleAccumulator.At(Start.Size, Start.Edge), Start.Chains.ToDictionary());
        await foreach (var next in Entries)
        {
            if (!next.Is(out var entry, out var refusal))
                return refusal;
            var bytes = entry.ToEntry().ToBytes();
            tree.Append(AuditLog.Leaf(entry.Chain, bytes));
            chains[entry.Chain] = (entry.Number, AuditEntry.HashOf(bytes));
            if (onEntry is not null)
                await onEntry(entry);
        }

        return (tree.Size, tree.Root) == (Log.Size, Log.Root)
            ? new AuditStart(tree.Size, tree.Edge, chains)
            : new Refusal(RefusalCode.AuditTampered, $"the entries from position {Start.Size} on don't lead to the log's Merkle root");
    }

    /// <summary>
    /// Verifies certificates, chains, signatures, Merkle root, checkpoints and ends, in constant memory; <c>audit.tampered</c>,
    /// <c>audit.truncated</c>. Which chains there are is the log's own word: compare them with pins (<see cref="AuditCoverage"/>).
    /// </summary>
    public async Task<Outcome<AuditVerdict>> VerifyAsync(TrustedAuthorities trusted)
    {
        if (Log.Chains.Count == 0)
            return new Refusal(RefusalCode.AuditTruncated, $"the log has no entries of any node of cluster {Log.Cluster}");
        var verifier = new AuditLogVerifier(Start);
        foreach (var chain in Log.Chains)
        {
            // As of its issue: what a node signed while its certificate counted stays signed.
            var device = RoleCertificate
                .Parse(chain.Certificate.Span)
                .Then(certificate => ChainVerifier.VerifyAsOf(certificate, CertificateRole.Device, trusted, certificate.NotBefore));
            if (device.Then(verifier.Add).Refusal is { } untrusted)
                return untrusted with { Detail = $"node {chain.Node}: {untrusted.Detail}" };
            if ((device.Value.Identity.Node, device.Value.Key.Hash) != (chain.Node, chain.Chain) || chain.Node.Cluster != Log.Cluster)
                return new Refusal(
                    RefusalCode.AuditTampered,
                    $"the log {chain.Chain} of node {chain.Node} in cluster {Log.Cluster} has another certificate, of {device.Value.Identity}"
                );
        }

        foreach (var end in Ends)
        {
            if (verifier.Expect(end.Chain, end.Statement.Span, end.Signature.Span, end.Nonce.Span).Refusal is { } unsigned)
                return unsigned;
        }

        var unseen = Log.Chains.Where(chain => chain.Number > 0).Select(chain => chain.Chain).Except(Start.Chains.Keys).ToHashSet();
        await foreach (var next in Entries)
        {
            if (
                next.Then(entry =>
                    verifier.Take(entry.Position, entry.Chain, entry.ToEntry().ToBytes(), (entry.Signature ?? default).Span)
                ).Refusal is
                { } broken
            )
                return broken;
            unseen.Remove(next.Value.Chain);
        }

        List<string> findings =
        [
            .. Log.Chains.Where(chain => chain.Finding is not null).Select(chain => $"node {chain.Node}: {chain.Finding}"),
        ];
        if (!verifier.End(Log.Size, Log.Root).Is(out _, out var refusal))
            return refusal with { Detail = string.Join("; ", findings.Prepend(refusal.Detail)) };
        if (Log.Chains.FirstOrDefault(chain => unseen.Contains(chain.Chain)) is { } empty)
            return new Refusal(RefusalCode.AuditTruncated, $"node {empty.Node}: all {empty.Number} entries are missing");
        return new AuditVerdict(
            verifier.Size,
            verifier.Root,
            verifier.Checkpoints,
            [.. Log.Chains.Where(chain => Ends.All(end => end.Chain != chain.Chain)).Select(chain => chain.Node)],
            findings
        );
    }

    private static async IAsyncEnumerable<Outcome<AuditEntryStatus>> EntriesAsync(
        IVaultGrid grid,
        AuditLogStatus log,
        ulong from,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var taken = from;
        for (var after = from == 0 ? null : from.ToString(CultureInfo.InvariantCulture); taken < log.Size; )
        {
            if (
                !(
                    await grid.ListAuditAsync(log.Cluster, new PageQuery { After = after, Limit = PageQuery.LimitMax }, cancellationToken)
                ).Is(out var page, out var refusal)
            )
            {
                yield return refusal;
                yield break;
            }

            foreach (var entry in page.Items)
            {
                // What was merged since is another verification's.
                if (taken++ == log.Size)
                    yield break;
                yield return entry;
            }

            if (page.Next is null)
                yield break;
            after = page.Next;
        }
    }
}

/// <summary>The head of an enclave's chain, signed with a nonce.</summary>
public sealed record SignedAuditEnd(
    Hash256 Chain,
    ReadOnlyMemory<byte> Statement,
    ReadOnlyMemory<byte> Signature,
    ReadOnlyMemory<byte> Nonce
);

/// <summary>A log whose entries verify.</summary>
/// <param name="Entries">How many there are.</param>
/// <param name="Root">Their Merkle root.</param>
/// <param name="Checkpoints">How many checkpoints that enclaves noted fit.</param>
/// <param name="Unconfirmed">The nodes that did not sign the end of their chain.</param>
/// <param name="Findings">Where the grid could not follow an enclave; the log is whole only where there are none.</param>
public sealed record AuditVerdict(
    ulong Entries,
    Hash256 Root,
    int Checkpoints,
    IReadOnlyList<NodeId> Unconfirmed,
    IReadOnlyList<string> Findings
);
