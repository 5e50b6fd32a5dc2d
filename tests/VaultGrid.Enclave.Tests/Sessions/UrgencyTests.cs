namespace VaultGrid.Enclave.Tests;

/// <summary>Which calls may keep the thread that reads the socket: never those that prepare, behind which a signature would wait.</summary>
public sealed class UrgencyTests() : AccountSessions(clusters: 2, threshold: 2)
{
    [Fact]
    public async Task What_prepares_a_session_is_not_urgent_and_what_signs_with_it_is()
    {
        var session = await PreparedAsync();
        Assert.False(Site["1/1"].Inside.IsUrgent(session.Opening));
        Assert.All(session.Steps, step => Assert.False(Site[step.Node].Inside.IsUrgent(step.Call)));

        session.Steps.Clear();
        var request = Request();
        Assert.Equal(65, (await session.GoAsync(request))?.Length);
        Assert.All(session.Steps, step => Assert.True(Site[step.Node].Inside.IsUrgent(step.Call)));
        Assert.True(Site["1/1"].Inside.IsUrgent(session.Opening with { Plan = session.Plan with { Purpose = SessionPurpose.Request } }));
        Assert.True(Site["1/1"].Inside.IsUrgent(request));
        Assert.False(Site["1/1"].Inside.IsUrgent(request with { Request = """{"action":"create-key"}"""u8.ToArray() }));
    }

    [Fact]
    public void A_glance_at_what_is_no_call_ends_nothing()
    {
        using var store = new TestStore();
        _ = store.TryStart().Value;
        foreach (var kind in Enum.GetValues<EnclaveCallKind>())
        {
            for (var length = 0; length < 200; length++)
                Assert.Null(Record.Exception(() => store.Core!.IsUrgent(kind, [.. Enumerable.Repeat((byte)(length % 3 * 127), length)])));
        }
    }
}
