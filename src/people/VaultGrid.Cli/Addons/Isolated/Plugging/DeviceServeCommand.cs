using System.Text.Json.Nodes;
using VaultGrid.Channels;
using VaultGrid.Cli.Agents;
using VaultGrid.Cli.Dpk;
using VaultGrid.Client.Device;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Cli.UserDevices;

/// <summary>The device's end of the cable. It has no <c>--yes</c>, since it doesn't trust the PC.</summary>
internal sealed class DeviceServeCommand()
    : NodesCommand(
        "serve",
        "Answer the PC that this device is plugged into; you confirm its accounts and each signature here",
        "vaultgrid device serve --line /dev/ttyGS0 --account savings"
    )
{
    private readonly LineOptions _line = new("/dev/ttyGS0");
    private readonly Option<string[]> _accounts = Inputs
        .Repeated(
            "--account [NAME=]KEY[@PATH]",
            $"An account that the PC may see, as NAME if a name is given [default path: {EvmPaths.FirstHardened}]; may be given again"
        )
        .With(required: true);

    protected override async Task<Report> WorkAsync(Invocation run, UserDevice device)
    {
        var line = _line.Read(run);
        var accounts = await OpenAccountsAsync(run, device);
        var shown = new Report(new JsonObject()).Field("show to the PC at", line.Device);
        foreach (var account in accounts)
            shown.Field($"{account.Name}", $"{EthereumAddress.Of(account.PublicKey)} ({account.Key.View.Name} at {account.Path})");
        await DeviceButton.AskAsync(run, DirectoryOf(run), shown, yes: null);

        Func<Report, Task<bool>> ask = question => ConfirmAsync(run, question);
        if (File.Exists(DeviceButton.SettingIn(DirectoryOf(run))))
            ask = new ButtonQuestions(ask).AskAsync;
        var plugged = new PluggedDevice(device, accounts, asked => ask(DeviceDisplay.Of(device, asked).Field("asked by", "the PC")));
        var answerer = new SerialAnswerer(line, question => plugged.AnswerAsync(question, run.Cancellation), run.Screen.Progress, run.Time);
        run.Screen.Show(new Report(new JsonObject { ["line"] = line.Device }).Line("ready; Ctrl-C stops it"));
        return await AgentRun.UntilStoppedAsync(run, () => answerer.ListenAsync(run.Cancellation));
    }

    private async Task<bool> ConfirmAsync(Invocation run, Report question)
    {
        try
        {
            await DeviceButton.AskAsync(run, DirectoryOf(run), question, yes: null);
            run.Screen.Progress("approved");
            return true;
        }
        catch (CommandEndedException ended)
        {
            run.Screen.Progress(ended.Message);
            return false;
        }
    }

    private async Task<List<PluggedAccount>> OpenAccountsAsync(Invocation run, UserDevice device)
    {
        if (run.Get(_accounts).Length > PluggedDevice.AccountLimit)
            throw CommandEndedException.Usage($"a PC is shown at most {PluggedDevice.AccountLimit} accounts");
        var accounts = new List<PluggedAccount>();
        foreach (var parts in run.Get(_accounts).Select(text => text.Split('=', 2)))
        {
            var named = parts[^1].Split('@', 2);
            var name = Inputs.KeyName(parts.Length == 2 ? parts[0] : named[0]);
            if (accounts.Exists(other => other.Name == name))
                throw CommandEndedException.Usage($"--account gives the name '{name}' twice", "name each, as in --account rent=KEY@PATH");
            var key = await device.FindAsync(named[0], NodesOf(run, device), run.Cancellation).OrEnd();
            if (key.View.Algorithm != SigningAlgorithm.EcdsaSecp256k1)
                throw CommandEndedException.Usage(
                    $"'{key.View.Name}' is a key in {key.View.Algorithm.Name()} shares, which doesn't sign for Ethereum"
                );
            var path = DevicePaths.Of(key, named is [_, var given] ? DerivationPath.Parse(given).OrUsage(_accounts) : null);
            accounts.Add(new PluggedAccount(name, key, path, (await device.DeriveAsync(key, path, run.Cancellation).OrEnd()).PublicKey));
        }

        return accounts;
    }
}
