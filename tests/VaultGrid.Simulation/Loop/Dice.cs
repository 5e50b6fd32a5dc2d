namespace VaultGrid.Simulation;

/// <summary>SplitMix64. Unlike <see cref="Random"/>, it costs nothing to seed, and neighbouring seeds have nothing in common.</summary>
internal sealed class Dice(ulong seed)
{
    private readonly ulong _seed = seed;
    private ulong _draws;

    /// <summary>Dice for one purpose, which don't depend on how often others were thrown.</summary>
    public Dice For(string purpose) => purpose.Aggregate(this, (dice, letter) => dice.For(letter));

    public Dice For(long number) => new(Mix(Mix(_seed) + (ulong)number));

    public int Below(int bound) => (int)(Next() % (ulong)bound);

    public int Between(int least, int most) => least + Below(most - least + 1);

    public bool OneIn(int cases) => Below(cases) == 0;

    public T Of<T>(params IReadOnlyList<T> choices) => choices[Below(choices.Count)];

    /// <summary>So many of the choices, in their order.</summary>
    public List<T> Some<T>(int count, IEnumerable<T> choices)
    {
        var kept = choices.ToList();
        while (kept.Count > count)
            kept.RemoveAt(Below(kept.Count));
        return kept;
    }

    public void Fill(Span<byte> bytes)
    {
        for (var i = 0; i < bytes.Length; i++)
            bytes[i] = (byte)Next();
    }

    private static ulong Mix(ulong value)
    {
        value = (value ^ (value >> 30)) * 0xbf58476d1ce4e5b9;
        value = (value ^ (value >> 27)) * 0x94d049bb133111eb;
        return value ^ (value >> 31);
    }

    private ulong Next() => Mix(_seed + (++_draws * 0x9e3779b97f4a7c15));
}
