namespace VaultGrid.Simulation;

/// <summary>Work that didn't get through. Amid mishaps that is no failure.</summary>
internal sealed class SetbackException(string why) : Exception(why);

internal static class Setbacks
{
    public static async Task<T> OrSetback<T>(this Task<Outcome<T>> call)
        where T : notnull => (await call).Is(out var answer, out var refusal) ? answer : throw new SetbackException(refusal.ToString());

    public static void Unless(bool isSo, string otherwise)
    {
        if (!isSo)
            throw new SetbackException(otherwise);
    }

    /// <summary>Null where the work got through.</summary>
    public static async Task<string?> WhyNot(this Task work)
    {
        try
        {
            await work;
            return null;
        }
        catch (SetbackException setback)
        {
            return setback.Message;
        }
    }
}
