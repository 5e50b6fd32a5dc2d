namespace VaultGrid.Enclave.Tests;

/// <summary>Membership records that name devices, and what a stranger with a certificate of the real CA signs.</summary>
internal static class Pinning
{
    /// <summary>The record after another that names the devices of these nodes.</summary>
    public static async Task<MembershipRecord> RecordAsync(MembershipRecord? after, params IReadOnlyList<TestNode> nodes)
    {
        var keys = new List<Hash256>();
        foreach (var node in nodes)
            keys.Add((await node.StatusAsync()).DeviceKey);
        var record = TestGrid.Membership([.. nodes.Select(node => node.Id.Index)], after, nodes[0].Id.Cluster.Number);
        return record with { Devices = NamedDevices.Of(keys) };
    }

    public static PerformCall Change(this TestGrid grid, MembershipRecord record) =>
        grid.Approved(grid.ChangeMembership(record, record.Predecessor, record.Cluster.Number), record.ToUtf8());

    /// <summary>Has nodes of one cluster take the next record, which names their devices.</summary>
    public static async Task<MembershipRecord> PinAsync(params IReadOnlyList<TestNode> nodes)
    {
        var record = await RecordAsync(nodes[0].Inside.State.Membership, nodes);
        var change = nodes[0].Grid.Change(record);
        foreach (var node in nodes)
            await node.AskAsync(change);
        return record;
    }

    public static LyingDevice Stranger(this TestGrid grid, string node)
    {
        var id = NodeId.Parse(node);
        return new(grid.Leaf(grid.Clusters[(int)id.Cluster.Number - 1], Model.Certificates.CertificateIdentity.Device(id)));
    }

    /// <summary>A record that says that a device carried an approved request out.</summary>
    public static ApprovedRecord Witnesses(this LyingDevice device, PerformCall call, DateTimeOffset time)
    {
        var signature = device.SignBytes(ApprovedRecord.Statement(call.Request.Span, call.Document.Span, time));
        return new ApprovedRecord(call.Request, call.Approvals, call.Document, time, device.Certificate, signature);
    }

    public static async Task<ApprovedRecord> RecordOfAsync(this TestNode node, PerformCall call) =>
        Assert.IsType<Performed.Recorded>(await node.AskAsync(call)).Record;

    public static async Task LearnFromAsync(this TestNode learner, TestNode teacher) =>
        await learner.AskAsync(new LearnCall(await teacher.AskAsync(new RecordsCall())));
}
