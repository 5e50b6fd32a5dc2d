using VaultGrid.Grains.Signing;

namespace VaultGrid.Grains.Tests.Signing;

public sealed class PresignaturePoolTests
{
    private readonly List<Presignature> _discarded = [];
    private readonly PresignaturePool _pool;

    public PresignaturePoolTests() => _pool = new PresignaturePool(TimeProvider.System, _discarded.Add);

    [Fact]
    public void Each_is_handed_out_once_the_oldest_first()
    {
        var (first, second) = (Add("1/1 2/1"), Add("1/1 2/1"));
        Assert.Same(first, Take());
        Assert.Same(second, Take());
        Assert.Null(Take());
        Assert.Empty(_discarded);
    }

    [Fact]
    public void One_whose_signers_the_call_is_not_for_stays_for_others()
    {
        var (far, near) = (Add("1/1 2/1"), Add("1/2 1/3"));
        Assert.Same(near, _pool.Take(_ => false, node => node.Cluster.Number == 1));
        Assert.Null(_pool.Take(_ => false, node => node.Cluster.Number == 1));
        Assert.Same(far, Take());
        Assert.Equal(0, _pool.Count);
    }

    [Fact]
    public void Expired_and_spoiled_ones_are_discarded_on_the_way()
    {
        var (old, spoiled, good) = (Add("1/1 1/2", DateTimeOffset.UnixEpoch), Add("1/3 1/4"), Add("1/1 1/3"));
        Assert.Same(good, _pool.Take(With("1/4"), _ => true));
        Assert.Equal([old, spoiled], _discarded);
        Assert.Equal(0, _pool.Count);
    }

    [Fact]
    public void Pruning_leaves_the_sound_ones()
    {
        var (old, good, spoiled) = (Add("1/1 2/1", DateTimeOffset.UnixEpoch), Add("1/1 2/1"), Add("1/1 3/1"));
        _pool.Prune(With("3/1"));
        Assert.Equal([spoiled, old], _discarded);
        _pool.Prune(_ => true);
        Assert.Same(good, _discarded[^1]);
        Assert.Equal(0, _pool.Count);
    }

    private static Func<Presignature, bool> With(string node) => presignature => presignature.Signers.Contains(NodeId.Parse(node));

    private Presignature? Take() => _pool.Take(_ => false, _ => true);

    private Presignature Add(string signers, DateTimeOffset? until = null)
    {
        var plan = new SessionPlan("frost", 1, default, default, 1, SessionPurpose.Presign, default, []);
        var presignature = new Presignature(plan, SignerChoiceTests.NodesOf(signers), [], []);
        _pool.Add(presignature, until ?? DateTimeOffset.MaxValue);
        return presignature;
    }
}
