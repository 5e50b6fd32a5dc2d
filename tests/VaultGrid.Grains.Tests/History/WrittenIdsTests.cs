using VaultGrid.Silo.History;

namespace VaultGrid.Grains.Tests.History;

public sealed class WrittenIdsTests
{
    private static readonly DateTimeOffset Start = new(2030, 1, 1, 0, 0, 0, TimeSpan.Zero);

    [Fact]
    public void Nothing_that_was_written_is_new_in_whatever_order_it_came_and_what_comes_later_is()
    {
        var ids = new WrittenIds(At(0), At(1000), capacity: 8);
        Guid[] written = [.. Enumerable.Range(0, 200).Select(number => At((number * 37 % 101) - 10)), At(5000), Guid.AllBitsSet];
        for (var count = 1; count <= written.Length; count++)
        {
            ids.Add(written[count - 1]);
            Assert.DoesNotContain(written[..count], ids.IsNew);
            Assert.True(ids.IsNew(At(100)));
        }
    }

    private static Guid At(int seconds) => Guid.CreateVersion7(Start.AddSeconds(seconds));
}
