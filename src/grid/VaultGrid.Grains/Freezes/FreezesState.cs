namespace VaultGrid.Grains.Freezes;

/// <summary>What a <see cref="FreezesGrain"/> remembers. A change that changes nothing answers the same object.</summary>
[GenerateSerializer, Alias("vg.freezes.state.v1")]
internal sealed record FreezesState
{
    private const int MaxEarlier = 256;

    [Id(0)]
    public ImmutableArray<FreezeReport> All { get; init; } = [];

    public static FreezeReport ReportOf(KeyFreeze freeze, ClusterId cluster, DateTimeOffset since) =>
        new(freeze.Key, cluster, new GivenFreeze(freeze.ToString()), since);

    public IEnumerable<FreezeReport> Of(Hash256 key) => All.Where(report => report.Key == key);

    /// <summary>The freeze that stands for the subject of this one.</summary>
    public FreezeReport? Find(KeyFreeze freeze) => Of(freeze.Key).LastOrDefault(report => report.Mark().HasSubjectOf(freeze.Mark));

    /// <summary>True where the holders are brought a freeze of that subject whose round is no lower.</summary>
    public bool Covers(KeyFreeze freeze) => Find(freeze)?.Freeze.Read().Mark.Covers(freeze.Mark) == true;

    /// <summary>Each freeze that is new outdates the lifts that were written before it, whichever round it has.</summary>
    public FreezesState With(KeyFreeze freeze, ClusterId cluster, KeyPolicy policy, DateTimeOffset now)
    {
        var report = ReportOf(freeze, cluster, now);
        if (Find(freeze) is not { } known)
            return this with { All = All.Add(report) };
        if (freeze.Mark.Payee is not null)
            return Covers(freeze) ? this : this with { All = All.Replace(known, report) };
        ImmutableArray<Hash256> earlier = [.. known.Repeated?.Earlier ?? [], HashOf(known.Newest())];
        if (earlier.Contains(HashOf(freeze)))
            return this;

        // In one round the first signer's stays, unless the policy lists them no more: new holders might then not take it.
        var held = known.Freeze.Read();
        var isKept = held.Mark == freeze.Mark ? FreezeCheck.Under(policy, held).Refusal is null : held.Mark.Covers(freeze.Mark);
        var round = Math.Min(Math.Max(freeze.Mark.Round, known.Mark().Round + 1), policy.Lifts.HighestRound(freeze.Mark.Client));
        var next = report with
        {
            Freeze = isKept ? known.Freeze : report.Freeze,
            Repeated = new RepeatedFreeze(report.Freeze, round, [.. earlier.TakeLast(MaxEarlier)]),
        };
        return this with { All = All.Replace(known, next) };
    }

    public FreezesState WithoutLifted(Hash256 key, KeyPolicy policy)
    {
        var left = All.RemoveAll(report => report.Key == key && report.Mark().IsEndedBy(policy));
        return left.Length == All.Length ? this : this with { All = left };
    }

    private static Hash256 HashOf(KeyFreeze freeze) => Hash256.Sha256(Convert.FromBase64String(freeze.ToString()));
}
