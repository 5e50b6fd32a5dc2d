using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;
using VaultGrid.Client.Device;
using VaultGrid.Tunnels;

namespace VaultGrid.Cli.UserDevices;

/// <summary>Where a signature goes: to the screen, into a file, onto the chain. An export goes into the file.</summary>
internal sealed class SignatureOutput(string what = "Write the signed transaction (hex), else the PSBT or the signature") : OptionGroup
{
    private const byte EthereumV = 27;

    private readonly Option<string?> _out = Inputs.Optional("--out FILE", what);
    private readonly Option<bool> _record = Inputs.Flag(
        "--record",
        "Have the platform bring the transaction to the chain; the platform then sees the transaction"
    );

    public Option<string?> Out => _out;

    /// <summary>Before anything is signed.</summary>
    public void Check(Invocation run, UserCommand command)
    {
        if (run.Get(_out) is { } file)
            OutputFiles.Check(
                command is UserCommand.Sign or UserCommand.ExportKey
                    ? file
                    : throw CommandEndedException.Usage("--out is for signatures and exports")
            );
        else if (command is UserCommand.ExportKey)
            throw CommandEndedException.Usage("an export needs --out FILE");
        if (run.Get(_record) && !(command is UserCommand.Sign sign && SignRequest.HasFee(sign.Subject.Algorithm)))
            throw CommandEndedException.Usage("--record is for transactions");
    }

    public Report Give(Invocation run, KeyExport export)
    {
        new OutputFiles().Add(run.Get(_out)!, export.ToText()).Write();
        return DeviceText.Fields(
            new()
            {
                ["exported"] = export.Key.Name,
                ["to"] = export.Recipient.Name,
                ["file"] = run.Get(_out),
            }
        );
    }

    public async Task<Report> GiveAsync(Invocation run, UserDevice device, Signable subject, RemoteSignature signed)
    {
        var first = signed.Parts[0];
        var hasV = subject.Algorithm is SigningAlgorithm.EthereumMessage or SigningAlgorithm.EthereumTypedData;
        var json = new JsonObject
        {
            ["publicKey"] = signed.Bitcoin is null ? Hex.Encode(first.PublicKey) : null,
            ["signature"] = signed.Bitcoin is null
                ? Hex.Encode(hasV ? [.. first.Signature[..^1], (byte)(EthereumV + first.Signature[^1])] : first.Signature)
                : signed.Bitcoin.Message,
            ["psbt"] = signed.Bitcoin?.Psbt,

            // Bitcoin's nodes and wallets take no 0x.
            ["transaction"] =
                signed.Transaction is null ? null
                : signed.Bitcoin is null ? Hex.Encode(signed.Transaction)
                : Convert.ToHexStringLower(signed.Transaction),
        };
        if (run.Get(_out) is { } file)
            new OutputFiles().Add(file, $"{json["transaction"] ?? json["psbt"] ?? json["signature"]}\n").Write();
        if (!run.Get(_record))
            return DeviceText.Fields(json);

        // The signature is shown whatever the chain says.
        var recorded = signed.Transaction is null
            ? new Refusal(RefusalCode.TransactionMalformed, "the transaction needs more signatures")
            : await device.Platforms.RecordAsync(signed.Chain, signed.Transaction, run.Cancellation);
        if (recorded.Is(out var receipt, out var refusal))
            return DeviceRecordCommand.Show(json, receipt, device);
        json["notRecorded"] = refusal.ToString();
        run.Screen.Progress("signed, and not recorded: 'vaultgrid device record' sends the transaction again");
        return DeviceText.Fields(json, ExitCode.Refused);
    }
}
