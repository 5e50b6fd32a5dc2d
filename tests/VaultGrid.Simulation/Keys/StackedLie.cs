using VaultGrid.Grains.SharedKeys;
using VaultGrid.Model.Wire;

namespace VaultGrid.Simulation;

/// <summary>
/// A node has approvals of two changes on top of a policy that was rejected, or never approved. It tells the other nodes that it has
/// carried both out, and for a while shows the silo that history.
/// </summary>
internal static class StackedLie
{
    public static async Task PlayAsync(Scene scene, Dice dice)
    {
        var (estate, key) = (scene.Estate, scene.Key.Key);
        var told = await ToldKey.AskAsync(estate.Home, key);
        var clusters = told.Nodes.Select(node => node.Cluster.Number).Distinct().Order().ToList();
        var inForce = KeyPolicy.Parse(told.Evidence.Policy.Span).Value;
        var stacked = StackedChanges.On(inForce, key, estate.Admins.Papers, clusters.Count > 1 ? ClusterSet.Of(clusters) : null);
        if (dice.OneIn(2))
            await RejectAsync(estate, stacked.Loose);

        var liar = estate.Liar;
        Setbacks.Unless(liar is { IsUp: true, IsMember: true, Intercept: null }, "the liar is away, or tells another lie");
        var records = stacked.Approved.Select(change => Witnessed(change, liar, estate.Admins.Papers.In(TimeSpan.Zero))).ToList();
        var lesson = new WireWriter();
        new LearnCall(records).Write(lesson);
        foreach (var honest in estate.Enclaves.Where(enclave => enclave != liar && enclave.IsUp))
            _ = honest.Answer(EnclaveCallKind.Learn, lesson.Written);
        scene.World.Reach(Mark.GapForged);

        ReadOnlyMemory<byte> history = EnclaveDocuments.Of(told.Evidence.WithLater(records));
        await scene.Mishaps.LastAsync($"node {liar.Node} shows changes that it never carried out", dice, lies =>
            liar.Intercept = lies ? (kind, answer) => kind == EnclaveCallKind.DescribeKey ? history : answer : null
        );
    }

    private static async Task RejectAsync(Estate estate, PerformCall change)
    {
        var grid = estate.Home.Grid;
        var filed = await grid.SubmitAsync(new RequestSubmission(change.Request, change.Document), default).OrSetback();
        foreach (var no in estate.Admins.Papers.Admins.Take(2).Select(admin => admin.Reject(filed.Hash)))
            await grid.RejectAsync(filed.RequestId, new(no.Certificate, no.Signature, Rejections.Reason), default).OrSetback();
    }

    private static ApprovedRecord Witnessed(PerformCall change, SimulatedEnclave liar, DateTimeOffset now)
    {
        var signed = liar.Sign(ApprovedRecord.Statement(change.Request.Span, change.Document.Span, now));
        return new ApprovedRecord(change.Request, change.Approvals, change.Document, now, signed.Certificate, signed.Signature);
    }
}
