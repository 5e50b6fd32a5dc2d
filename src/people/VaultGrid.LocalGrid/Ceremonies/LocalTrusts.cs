using System.Security.Cryptography;
using VaultGrid.Model.Certificates;

namespace VaultGrid.LocalGrid;

/// <summary>Writes Trusts of a grid on this machine, has operators sign them and HSMs seal them, through the relay.</summary>
public sealed class LocalTrusts
{
    private readonly ITrustGrid _grid;

    internal LocalTrusts(ITrustGrid grid) => _grid = grid;

    /// <summary>The id of a new chain.</summary>
    public static TrustId NewChain() => TrustId.FromRandom(RandomNumberGenerator.GetBytes(16));

    /// <summary>The id of a new Domain.</summary>
    public static DomainId NewDomain() => DomainId.FromRandom(RandomNumberGenerator.GetBytes(16));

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
        var request = RequestDocument.Of(
            new BootstrapTrustRequest
            {
                Id = LocalRequests.NewId(),
                Cluster = cluster,
                Policy = admins.Hash(),
                Revocations = grid.Requests.Revocations,
                Expires = grid.Requests.Expires,
                Purpose = "first start",
                Trust = body.Hash,
                Replaces = null,
            }
        );
        _ = await grid.Requests.DoAsync(request, body.Bytes.ToArray(), admins.Quorum, cancellationToken).ConfigureAwait(false);
        return chain;
    }

    /// <summary>A node's public keys for a chain.</summary>
    public async Task<TrustHsm> HsmAsync(TrustId chain, NodeId node, CancellationToken cancellationToken)
    {
        var status = Steps.Done(
            await _grid.NewHsmKeyAsync(chain, new HsmKeyRequest(node, "p256"), cancellationToken).ConfigureAwait(false),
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

    /// <summary>Files a Trust with the signatures of some operators.</summary>
    public async Task<TrustStatus> FileAsync(TrustBody body, IEnumerable<LocalOperator> signers, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(signers);
        var trust = Trust.Of(body);
        foreach (var signer in signers)
            trust = Steps.Done(trust.With(signer.Sign(body)), "a signature");
        return Steps.Done(
            await _grid.FileTrustAsync(new TrustSubmission(trust.ToBytes()), cancellationToken).ConfigureAwait(false),
            "filing the Trust"
        );
    }

    /// <summary>Files, signs and has it sealed.</summary>
    /// <exception cref="LocalGridException">It was refused.</exception>
    public async Task<Trust> MakeAsync(TrustBody body, IEnumerable<LocalOperator> signers, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(body);
        _ = await FileAsync(body, signers, cancellationToken).ConfigureAwait(false);
        var status = Steps.Done(
            await _grid.SealTrustAsync(body.Hash, new TrustSealing(), cancellationToken).ConfigureAwait(false),
            $"sealing Trust {body.Number}"
        );
        return Steps.Done(Trust.Parse((status.Document ?? default).Span, new CertificateCache()), $"Trust {body.Number}");
    }
}
