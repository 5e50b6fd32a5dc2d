using VaultGrid.Client.Device;

namespace VaultGrid.Cli.UserDevices;

/// <summary>
/// A command on a device's directory. Its hints speak of platforms and devices, where other commands speak of grids and administrators.
/// </summary>
internal abstract class DeviceCommand(string name, string description, string example) : LeafCommand(name, description, example)
{
    private readonly Option<string?> _directory = Inputs.Optional(
        "--dir DIR",
        "The device's directory (else VAULTGRID_DEVICE, else ~/.config/vaultgrid/device)"
    );

    protected string DirectoryOf(Invocation run) =>
        new[] { run.Get(_directory), Environment.GetEnvironmentVariable("VAULTGRID_DEVICE") }.FirstOrDefault(named =>
            !string.IsNullOrEmpty(named)
        )
        ?? Path.Combine(
            Environment.GetFolderPath(Environment.SpecialFolder.ApplicationData, Environment.SpecialFolderOption.DoNotVerify),
            "vaultgrid",
            "device"
        );

    protected DeviceHome HomeOf(Invocation run) => DeviceHome.Open(DirectoryOf(run)).OrEnd();

    protected abstract Task<Report> WorkAsync(Invocation run);

    protected sealed override async Task<Report> RunAsync(Invocation run)
    {
        try
        {
            return await WorkAsync(run);
        }
        catch (CommandEndedException ended) when (RefusalCodes.TryParse(ended.Code, out var code))
        {
            throw new CommandEndedException(ended.Exit, ended.Code, ended.Message, HintFor(code));
        }
    }

    private static string? HintFor(RefusalCode code) =>
        code switch
        {
            RefusalCode.ResourceUnknown => "make one with 'vaultgrid device init', or name its directory with --dir",
            RefusalCode.GridUnavailable =>
                "'vaultgrid device status' shows platforms and nodes; what was sent may still be carried out until it expires",
            RefusalCode.CallerUnauthenticated => "enrol with an invitation of the platform's operator: 'vaultgrid device enrol FILE'",
            RefusalCode.NodeUnknown =>
                "'vaultgrid device status' shows who serves which node; 'vaultgrid device add FILE' pins a node's card",
            RefusalCode.NodeAdapter =>
                "choose other nodes or ask this one's operator; 'vaultgrid device destroy KEY' removes a key that was left unfinished",
            RefusalCode.KeyUnknown or RefusalCode.KeyExists => "'vaultgrid device keys' lists your keys and their nodes",
            RefusalCode.ApprovalQuorum =>
                "add --propose FILE, run 'vaultgrid device approve FILE' on your other devices, then 'vaultgrid device send FILE'",
            RefusalCode.ApprovalStranger =>
                "'vaultgrid device accounts' lists those that have this device; another adds it with 'vaultgrid device approvers --add'",
            RefusalCode.StateStale or RefusalCode.RequestExpired => "ask for it anew",
            RefusalCode.PolicyRules => "'vaultgrid device rules KEY' shows them; where they ask for more devices, use --propose",
            RefusalCode.PolicyWaiting =>
                "the wait holds for this very instruction: write it with --propose FILE and an --expires beyond that time, and 'vaultgrid device send FILE' now and again then",
            _ => null,
        };
}
