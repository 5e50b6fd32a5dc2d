namespace VaultGrid.Dpk.Tests;

public sealed class ListenerTests
{
    [Fact]
    public async Task It_reports_and_outlives_more_failures_than_it_has_connections()
    {
        var failures = 0;
        await using var listener = new DpkListener(
            AnyPort,
            Patience,
            (_, _) => throw new HttpRequestException(),
            _ => Interlocked.Increment(ref failures)
        );
        for (var call = 0; call <= DpkListener.ConnectionLimit; call++)
        {
            await using var stream = await Endpoints.ConnectAsync(listener.Endpoint, InTime);
            Assert.Equal(0, await stream.ReadAsync(new byte[1], InTime));
        }

        Assert.Equal(DpkListener.ConnectionLimit + 1, failures);
    }

    [Fact]
    public async Task One_host_holds_only_its_share_of_the_connections()
    {
        await using var listener = new DpkListener(AnyPort, Patience, async (stream, limit) =>
        {
            await stream.WriteAsync(new byte[1], limit);
            await stream.ReadExactlyAsync(new byte[1], limit);
        });
        List<Stream> held = [];
        while (held.Count <= DpkListener.HostLimit)
        {
            held.Add(await Endpoints.ConnectAsync(listener.Endpoint, InTime));
            Assert.Equal(held.Count <= DpkListener.HostLimit ? 1 : 0, await held[^1].ReadAsync(new byte[1], InTime));
        }

        held.ForEach(stream => stream.Dispose());
    }
}
