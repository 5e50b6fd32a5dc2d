using System.Security.Cryptography;
using System.Text;
using Xunit.Sdk;
using Xunit.v3;

namespace VaultGrid.Testing;

/// <summary>
/// Orders classes and their tests by the seed in <c>VAULTGRID_ORDER</c>. A place depends on the seed and the name alone, so a seed gives
/// the same order in any checkout, and to any selection of tests. xUnit's own order depends on the checkout's path.
/// </summary>
public sealed class ShuffledOrder : ITestCaseOrderer, ITestCollectionOrderer
{
    private static readonly string? Seed = Environment.GetEnvironmentVariable("VAULTGRID_ORDER");

    public IReadOnlyCollection<TTestCase> OrderTestCases<TTestCase>(IReadOnlyCollection<TTestCase> testCases)
        where TTestCase : notnull, ITestCase => Shuffle(testCases, test => test.TestCaseDisplayName);

    // A collection's name ends with an id that is made of the path.
    public IReadOnlyCollection<TTestCollection> OrderTestCollections<TTestCollection>(IReadOnlyCollection<TTestCollection> testCollections)
        where TTestCollection : ITestCollection =>
        Shuffle(testCollections, collection => collection.TestCollectionDisplayName.Split(" (id: ")[0]);

    private static List<T> Shuffle<T>(IEnumerable<T> items, Func<T, string> name) =>
        [.. items.OrderBy(item => BitConverter.ToUInt64(SHA256.HashData(Encoding.UTF8.GetBytes($"{Seed} {name(item)}"))))];
}
