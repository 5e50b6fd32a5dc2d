using VaultGrid.Crypto.Groups;
using VaultGrid.Protocols.Frost;
using VaultGrid.Protocols.Sessions;
using VaultGrid.Protocols.Tests.Dkls;
using static VaultGrid.Protocols.Tests.Dealing.Four;

namespace VaultGrid.Protocols.Tests.Frost;

/// <summary>The refusals of a signer and of an aggregator that no lie about a commitment or a share leads to.</summary>
public sealed class FrostGuardTests : IDisposable
{
    private static readonly SigningKey Root = SigningKey.Of(FrostSuite.Secp256k1, Key);

    private readonly NoncePool[] _pools = [new(Root.Suite, Shares[new(1)]), new(Root.Suite, Shares[new(2)])];

    [Fact]
    public void Session_for_a_path_without_a_key_does_not_open()
    {
        var hardened = Session.NewRequest("m/0'");
        var header = Holders.Header(FrostProtocol.Name, [1, 2], new SessionSubject.Request(hardened.Approval));

        AssertRefused("hardened", Open(header, 0, hardened).Refusal);
    }

    [Fact]
    public void Prepared_session_signs_for_no_path_without_a_key()
    {
        var header = Holders.Header(FrostProtocol.Name, [1, 2]);
        using var first = new SessionRun(Open(header, 0).Value);
        using var second = new SessionRun(Open(header, 1).Value);

        var (_, fault) = first.Receive(new(FrostProtocol.CommitmentRound, second.Opening, Session.NewRequest("m/0'"), Holders.Random));

        Faults.AssertNamesNobody(fault, RefusalCode.InputUnsupported);
    }

    [Fact]
    public void Session_whose_nonces_are_gone_signs_nothing()
    {
        using var signers = new ThreeSigners(Root.Suite.Name);
        signers.Pools[0].Burn(NonceCommitment.Parse(Group, signers.Commitments[0].Body).Value);

        Faults.AssertNamesNobody(signers.Step(0).Fault, RefusalCode.StateConflict);
    }

    [Fact]
    public void Session_that_has_signed_takes_no_further_round()
    {
        using var signers = new ThreeSigners(Root.Suite.Name);
        Assert.Null(signers.Step(0).Fault);

        var (_, fault) = signers.Runs[0].Receive(new(FrostProtocol.ShareRound, [], null, Holders.Random));

        Faults.AssertNamesNobody(fault, RefusalCode.RequestUnknown);
    }

    [Fact]
    public void Full_pool_opens_no_session()
    {
        while (_pools[0].Count < NoncePool.MaximumSize)
            _ = _pools[0].Prepare().Value;

        Assert.Equal(RefusalCode.EnclaveBusy, Open(Holders.Header(FrostProtocol.Name, [1, 2]), 0).Refusal?.Code);
    }

    [Fact]
    public void Share_of_another_group_names_its_signer()
    {
        var package = SigningPackage.Of([1], _pools.Select(pool => pool.Prepare().Value));
        var (session, foreign) = (SigningSession.Of(Root, package).Value, new SignatureShare(new(2), PrimeGroup.Ed25519.One));
        var named = new ProtocolFault.Cheated(new(2), ProtocolCheck.Encoding);

        Assert.Equal(named, session.Check(foreign));
        Assert.Equal(named, session.Aggregate([_pools[0].Sign(Root, package).Value, foreign]).Fault);
    }

    [Fact]
    public void Share_that_comes_twice_is_no_fault_of_the_enclave()
    {
        var package = SigningPackage.Of([1], _pools.Select(pool => pool.Prepare().Value));
        SignatureShare[] shares = [.. _pools.Select(pool => pool.Sign(Root, package).Value)];

        AssertRefused("more than one share", SigningSession.Of(Root, package).Value.Aggregate([.. shares, shares[0]]).Fault);
    }

    // Two shares of a polynomial of degree 2 are each right, and give another key.
    [Fact]
    public void Signature_of_good_shares_that_does_not_verify_is_withheld()
    {
        using var polynomial = SecretPolynomial.Random(Group, 2);
        var shares = Dealing.Ceremonies.Shares(polynomial, 4, 1);
        var key = SigningKey.Of(Root.Suite, shares[new(1)].Key);
        NoncePool[] pools = [new(key.Suite, shares[new(1)]), new(key.Suite, shares[new(2)])];
        var package = SigningPackage.Of([1], pools.Select(pool => pool.Prepare().Value));

        var signed = SigningSession.Of(key, package).Value.Aggregate([.. pools.Select(pool => pool.Sign(key, package).Value)]);

        AssertRefused("withheld", signed.Fault);
    }

    public void Dispose() => Array.ForEach(_pools, pool => pool.Dispose());

    private Outcome<SessionStep> Open(SessionHeader header, int place, ApprovedMessage? approved = null) =>
        FrostProtocol.Open(_pools[place], Key, asked => Root.Derive(asked.Path.Steps), header, place, Parties(1, 2), approved);
}
