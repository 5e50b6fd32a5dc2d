namespace VaultGrid.Enclave.Tests;

/// <summary>A dealt key with one thing wrong, before its import, during it and afterwards.</summary>
public sealed class DealGuardTests
{
    [Fact]
    public async Task A_part_is_taken_whole_by_a_member_whose_wrap_key_waits_and_is_checked_while_in_use()
    {
        await using var site = new ThresholdGrid(clusters: 3);
        await site.StartAsync();
        var (node, port) = (site.First(1), site.First(1).Inside);
        var deal = await TestDeal.DrawAsync(site.Grid, [node, site.First(2)], threshold: 2);
        var (import, document) = (deal.Import(node.Id.Cluster), deal.Document(node.Id.Cluster));
        var cut = document with { Manifest = document.Manifest[..^1] };

        await node.RefusesAsync(RefusalCode.InputMalformed, import with { Document = import.Document[..^1] });
        await node.RefusesAsync(
            RefusalCode.InputMalformed,
            site.Grid.Approved(deal.Request with { Manifest = DealManifest.HashOf(cut.Manifest.Span) }, cut.ToBytes())
        );
        await node.RefusesAsync(RefusalCode.InputMalformed, import with { Document = cut.ToBytes() }, "not the one that it names");
        await site.First(3)
            .RefusesAsync(
                RefusalCode.RequestCluster,
                site.Grid.Approved(deal.Request with { Clusters = ClusterSet.Of(1, 2, 3) }, document.ToBytes()),
                "no part"
            );
        using (port.Showing(state => state with { Membership = TestGrid.Membership([2]) }))
            await node.RefusesAsync(RefusalCode.NodeNotMember, import);

        var (request, before) = (RequestDocument.Of(deal.Request), port.State);
        PlantedKey.Into(node, deal);
        var key = port.Key(deal.Key);
        Refused.With(RefusalCode.EnclaveBusy, port.Keys.Imports.Import(request, deal.Request, import, null, before));
        Refused.With(
            RefusalCode.StateConflict,
            port.Keys.Imports.Import(request, deal.Request, import, new CheckedKey(key), before with { WrapKeys = [] })
        );

        using (Moment.Closed(key.Threshold!.Share))
            await node.RefusesAsync(RefusalCode.KeyBroken, new CheckKeyCall(deal.Key), "destroyed");
        Assert.True(key.Threshold.Share.TryTake(out var lease));
        var shares = CorePort.Field<object?[]>(CorePort.Field<object>(lease.Value.Share, "_shares"), "_shares");
        using (lease)
        using (Moment.Decayed(CorePort.Field<SecretBytes>(shares.OfType<object>().First(), "_bytes")))
            await node.RefusesAsync(RefusalCode.KeyBroken, new CheckKeyCall(deal.Key), "published");
    }

    [Fact]
    public async Task A_part_opens_with_the_manifest_that_its_birth_names_for_this_key_and_these_clusters()
    {
        await using var site = new ThresholdGrid(clusters: 2);
        await site.StartAsync();
        var (deal, cluster) = (await site.PlantAsync(threshold: 2), new ClusterId(1));
        var (evidence, manifest) = (site.First(1).Inside.Key(deal.Key).Evidence, deal.Manifest.ToBytes());

        Refused.With(RefusalCode.RequestMalformed, Open(evidence.Birth.Request[..^1], manifest));
        Refused.With(RefusalCode.InputMalformed, Open(RequestDocument.Of(site.Grid.CreateKey(deal.Policy)).Utf8, manifest), "another kind");
        Refused.With(RefusalCode.InputMalformed, Open(evidence.Birth.Request, manifest, part: [1]), "do not fit");
        Refused.With(
            RefusalCode.InputMalformed,
            Open(RequestDocument.Of(deal.Request with { Manifest = deal.Key }).Utf8, manifest),
            "was approved"
        );
        Refused.With(
            RefusalCode.InputMalformed,
            Open(RequestDocument.Of(deal.Request with { Clusters = ClusterSet.Of(1, 3) }).Utf8, manifest),
            "different clusters"
        );
        Refused.With(RefusalCode.InputMalformed, Approved(manifest[..^1]));
        Refused.With(RefusalCode.InputMalformed, Approved((deal.Manifest with { KeyId = KeyId.Parse("other") }).ToBytes()), "another key");
        Refused.With(RefusalCode.InputMalformed, Approved((deal.Manifest with { Statement = deal.Manifest.Statement[..^1] }).ToBytes()));

        Outcome<DealtShare> Approved(byte[] named) =>
            Open(RequestDocument.Of(deal.Request with { Manifest = DealManifest.HashOf(named) }).Utf8, named);

        Outcome<DealtShare> Open(ReadOnlyMemory<byte> request, byte[] brought, byte[]? part = null)
        {
            using var secret = SecretBytes.Take(part ?? deal.PartOf(cluster));
            using var stored = DealtShare.Pack(brought, secret);
            return DealtShare.Open(stored, evidence with { Birth = evidence.Birth with { Request = request } }, cluster);
        }
    }
}
