using System.Security.Cryptography;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Simulation;

/// <summary>Makes a symmetric Domain on the home site's nodes, rotates it, and keeps its files as the manual says.</summary>
internal sealed class DomainOwner
{
    private readonly Estate _estate;
    private readonly TlsIdentity _identity;
    private readonly KnownAuthorities _authorities;
    private readonly DomainClient _client;
    private readonly List<Domain> _files = [];

    public DomainOwner(Estate estate)
    {
        var papers = estate.Admins.Papers;
        var client = papers.Leaf(papers.RelayCa, CertificateIdentity.Client("payroll").Value);
        client.More.Add((VaultGridOid.ClientClaims, false, ClientClaims.Of([new DomainClaim(Id, DomainOperations.All)]).Value.ToDer()));
        _estate = estate;
        _identity = TlsIdentity
            .FromPem(PemEncoding.WriteString("CERTIFICATE", client.Der), client.Key.ExportPkcs8PrivateKeyPem(), [])
            .Value;
        _authorities = new(TrustedAuthorities.Of(estate.Admins.Authorities, World.Clock.GetUtcNow()).Value);
        Grid = estate.Home.GridFor(_identity.Certificate.Identity, World.Clock);
        _client = NewClient();
    }

    public DomainId Id { get; } = DomainId.FromRandom(RandomNumberGenerator.GetBytes(16));

    /// <summary>Every revision that a call has answered.</summary>
    public IReadOnlyList<Domain> Files => _files;

    /// <summary>The newest master key that the owner was told of, when it was asked for, and whether all nodes were well then.</summary>
    public (uint Version, TimeSpan Asked, bool WasCalm) Newest { get; private set; } = (1, default, true);

    private IVaultGrid Grid { get; }

    private World World => _estate.World;

    public DomainClient NewClient() => new(Grid.Trusts, _identity, _authorities, World.Clock);

    public Task<IKey> OpenAsync() =>
        new KeyDirectory(Grid, _identity, _authorities, World.Clock).OpenAsync(new KeyReference.OfDomain(Id), default).OrSetback();

    public async Task CreateAsync()
    {
        var (chain, papers) = (TrustId.FromRandom(RandomNumberGenerator.GetBytes(16)), _estate.Admins.Papers);
        var hsms = new List<TrustHsm>();
        foreach (var enclave in _estate.Home.Enclaves)
        {
            var made = await Grid.Trusts.NewHsmKeyAsync(chain, new HsmKeyRequest(enclave.Node, "p256"), default).OrSetback();
            hsms.Add(HsmKey.Parse(made.Document.Span, new()).Value.Hsm);
        }

        var signer = papers.Leaf(papers.OperatorCa, CertificateIdentity.Operator(1));
        var body = TrustBody.Create(null, chain, hsms, [signer.Parsed], 1).Value;
        var signature = ((ECDsa)signer.Key).SignData(
            OperatorSignature.Statement(body.Hash),
            HashAlgorithmName.SHA256,
            DSASignatureFormat.Rfc3279DerSequence
        );
        var signed = Trust.Of(body).With(new OperatorSignature(signer.Parsed, signature)).Value;
        await Grid.Trusts.FileTrustAsync(new TrustSubmission(signed.ToBytes()), default).OrSetback();
        await Grid.Trusts.SealTrustAsync(body.Hash, new TrustSealing(), default).OrSetback();
        _files.Add(await _client.CreateAsync(Id, MasterKeyKind.Aes256, "", chain, default).OrSetback());
    }

    /// <summary>Writes the next revision: mostly with a new master key, and at times without the old ones.</summary>
    public async Task RotateAsync(Dice dice)
    {
        if (_estate.HasForgotten)
            await HandBackAsync();
        var asked = World.Now;
        var before = await _client.GetAsync(Id, default).OrSetback();
        var next = await _client.RotateAsync(before, !dice.OneIn(4), dice.OneIn(2) ? before.Keys.Current.Version : 0, default).OrSetback();
        _files.Add(next);
        World.Trace.Tell($"the Domain is at revision {next.Keys.Revision}, with master key {next.Keys.Current.Version}");
        if (next.Keys.Current.Version > Newest.Version)
            Newest = (next.Keys.Current.Version, asked, !_estate.Troubles.AnySince(asked, Part.Grid));
    }

    // A grid that has them, or something newer, refuses them.
    private async Task HandBackAsync()
    {
        _ = await Grid.Trusts.FileTrustAsync(new TrustSubmission(_files[^1].Trust.ToBytes()), default);
        _ = await Grid.Trusts.StoreDomainAsync(new DocumentSubmission(_files[^1].ToBytes()), default);
    }
}
