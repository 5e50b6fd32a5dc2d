namespace VaultGrid.Client.Tests;

public sealed class ListingTests
{
    [Theory]
    [InlineData("a", "a"), InlineData("a", "b", "a")]
    public async Task Listing_is_refused_when_a_cursor_repeats(params string[] cursors)
    {
        var next = new Queue<string>(cursors);

        var listed = await Listing.AllAsync(_ => Task.FromResult<Outcome<Page<int>>>(new Page<int>([1], next.Dequeue())), new PageQuery());

        Assert.Contains("repeats a cursor", Refused(RefusalCode.GridUnverified, listed), StringComparison.Ordinal);
    }
}
