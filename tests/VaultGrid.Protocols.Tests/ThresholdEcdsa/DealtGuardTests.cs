using VaultGrid.Crypto.Groups;
using VaultGrid.Protocols.Sessions;
using VaultGrid.Protocols.Tests.Dealing;
using VaultGrid.Protocols.Tests.Dkls;
using VaultGrid.Protocols.ThresholdEcdsa;

namespace VaultGrid.Protocols.Tests.ThresholdEcdsa;

/// <summary>What the holders of a dealt key refuse of a coordinator, of a dealer, and of each other when the key is moved.</summary>
public sealed class DealtGuardTests
{
    private static readonly IReadOnlyList<ThresholdShare> Key = DealtKeys.Of(3, 2);

    [Theory]
    [InlineData(0, null, RefusalCode.RequestConflict)]
    [InlineData(1, null, RefusalCode.RequestConflict)]
    [InlineData(0, 31, RefusalCode.InputMalformed)]
    [InlineData(1, 31, RefusalCode.InputMalformed)]
    public void Presignature_goes_on_only_for_an_approved_digest(int place, int? length, RefusalCode code)
    {
        using var network = new SigningNetwork(Key, [1, 3], SigningNetwork.Approve(), prepared: true);
        network.Prepare();
        var approved = length is null ? null : SigningNetwork.Approve(digest: new byte[length.Value]);

        Faults.AssertNamesNobody(network.Runs[place].Receive(new(EcdsaRound.Go, [], approved, DealtKeys.Random)).Fault, code);
    }

    [Fact]
    public void Step_takes_no_second_request_and_its_message_is_no_signature()
    {
        using var network = new SigningNetwork(Key, [1, 3], SigningNetwork.Approve());
        var opening = network.Runs[0].Opening[0];

        var (_, fault) = network.Runs[1].Receive(new(opening.Round, [opening], SigningNetwork.Approve(), DealtKeys.Random));

        Faults.AssertNamesNobody(fault, RefusalCode.RequestConflict);
        Four.AssertRefused("holds no signature", EcdsaResult.Read(opening).Refusal);
    }

    [Fact]
    public void Share_that_was_damaged_in_memory_signs_nothing_and_fails_its_check()
    {
        using var last = Import(Key[2].Statement, Key[2].Shares).Value;
        using var network = new SigningNetwork([Key[0], last], [1, 3], SigningNetwork.Approve(), prepared: true);
        network.Prepare();
        foreach (var share in last.Statement.Table.HeldBy(3))
            last.Shares.Share(share).Bytes.Span[^1] ^= 1;

        Assert.Null(network.Go());

        Assert.IsType<SessionFault.Enclave>(network.Fault);
        Four.AssertRefused("not the one that was published", last.Check(DealtKeys.Random).Refusal);
    }

    [Fact]
    public void Statement_with_a_false_proof_is_not_imported()
    {
        var bytes = Key[0].Statement.Bytes.ToArray();
        bytes[^1] ^= 1;

        Four.AssertRefused("does not hold", Import(DealStatement.Parse(bytes).Value, Key[0].Shares).Refusal);
    }

    [Fact]
    public void Statement_that_is_cut_or_has_no_scalar_is_malformed()
    {
        var bytes = Key[0].Statement.Bytes.ToArray();
        byte[] noScalar = [.. bytes[..^32], .. Enumerable.Repeat((byte)0xff, 32)];

        Assert.All([bytes[..1], noScalar], wrong => Four.AssertRefused("not the statement", DealStatement.Parse(wrong).Refusal));
    }

    [Fact]
    public void Deal_whose_modulus_is_too_short_is_not_imported()
    {
        var table = DealtKeys.Table(9, 9);
        SecretScalar[] shares = [.. Enumerable.Range(0, table.ShareCount).Select(_ => PrimeGroup.Secp256k1.RandomSecret(DealtKeys.Random))];
        var statement = Dealer.Publish(table, DealtKeys.Paillier, shares, new byte[32], DealtKeys.Random);
        using var own = new ShareSet(1, [.. shares.Select((share, place) => table.Holds(1, place) ? share : null)]);

        Four.AssertRefused("too short", Import(statement, own).Refusal);
    }

    [Fact]
    public void Statement_that_was_damaged_in_memory_fails_the_check()
    {
        using var part = Import(DealStatement.Parse(Key[0].Statement.Bytes).Value, Key[0].Shares).Value;
        ((GroupElement[])part.Statement.Chain)[0] = PrimeGroup.Secp256k1.Generator;

        Four.AssertRefused("does not hold", part.Check(DealtKeys.Random).Refusal);
    }

    [Fact]
    public void Export_takes_only_ciphertexts_that_give_the_key()
    {
        var key = DealtKeys.Of(3, 3);
        var header = Holders.Header(KeyExport.Name, [1, 2, 3]);
        KeyExport[] parties = [.. key.Select((share, place) => KeyExport.Of(share, header, place, new(share.Paillier, 0)).Value)];
        var first = parties[0].Contribute([], DealtKeys.Random).Value;
        var second = parties[1].Contribute(first, DealtKeys.Random).Value;
        byte[] outOfRange = [.. second[..^1], (byte)~second[^1]];

        Assert.Null(parties[2].Recover(second).Refusal);
        Four.AssertRefused("don't fit", parties[1].Contribute([1], DealtKeys.Random).Refusal);
        foreach (var wrong in new[] { [1], outOfRange, first })
            Four.AssertRefused("don't fit", parties[2].Recover(wrong).Refusal);
    }

    private static Outcome<ThresholdShare> Import(DealStatement statement, ShareSet set)
    {
        using var shares = set.Export();
        using var primes = DealtKeys.Paillier.Export();
        return ThresholdShare.Import(statement, set.Cluster, shares, primes, PaillierModulusSize.UnsafeBits2048, DealtKeys.Random);
    }
}
