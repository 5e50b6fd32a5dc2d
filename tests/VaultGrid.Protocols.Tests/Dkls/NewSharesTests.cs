using VaultGrid.Crypto.Groups;
using VaultGrid.Protocols.Dkls;
using VaultGrid.Protocols.Repair;
using VaultGrid.Protocols.Tests.Dealing;
using VaultGrid.Protocols.Tests.Repair;

namespace VaultGrid.Protocols.Tests.Dkls;

/// <summary>Shares from every kind of ceremony sign for the addresses that the key had at its birth.</summary>
public sealed class NewSharesTests
{
    private static readonly Hash256 Ceremony = Tagged.Hash("test", []);

    // Each size is reshared to the next, so each is also the result of a resharing.
    [Theory]
    [InlineData(3, 1, 4, 1, (3 * 3) + 6, 0)]
    [InlineData(4, 1, 7, 2, 3 * 6, 35)]
    [InlineData(7, 2, 3, 1, 3, 3 * 35)]
    [ByChance]
    public async Task Every_set_signs_after_generation_refresh_repair_and_resharing(
        int n,
        int f,
        int nextN,
        int nextF,
        int ofFew,
        int ofSeven
    )
    {
        var random = Seeded.New(out var seed);
        TestContext.Current.TestOutputHelper?.WriteLine(seed);
        var (keys, nextKeys, judge) = (new DeviceKeys(n, f), new DeviceKeys(nextN, nextF), new EcdsaJudge());
        var born = Ceremonies.Generate(PrimeGroup.Secp256k1, n, f, random).Run().Shares;
        var account = KeyOf(born).ExtendedPublicKey!.Derive(0, 7).Value.PublicKey;
        AllSign(born);

        var refresh = DealingCeremony.Refresh(KeyOf(born), Ceremony, keys.Roster);
        var refreshed = new CeremonyRun(refresh, keys, keys, random) { Old = born }
            .Run()
            .Shares;
        AllSign(refreshed);

        var repaired = refreshed.Keys.ToDictionary(lost => lost, Repair);
        AllSign(repaired);

        var reshare = DealingCeremony.Reshare(KeyOf(repaired), Ceremony, keys.Roster, nextKeys.Roster);
        AllSign(
            new CeremonyRun(reshare, keys, nextKeys, random) { Old = repaired }
                .Run()
                .Shares
        );
        Assert.Equal(ofFew + Soak.Cases(ofSeven), await judge.AssertAllAsync());

        KeyShare Repair(PartyIndex lost)
        {
            var helpers = refreshed.Keys.Where(index => index != lost).OrderBy(index => index.Value).Take(f + 1);
            return RepairTests.Run(RepairSession.Of(KeyOf(refreshed), lost, [.. helpers], Ceremony).Value, refreshed, keys).Value;
        }

        void AllSign(Dictionary<PartyIndex, KeyShare> shares)
        {
            using var holders = new Holders(shares).Linked([.. Enumerable.Range(1, shares.Count)]);
            foreach (var signers in holders.SetsToTry())
            {
                using var session = new Session(holders, signers, Session.NewRequest("m/0/7")).RunUpTo(DklsRound.Part);
                var digest = new Hash256(session.Request!.Message);
                judge.Add(account, digest, EcdsaParts.Sum(session.Parts, digest).Value.Signature);
            }
        }
    }

    private static SharedKey KeyOf(Dictionary<PartyIndex, KeyShare> shares) => shares.Values.First().Key;
}
