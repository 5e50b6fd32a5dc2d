using VaultGrid.Crypto;

namespace VaultGrid.Model.Tests;

/// <summary>Draws freezes and lifts, and compares what is forbidden with a plain set of what is frozen.</summary>
public sealed class FreezeSetTests
{
    private static readonly Hash256[] Keys = [Hash256.Sha256([1]), Hash256.Sha256([2])];
    private static readonly string?[] Subjects = [null, "payouts", "screen"];
    private static readonly string[][] Askers =
    [
        [],
        ["payouts"],
        ["screen"],
        ["other", "payouts"],
    ];

    [Fact]
    public void A_freeze_stops_its_key_or_its_client_until_that_very_freeze_is_lifted()
    {
        var random = Seeded.New(out var seed, usual: Soak.IsOn ? null : 1);
        var policies = Keys.ToDictionary(key => key, _ => TestGrid.Policy(KeyId.Parse("treasury"), 1, []));
        var frozen = new HashSet<(Hash256 Key, string? Client)>();
        var signed = new List<KeyFreeze>();
        for (var step = 0; step < Soak.Cases(1000); step++)
        {
            var key = random.GetItems(Keys, 1)[0];
            var client = random.GetItems(Subjects, 1)[0];
            var lifts = policies[key].Lifts;
            if (frozen.Remove((key, client)))
            {
                // Lifting the first round once more must take no later lift back.
                policies[key] = policies[key] with { Lifts = lifts.Lifting(client, lifts.Next(client).Round).Lifting(client, 0) };
            }
            else
            {
                frozen.Add((key, client));
                signed.Insert(random.Next(signed.Count), new KeyFreeze(key, lifts.Next(client), "a leak"));
            }

            var stored = FreezeSet.Of(signed);
            var kept = Keys.Aggregate(stored, (set, each) => set.WithoutLifted(each, policies[each]));
            foreach (var clients in Askers)
            {
                var isStopped = frozen.Contains((key, null)) || clients.Any(name => frozen.Contains((key, name)));
                Assert.True(isStopped == (stored.InForce(key, policies[key]).Forbids(clients) is not null), seed);
                Assert.True(isStopped == (kept.OfKey(key).Forbids(clients) is not null), seed);
            }
        }
    }
}
