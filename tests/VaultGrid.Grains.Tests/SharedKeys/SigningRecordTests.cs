using VaultGrid.Grains.SharedKeys;

namespace VaultGrid.Grains.Tests.SharedKeys;

public sealed class SigningRecordTests
{
    [Theory]
    [InlineData(RefusalCode.SessionUnknown, RefusalCode.EnclaveDetached, RefusalCode.GridUnavailable)]
    [InlineData(RefusalCode.StateConflict, RefusalCode.EnclaveDetached, RefusalCode.GridUnavailable)]
    [InlineData(RefusalCode.SessionUnknown, RefusalCode.EnclaveBusy, RefusalCode.EnclaveBusy)]
    [InlineData(RefusalCode.RevocationsOverdue, RefusalCode.CallDenied, RefusalCode.CallDenied)]
    [InlineData(RefusalCode.EnclaveDetached, RefusalCode.RevocationsOverdue, RefusalCode.RevocationsOverdue)]
    public void What_a_restart_made_holders_say_is_no_final_answer(RefusalCode first, RefusalCode second, RefusalCode told)
    {
        var record = new SigningRecord(faulty: 1);
        record.Take(new TryMishap(LeavingTests.Node(1), new Refusal(first, "one")));
        record.Take(new TryMishap(LeavingTests.Node(2), new Refusal(second, "another")));
        Assert.Equal(told, record.Telling(2, 1).Code);
    }

    [Fact]
    public void Holders_that_miss_their_shares_keep_no_others_from_being_asked()
    {
        var record = new SigningRecord(faulty: 1);
        foreach (var node in (int[])[1, 2])
            record.Take(new TryMishap(LeavingTests.Node(node), new Refusal(RefusalCode.StateConflict, "no share")));
        Assert.Null(record.Agreed);
    }
}
