using System.Globalization;

namespace VaultGrid.Simulation;

/// <summary>A step has dice of its own, by its name and number. So it does the same when others are left out.</summary>
internal sealed record Step(StepKind Kind, int Number)
{
    public override string ToString() => $"{Kind.Name}:{Number}";
}

/// <summary>A life, written as <c>SEED</c> or <c>SEED/STEP,STEP…</c>. With its steps it stays the same when the tables change.</summary>
internal sealed record Plan(int Seed, IReadOnlyList<Step> Steps)
{
    private const int Length = 16;

    public Setup Setup => Setup.Of(Seed);

    /// <summary>Each seed switches kinds off: a fault that takes three of one kind is rare where all kinds compete.</summary>
    public static Plan Draw(int seed)
    {
        if (KeyPlans.Has(seed))
            return KeyPlans.Draw(seed);
        var dice = new Dice((ulong)seed).For("plan");
        var (work, mishaps) = (Urn(StepKinds.Work, kinds: 5), Urn(StepKinds.Mishaps, kinds: dice.Between(2, 5)));
        work.AddRange(StepKinds.Work.Where(kind => kind.IsInEveryLife && kind.Fits(Setup.Of(seed))));
        return new Plan(
            seed,
            [.. Enumerable.Range(1, Length).Select(number => new Step(dice.Of(number > 1 && dice.Below(5) < 2 ? mishaps : work), number))]
        );

        List<StepKind> Urn(IEnumerable<StepKind> table, int kinds) =>
            dice.Some(kinds, table.Where(kind => kind.Fits(Setup.Of(seed))).SelectMany(kind => Enumerable.Repeat(kind, kind.Weight)));
    }

    /// <exception cref="FormatException">The message says what is wrong.</exception>
    public static Plan Parse(string text)
    {
        var parts = text.Split('/', 2);
        var seed = Number(parts[0]);
        return parts is [_, var steps]
            ? new Plan(
                seed,
                [.. steps.Split(',', StringSplitOptions.RemoveEmptyEntries).Select((step, place) => ParseStep(step, place, Setup.Of(seed)))]
            )
            : Draw(seed);
    }

    public Plan Without(Step step) => this with { Steps = [.. Steps.Where(other => !ReferenceEquals(other, step))] };

    public override string ToString() => $"{Seed}/{string.Join(',', Steps)}";

    private static Step ParseStep(string text, int place, Setup setup)
    {
        var parts = text.Split(':', 2);
        var kinds = StepKinds.Work.Concat(StepKinds.Mishaps).Where(kind => kind.Fits(setup)).ToList();
        var found = kinds.Find(kind => kind.Name == parts[0])
            ?? throw new FormatException(
                $"a {setup.Name} has no step '{parts[0]}'; its steps are {string.Join(", ", kinds.Select(kind => kind.Name))}"
            );
        return new Step(found, parts is [_, var number] ? Number(number) : place + 1);
    }

    private static int Number(string text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : throw new FormatException($"'{text}' is no number from 0 to {int.MaxValue}");
}
