using VaultGrid.Cli.Files;
using VaultGrid.Client.Device;
using VaultGrid.Tunnels;

namespace VaultGrid.Cli.UserDevices;

internal sealed class DeviceEnrolCommand()
    : UnlockedCommand("enrol", "Enrol this device at a platform", "vaultgrid device enrol north.invitation")
{
    private readonly Argument<string> _file = Inputs.Argument("INVITATION", "The file from the platform's operator");

    protected override async Task<Report> WorkAsync(Invocation run, UserDevice device)
    {
        var invitation = Invitation.FromText(InputFile.Text(run.Get(_file))).OrEnd(run.Get(_file));
        var platform = await device.Platforms.EnrolAsync(invitation, run.Cancellation).OrEnd();
        return DeviceText.Fields(
            new()
            {
                ["platform"] = platform.Name,
                ["address"] = platform.Address,
                ["user"] = invitation.User,
            }
        );
    }
}
