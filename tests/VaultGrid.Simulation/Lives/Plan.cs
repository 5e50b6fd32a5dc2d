using System.Globalization;

namespace VaultGrid.Simulation;

/// <summary>A step has dice of its own, by its name and number. So it does the same when others are left out.</summary>
internal sealed record Step(StepKind Kind, int Number)
{
    public override string ToString() => $"{Kind.Name}:{Number}";
}

/// <summary>A life, written as <c>SEED[+FEATURE…][/STEP,STEP…]</c>. The seed draws what is left out.</summary>
internal sealed record Plan(int Seed, Setup Setup, IReadOnlyList<Step> Steps)
{
    public static Plan Draw(int seed) => Draw(seed, Setup.Draw(seed));

    /// <exception cref="FormatException">The message says what is wrong.</exception>
    public static Plan Parse(string text)
    {
        var parts = text.Split('/', 2);
        var head = parts[0].Split('+', 2);
        var seed = Number(head[0]);
        var setup = head is [_, var features] ? Setup.Parse(features) : Setup.Draw(seed);
        return parts is [_, var steps] ? Of(seed, setup, steps.Split(',', StringSplitOptions.RemoveEmptyEntries)) : Draw(seed, setup);
    }

    public Plan Without(IEnumerable<Step> steps) =>
        this with
        {
            Steps = [.. Steps.Except<Step>(steps, ReferenceEqualityComparer.Instance)],
        };

    public override string ToString() => $"{Seed}+{Setup}/{string.Join(',', Steps)}";

    /// <summary>The seed alone, where today's tables draw this plan from it.</summary>
    public string ToShortString() => ToString() == Draw(Seed).ToString() ? $"{Seed}" : ToString();

    private static Plan Draw(int seed, Setup setup)
    {
        var dice = new Dice((ulong)seed).For("plan");
        var isKeyPlan = setup is { IsShared: true, HasWallet: false } && dice.OneIn(4);
        return Of(seed, setup, isKeyPlan ? KeyPlans.Draw(dice) : DrawSteps(setup, dice));
    }

    // Each seed switches kinds off: a fault that takes three of one kind is rare where all kinds compete.
    private static List<string> DrawSteps(Setup setup, Dice dice)
    {
        var length = setup is { HasWallet: true, IsOneSite: true } ? dice.Of(20, 20, 20, 40, 40, 40, 40, 40, 80, 200) : 16;
        var mishapCount = setup.HasWallet ? dice.Of(0, 2, 4, 8) + (length / 25) : 6;
        var work = Urn(StepKinds.Work, _ => 60);
        var mishaps = Urn(StepKinds.Mishaps, kind => 6 * kind.Weight);
        return
        [
            .. Enumerable.Range(0, length).Select(_ => dice.Of(mishaps is not [] && dice.Below(length) < mishapCount ? mishaps : work)),
        ];

        List<string> Urn(IEnumerable<StepKind> table, Func<StepKind, int> percent) =>
            [
                .. from kind in table
                let own = dice.For(kind.Name)
                where kind.Fits(setup) && (kind.IsInEveryLife || own.Below(100) < percent(kind))
                from name in Enumerable.Repeat(kind.Name, kind.Weight * own.Of(1, 1, 3))
                select name,
            ];
    }

    private static Plan Of(int seed, Setup setup, IEnumerable<string> steps) =>
        new(seed, setup, [.. steps.Select((step, place) => ParseStep(step, place, setup))]);

    private static Step ParseStep(string text, int place, Setup setup)
    {
        var parts = text.Split(':', 2);
        var kinds = StepKinds.Work.Concat(StepKinds.Mishaps).Where(kind => kind.Fits(setup)).ToList();
        var found = kinds.Find(kind => kind.Name == parts[0])
            ?? throw new FormatException(
                $"{setup} has no step '{parts[0]}'; its steps are {string.Join(", ", kinds.Select(kind => kind.Name))}"
            );
        return new Step(found, parts is [_, var number] ? Number(number) : place + 1);
    }

    private static int Number(string text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : throw new FormatException($"'{text}' is no number from 0 to {int.MaxValue}");
}
