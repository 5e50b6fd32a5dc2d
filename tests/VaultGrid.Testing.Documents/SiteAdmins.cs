using VaultGrid.Model.Certificates;

namespace VaultGrid.Testing;

/// <summary>
/// The administrators of each site: admin/11 to admin/13 at site 1, and so on, two of whom are a quorum. The people in the keys' own
/// policies are others: those of the <see cref="TestGrid"/>.
/// </summary>
public sealed class SiteAdmins
{
    private const int Quorum = 2;

    private readonly TestGrid _grid;
    private readonly List<(IReadOnlyList<ForgedCertificate> People, KeyPolicy Policy)> _sites = [];

    /// <param name="grid">The CAs.</param>
    /// <param name="areOwn">False gives every site the administrators of <paramref name="grid"/>.</param>
    public SiteAdmins(TestGrid grid, bool areOwn)
    {
        _grid = grid;
        foreach (var site in Enumerable.Range(1, grid.Clusters.Count))
        {
            var people = areOwn
                ?
                [
                    .. Enumerable
                        .Range((10 * site) + 1, 3)
                        .Select(number => grid.Leaf(grid.AdminCa, CertificateIdentity.Admin((uint)number))),
                ]
                : grid.Admins;
            _sites.Add((people, TestGrid.Policy(KeyId.Provisioning, Quorum, people)));
        }
    }

    public IReadOnlyList<ForgedCertificate> PeopleOf(int site) => _sites[site - 1].People;

    public KeyPolicy PolicyOf(int site) => _sites[site - 1].Policy;

    /// <summary>A request with the approvals of a quorum of these sites; without any, of all whose policy it names.</summary>
    public PerformCall Approved(Request request, byte[]? document = null, params int[] sites)
    {
        var named = SiteApprovals.SitesOf(request).Select(site => site.Policy).ToList();
        var approving =
            sites.Length > 0 ? [.. sites.Select(site => _sites[site - 1])] : _sites.FindAll(site => named.Contains(site.Policy.Hash()));
        if (approving.Count == 0)
            return _grid.Approved(request, document);
        var written = RequestDocument.Of(request);
        var people = approving.SelectMany(site => site.People.Take(Quorum)).Distinct();
        return new PerformCall(written.Utf8, [.. people.Select(admin => _grid.Approve(written, admin))], document);
    }
}
