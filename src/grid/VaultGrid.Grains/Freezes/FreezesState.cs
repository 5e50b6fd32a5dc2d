namespace VaultGrid.Grains.Freezes;

/// <summary>What a <see cref="FreezesGrain"/> remembers. A change that changes nothing answers the same object.</summary>
[GenerateSerializer, Alias("vg.freezes.state.v1")]
internal sealed record FreezesState
{
    [Id(0)]
    public ImmutableArray<FreezeReport> All { get; init; } = [];

    public static FreezeReport ReportOf(KeyFreeze freeze, ClusterId cluster, DateTimeOffset since) =>
        new(freeze.Key, cluster, new GivenFreeze(freeze.ToString()), since);

    public IEnumerable<FreezeReport> Of(Hash256 key) => All.Where(report => report.Key == key);

    public FreezeReport? Find(KeyFreeze freeze) => Of(freeze.Key).FirstOrDefault(report => report.Freeze.Read().Mark == freeze.Mark);

    /// <summary>The first signer's freeze stays, unless the policy lists them no more: new holders might then not take it.</summary>
    public FreezesState With(KeyFreeze freeze, ClusterId cluster, KeyPolicy policy, DateTimeOffset now) =>
        Find(freeze) switch
        {
            null => this with { All = All.Add(ReportOf(freeze, cluster, now)) },
            var known when FreezeCheck.Under(policy, known.Freeze.Read()).Refusal is null => this,
            var known => this with { All = All.Replace(known, ReportOf(freeze, cluster, known.Since)) },
        };

    public FreezesState WithoutLifted(Hash256 key, KeyPolicy policy)
    {
        var left = All.RemoveAll(report => report.Key == key && policy.Lifts.Contains(report.Freeze.Read().Mark));
        return left.Length == All.Length ? this : this with { All = left };
    }
}
