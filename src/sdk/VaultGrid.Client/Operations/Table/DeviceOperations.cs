using VaultGrid.Model.Rights;
using static VaultGrid.Client.Operations.Parameters;
using static VaultGrid.Client.Operations.Requirement;
using static VaultGrid.Client.Operations.Route;

namespace VaultGrid.Client.Operations;

/// <summary><c>/v1/dpk</c></summary>
internal static class DeviceOperations
{
    public static readonly OperationGroup Group = new("dpk");

    public static readonly Operation<DeviceRegistration, DeviceRegistrationStatus> RegisterDevice = new(Group)
    {
        Summary = "A device's token for the key registry, or the proof of control or the fee that is still missing.",
        Route = IdempotentPost("/dpk/registrations", Body<DeviceRegistration>()),
        Needs = _ => On(Right.Operate, RightsScope.Grid).AndRule(),
        Call = (grid, body, cancel) => grid.RegisterDeviceAsync(body, cancel),
    };
}
