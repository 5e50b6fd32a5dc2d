namespace VaultGrid.Enclave.Tests;

/// <summary>Only shared keys sign raw digests for a client's own call. A dealt key's policy that has both never meant that.</summary>
public sealed class DigestCallTests
{
    [Fact]
    public async Task Dealt_key_signs_no_raw_digest_for_a_permitted_client()
    {
        await using var site = new ThresholdGrid(clusters: 2);
        await site.StartAsync();
        var client = new SharedClient(site.Grid);
        var deal = await site.PlantAsync(2, policy: name =>
            TestGrid.Policy(KeyId.Parse(name), 2, site.Grid.Admins, null, "m/0/*") with
            {
                Algorithms = [SigningAlgorithm.EcdsaSecp256k1],
                Permissions = [client.May(KeyOperations.Sign)],
            }
        );

        var call = client.Sign(deal.Key, new SigningSubject.Message(SigningAlgorithm.EcdsaSecp256k1, new byte[32], null), "m/0/7");
        var session = await TestSession.PlanAsync(site, deal, ["1/1", "2/1"], new PerformCall(call.ToBytes(), [], default));

        await site["1/1"].RefusesAsync(RefusalCode.InputUnsupported, session.Opening);
    }
}
