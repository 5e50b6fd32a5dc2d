using VaultGrid.Protocols.Dkls;
using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Protocols.Tests.Dkls;

/// <summary>The kinds of faults of Dkls/SPEC.md, "Failures".</summary>
internal static class Faults
{
    public static void AssertAccuses(SessionFault? fault, DklsCheck check, params uint[] holders)
    {
        Assert.Equal(check, (DklsCheck)Assert.IsType<SessionFault.Inconsistent>(fault).Check);
        Assert.Equal(holders, fault.Alarm.Select(participant => participant.Node));
    }

    public static void AssertUnlinked(SessionFault? fault, byte place) =>
        Assert.Equal(place, Assert.IsType<SessionFault.Unlinked>(fault).Peer);

    public static void AssertNamesNobody(SessionFault? fault, RefusalCode code) =>
        Assert.Equal(code, Assert.IsType<SessionFault.Refused>(fault).Refusal.Code);
}
