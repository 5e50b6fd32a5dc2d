using VaultGrid.Client;
using VaultGrid.Crypto;
using VaultGrid.Enclave.Contracts;
using VaultGrid.LocalGrid;
using VaultGrid.Model;
using VaultGrid.Model.Certificates;
using static VaultGrid.Cli.Tests.Lying.DomainDesk;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>A client names a Domain by its id, and the relay serves another Domain of that id, which the attacker can open.</summary>
public sealed class PinnedDomainTests(LyingGrid grid) : LyingGridTest(grid)
{
    private readonly DomainId _id = LocalTrusts.NewDomain();

    private DomainDesk Desk => new(User);

    private string Encrypt => $"echo salaries > secret && vaultgrid encrypt --domain {_id} secret secret.vault {As("keeper")}";

    [Fact]
    public async Task Operator_CA_cannot_serve_a_Domain_under_a_chain_of_its_own()
    {
        await CreateAsync("");
        using var thief = Real.Ceremony.Operator(99);
        var (chain, node) = (LocalTrusts.NewChain(), Node(2, 1));
        var body = LocalTrusts.Write(null, chain, [await Real.Trusts.HsmAsync(chain, node, Cancel)], [thief], quorum: 1);
        Serve(await ForgeAsync(await Real.Trusts.MakeAsync(body, [thief], Cancel), node, users: null));

        await User.FailAsync(Encrypt, $"lineage {chain} is not pinned");
        await User.FailAsync($"vaultgrid domain verify {_id}", $"lineage {chain} is not pinned");
        Assert.Contains(
            "not verified",
            (await User.RunAsync($"unset VAULTGRID_PINS; vaultgrid key show {_id}")).Error,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Operator_CA_cannot_serve_a_chain_of_its_own_under_the_pinned_id()
    {
        var chain = (await CreateAsync("")).Trust.Body.Id;
        using var thief = Real.Ceremony.Operator(98);
        var (node, enclave) = (Node(2, 1), Silo.Enclave(Node(2, 1)));
        var hsm = TrustHsm.Parse((await enclave.AskAsync(new ChainKeyCall(chain, WrapKeyKind.P256), Cancel)).Value.Span, new()).Value;
        var body = LocalTrusts.Write(null, chain, [hsm], [thief], quorum: 1);
        var signed = Trust.Of(body).With(thief.Sign(body)).Value;
        var trust = Trust.Parse((await enclave.AskAsync(new SealTrustCall(signed.ToBytes(), [], []), Cancel)).Value.Span, new()).Value;
        Serve(await ForgeAsync(trust, node, users: null));

        await User.FailAsync(Encrypt, "not with the pinned");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Relay_CA_cannot_serve_a_twin_of_a_Domain_that_lists_its_users(bool listsUsersToo)
    {
        var real = await CreateAsync("--user keeper.pem");
        Serve(await ForgeAsync(real.Trust, Node(1, 1), listsUsersToo ? real.Keys.Users : null));

        await User.FailAsync(Encrypt, "than the pinned one");
    }

    [Fact]
    public async Task Relay_cannot_serve_a_revision_before_the_pinned_one()
    {
        var first = await CreateAsync("--user keeper.pem");
        await User.RunAsync($"vaultgrid domain rotate {_id} --new-master {As("keeper")}");
        Serve(first);

        await User.FailAsync(Encrypt, "and the pins have 2");
    }

    [Fact]
    public async Task Another_client_takes_a_Domain_by_id_once_it_has_pinned_its_file()
    {
        await User.RunAsync("cp \"$VAULTGRID_PINS\" other.pins");
        await CreateAsync("--user keeper.pem");
        User.Environment[GridPins.Variable] = User.PathOf("other.pins");

        await User.FailAsync(Encrypt, "pins add --trust");
        await User.RunAsync("vaultgrid pins add --trust operator.trust");
        await User.FailAsync(Encrypt, "pins add --domain");
        await User.RunAsync("vaultgrid pins add --domain real.json");
        await User.RunAsync(Encrypt);
    }

    private async Task<Domain> CreateAsync(string options)
    {
        var chain = await Desk.ChainAsync("operator");
        await Desk.ClientAsync("keeper", $"--claim {_id}=all");
        await User.RunAsync($"vaultgrid key create {_id} --custody domain --chain {chain} {options} --out real.json {As("keeper")}");
        return Desk.Read("real.json");
    }

    // The silo takes a thief's call straight to an HSM, past the grain that knows the id.
    private async Task<Domain> ForgeAsync(Trust trust, NodeId node, DomainUsers? users)
    {
        var claims = ClientClaims.Of([new DomainClaim(_id, DomainOperations.All)]).Value;
        var (certificate, key) = Real.Ceremony.Certify(CertificateIdentity.Client("thief").Value, claims);
        using var signing = key;
        using var answerKey = P256AgreementKey.Generate();
        var parameters = new DomainParameters.Create(MasterKeyKind.Aes256, "", trust.Hash, trust.Hash) { Users = users };
        var body = new CallBody
        {
            Action = parameters.Action,
            Target = new CallTarget.OfDomain(_id),
            Cluster = node.Cluster,
            Parameters = CallBody.HashOf(parameters.ToBytes()),
            Expires = DateTimeOffset.FromUnixTimeSeconds(TimeProvider.System.GetUtcNow().ToUnixTimeSeconds()) + CallBody.LongestLife,
            Nonce = Guid.NewGuid().ToByteArray(),
            AnswerKey = answerKey.PublicKey.Bytes.ToArray(),
        }.ToBytes();
        var call = new SignedCall(body, certificate.Der, key.SignStatement(CallBody.Statement(body)));
        var made = await Silo.Enclave(node).AskAsync(new CreateDomainCall(call, parameters.ToBytes()), Cancel);
        return SealedKeys.Parse(made.Value.Span, new()).Value.Under(trust);
    }

    private void Serve(Domain domain) => Relay.Change($"GET /domains/{_id}", status => status["document"] = Hex.Encode(domain.ToBytes()));
}
