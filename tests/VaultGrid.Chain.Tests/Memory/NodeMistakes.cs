using VaultGrid.Testing.Chains;

namespace VaultGrid.Chain.Tests;

internal static class NodeMistakes
{
    public static async Task ErrsOnceAsync<T>(this MemoryNode node, WrongAnswer kind, Func<Task<T>> ask, T wrong)
    {
        var truth = await ask();
        Assert.NotEqual(wrong, truth);
        node.AnswerWronglyOnce(kind);
        Assert.Equal((wrong, truth), (await ask(), await ask()));
    }
}
