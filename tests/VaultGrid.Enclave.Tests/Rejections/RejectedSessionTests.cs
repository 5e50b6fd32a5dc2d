namespace VaultGrid.Enclave.Tests;

/// <summary>Rejections of what several nodes do together.</summary>
public sealed class RejectedSessionTests() : AccountSessions(clusters: 2, threshold: 2)
{
    [Fact]
    public async Task Rejected_request_is_signed_in_no_session_not_even_one_that_it_was_announced_to()
    {
        var call = Request();
        var prepared = await PreparedAsync();
        await Site["2/1"].AskAsync(new AnnounceRequestCall(prepared.Plan.Session, call.Request, call.Approvals));

        await Site["2/1"].AskAsync(Grid.Rejected(call.Request, 2));

        await Site["2/1"]
            .RefusesAsync(RefusalCode.RequestRejected, new StepSessionCall(prepared.Plan.Session, 4, [], call.Request, call.Approvals));
        await Site["2/1"].RefusesAsync(RefusalCode.RequestRejected, (await PlanAsync(call, "1/1", "2/1")).Opening);
        Assert.Equal(65, (await prepared.GoAsync(Request()))?.Length);
    }
}
