using System.Security.Cryptography;
using VaultGrid.Model.Certificates;

namespace VaultGrid.LocalGrid;

/// <summary>Writes Trusts of a grid on this machine, and has its Bootstrap Trust sealed.</summary>
public sealed class LocalTrusts
{
    internal LocalTrusts(ITrustGrid grid) => Grid = grid;

    internal ITrustGrid Grid { get; }

    /// <summary>The id of a new chain.</summary>
    public static TrustId NewChain() => TrustId.FromRandom(RandomNumberGenerator.GetBytes(16));

    /// <summary>
    /// The chain of a grid's Bootstrap Trust, for the operators' own keys; where it has none, its administrators approve one of the first
    /// cluster's nodes.
    /// </summary>
    /// <exception cref="LocalGridException">It was refused.</exception>
    public static async Task<TrustId> BootstrapAsync(LocalVaultGrid grid, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(grid);
        var pages = Listing.PagesAsync(
            page => grid.Client.Trusts.ListTrustsAsync(page, cancellationToken),
            new TrustQuery { State = "signed" }
        );
        await foreach (var listed in pages.ConfigureAwait(false))
        {
            if (Steps.Done(listed, "the Trusts").Items.FirstOrDefault(trust => trust.Operators.Count == 0) is { } begun)
                return begun.Chain;
        }

        var (chain, cluster, admins) = (NewChain(), grid.Nodes[0].Id.Cluster, grid.Ceremony.AdminsPolicy);
        var hsms = await Task.WhenAll(
                grid.Nodes.Where(node => node.Id.Cluster == cluster).Select(node => grid.Trusts.HsmAsync(chain, node.Id, cancellationToken))
            )
            .ConfigureAwait(false);
        var body = Write(null, chain, hsms, [], 0);
        var request = grid.Requests.Bootstrap(body, cluster);
        _ = await grid.Requests.DoAsync(request, body.Bytes.ToArray(), admins.Quorum, cancellationToken).ConfigureAwait(false);
        return chain;
    }

    /// <summary>A node's public keys for a chain.</summary>
    public async Task<TrustHsm> HsmAsync(TrustId chain, NodeId node, CancellationToken cancellationToken)
    {
        var status = Steps.Done(
            await Grid.NewHsmKeyAsync(chain, new HsmKeyRequest(node, "p256"), cancellationToken).ConfigureAwait(false),
            $"the wrap key of node {node}"
        );
        return Steps.Done(HsmKey.Parse(status.Document.Span, new CertificateCache()), $"the wrap key of node {node}").Hsm;
    }

    /// <summary>Writes a Trust down.</summary>
    public static TrustBody Write(
        TrustBody? before,
        TrustId chain,
        IEnumerable<TrustHsm> hsms,
        IEnumerable<LocalOperator> operators,
        int quorum
    ) => Steps.Done(TrustBody.Create(before, chain, hsms, operators.Select(each => each.Certificate), quorum), "the Trust");
}
