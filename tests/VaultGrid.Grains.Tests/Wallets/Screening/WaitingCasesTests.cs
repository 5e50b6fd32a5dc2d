namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>What a screener reads while cases keep waiting.</summary>
public sealed class WaitingCasesTests
{
    private readonly List<ScreeningStatus> _stored = [.. Enumerable.Range(1, 600).Select(number => Case(2 * number))];
    private readonly SteppedClock _clock = new();
    private readonly WaitingCases _waiting;
    private int _read;

    public WaitingCasesTests() => _waiting = new WaitingCases(ListAsync, _clock);

    [Fact]
    public async Task Poll_reads_only_the_new_case_and_a_review_one_page()
    {
        await ReviewAsync(times: 2);
        _stored.Add(Case(2000));
        _read = 0;

        Assert.Equal(_stored, (await _waiting.ListAsync()).Value);
        Assert.Equal(1, _read);
        await ReviewAsync(times: 1);
        Assert.Equal(new PageQuery().Limit + 2, _read);
    }

    [Fact]
    public async Task Reviews_find_a_case_that_was_stored_out_of_turn_and_drop_a_decided_one()
    {
        await ReviewAsync(times: 2);
        _stored.Insert(500, Case(1001));
        _stored.RemoveAt(300);

        await ReviewAsync(times: 600 / new PageQuery().Limit);

        Assert.Equal(_stored, (await _waiting.ListAsync()).Value);
    }

    private static ScreeningStatus Case(int number) =>
        new()
        {
            Id = default,
            State = ScreeningStates.Waiting,
            Screeners = [],
            Sheet = default,
            Effects = [],
            Asked = default,
            Verdicts = [],
            Cursor = $"{number:D6}",
        };

    private async Task ReviewAsync(int times)
    {
        for (var done = 0; done < times; done++)
        {
            _clock.Seconds += 5;
            Assert.Null((await _waiting.ListAsync()).Refusal);
        }
    }

    private Task<Outcome<Page<ScreeningStatus>>> ListAsync(ScreeningQuery query)
    {
        var later = _stored.FindAll(one => string.CompareOrdinal(one.Cursor, query.After) > 0);
        var items = later.Take(query.Limit).ToList();
        _read += items.Count;
        return Task.FromResult<Outcome<Page<ScreeningStatus>>>(
            new Page<ScreeningStatus>(items, later.Count > items.Count ? items[^1].Cursor : null)
        );
    }

    private sealed class SteppedClock : TimeProvider
    {
        public long Seconds { get; set; }

        public override long TimestampFrequency => 1;

        public override long GetTimestamp() => Seconds;
    }
}
