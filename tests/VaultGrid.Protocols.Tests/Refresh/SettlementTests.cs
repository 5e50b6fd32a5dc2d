using VaultGrid.Protocols.Refresh;

namespace VaultGrid.Protocols.Tests.Refresh;

/// <summary>
/// A coordinator shows each honest receiver whatever it likes of what was said, and f liars sign whatever helps. Then the liars fall
/// silent, and an honest coordinator brings everybody everybody's last answer.
/// </summary>
[Long]
public sealed class SettlementTests
{
    // What the silo's coordinator allows for, less the exchange that only halts.
    private const int Exchanges = 11;

    private static readonly Hash256[] Outcomes = [default, Hash256.Sha256([1]), Hash256.Sha256([2])];
    private static readonly Hash256 OfAnotherRequest = Hash256.Sha256([3]);

    [Theory, InlineData(4, 1, 3000), InlineData(5, 1, 500), InlineData(7, 2, 500)]
    [ByChance]
    public void Honest_receivers_reach_one_outcome_without_the_liars_whatever_was_done_to_them(int parties, int faulty, int runs)
    {
        var (random, ends) = (Seeded.New(out var seed), new HashSet<bool>());
        for (var run = 0; run < Soak.Cases(runs, usually: 500); run++)
        {
            var world = new World(ThresholdParameters.Of(parties, faulty).Value, random);
            for (var acts = random.Next(12 * parties); acts > 0; acts--)
                world.Mislead();
            for (var exchange = 0; exchange < Exchanges; exchange++)
                world.Exchange();

            var outcomes = world.Honest.Select(receiver => receiver.Outcome).Union(world.Provable.Cast<Hash256?>()).ToList();
            Assert.True(outcomes is [not null], $"run {run} of {seed} ends with {string.Join(", ", outcomes)}");
            Assert.True(
                outcomes[0] == default(Hash256) || world.Sealers(outcomes[0]!.Value) > faulty,
                $"run {run} of {seed}: too few shares"
            );
            ends.Add(outcomes[0] == default(Hash256));
        }

        Assert.Equal(2, ends.Count);
    }

    [Fact]
    public void Liars_alone_open_no_round()
    {
        var receivers = ThresholdParameters.Of(4, 1).Value;
        var first = new Settlement(receivers, new PartyIndex(1), []).Hear([]);

        var next = first.Hear([new(new PartyIndex(4), SettlementStep.Prepared, uint.MaxValue, default)]);

        Assert.Equal(1u, Assert.Single(next.Kept).Round);
    }

    private sealed class World
    {
        private readonly ThresholdParameters _receivers;
        private readonly Random _random;
        private readonly HashSet<SettlementWord> _said = [];

        // The ceremony has left each receiver without a share, with one, or with a vote. All have voted in another request before.
        public World(ThresholdParameters receivers, Random random)
        {
            (_receivers, _random) = (receivers, random);
            PartyIndex[] honest = [.. receivers.Indices.SkipLast(receivers.Faulty)];
            foreach (var receiver in honest)
            {
                if (Outcomes[((int[])[0, 1, 1, 1, 2])[random.Next(5)]] is var version && version != default)
                    _said.Add(new(receiver, SettlementStep.Sealed, 0, version));
            }

            Honest = [.. honest.Select(receiver => new Settlement(receivers, receiver, [.. Left(receiver)]))];
            _said.UnionWith(Honest.SelectMany(receiver => receiver.Kept));
            _said.UnionWith(receivers.Indices.Select(receiver => new SettlementWord(receiver, SettlementStep.Voted, 0, OfAnotherRequest)));
        }

        public Settlement[] Honest { get; }

        /// <summary>The outcomes that the liars could show a certificate or a decision of.</summary>
        public IEnumerable<Hash256> Provable =>
            _said
                .Where(word => word.Step is SettlementStep.Voted or SettlementStep.Committed && word.Outcome != OfAnotherRequest)
                .Where(word => !Liars.Contains(word.Receiver))
                .GroupBy(word => (word.Round, word.Outcome))
                .Where(same => same.Count() + _receivers.Faulty >= _receivers.CertificateQuorum)
                .Select(same => same.Key.Outcome);

        private IEnumerable<PartyIndex> Liars => _receivers.Indices.TakeLast(_receivers.Faulty);

        public int Sealers(Hash256 version) =>
            _said.Count(word => word.Step == SettlementStep.Sealed && word.Outcome == version && !Liars.Contains(word.Receiver));

        // One receiver is shown a few kinds of words, most of each, and the liars' words of those kinds.
        public void Mislead()
        {
            var kinds = _random
                .GetItems<SettlementWord>([.. _said], _random.Next(1, 4))
                .Select(word => word with { Receiver = default })
                .ToList();
            var shown = _said.Where(word => kinds.Contains(word with { Receiver = default }) && _random.Next(8) > 0);
            var lies = kinds.SelectMany(kind => Liars.Select(liar => kind with { Receiver = liar })).Where(_ => _random.Next(4) > 0);
            Show(_random.Next(Honest.Length), [.. shown, .. lies]);
        }

        public void Exchange()
        {
            SettlementWord[] answers = [.. Honest.SelectMany(receiver => receiver.Kept)];
            for (var who = 0; who < Honest.Length; who++)
                Show(who, answers);
        }

        private void Show(int who, SettlementWord[] words)
        {
            Honest[who] = Honest[who].Hear(words);
            _said.UnionWith(Honest[who].Kept);
            Assert.InRange(Honest[who].Kept.Count, 0, (2 * _receivers.Parties) + 4);
        }

        private List<SettlementWord> Left(PartyIndex receiver)
        {
            var own = _said.Where(word => word.Receiver == receiver).ToList();
            if (own is not [var seal] || Sealers(seal.Outcome) + _receivers.Faulty < _receivers.CertificateQuorum || _random.Next(2) == 0)
                return own;
            var step = _random.Next(2) == 0 ? SettlementStep.Sealed : SettlementStep.Voted;
            return
            [
                seal with
                {
                    Step = SettlementStep.Voted,
                },
                .. _said.Where(word => word.Outcome == seal.Outcome),
                .. Liars.Select(liar => seal with { Receiver = liar, Step = step }),
            ];
        }
    }
}
