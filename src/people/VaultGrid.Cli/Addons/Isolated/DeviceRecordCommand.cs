using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;
using VaultGrid.Client.Device;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Tunnels;

namespace VaultGrid.Cli.UserDevices;

internal sealed class DeviceRecordCommand()
    : UnlockedCommand(
        "record",
        "Have a platform bring a signed transaction to the chain, or say how far the transaction is",
        "vaultgrid device record signed.hex"
    )
{
    private readonly Argument<string> _file = Inputs.Argument("FILE", "The signed transaction, in hex");
    private readonly Option<string?> _chain = Inputs.Optional(
        "--chain CHAIN",
        "For Bitcoin: bitcoin:mainnet, bitcoin:testnet or bitcoin:regtest"
    );

    public static byte[] BytesOf(string hex, string source) =>
        WrittenHex.TryRead(hex, out var bytes) ? bytes : throw CommandEndedException.Usage($"{source} is not hex");

    public static Report Show(JsonObject json, ChainReceipt receipt, UserDevice device) =>
        DeviceText.Fields(
            DeviceText.With(json, receipt, device.Platforms.Current),
            receipt.Stage == "reverted" ? ExitCode.Refused : ExitCode.Done
        );

    protected override async Task<Report> WorkAsync(Invocation run, UserDevice device)
    {
        var bytes = BytesOf(InputFile.Text(run.Get(_file), 2 * Envelope.ContentLimit), run.Get(_file));
        var chain = run.Get(_chain)
            ?? (
                EthereumTransaction.DecodeSigned(bytes).Is(out var signed, out _) && signed.Transaction.ChainNumber is { } number
                    ? $"eip155:{number}"
                    : throw CommandEndedException.Usage(
                        $"{run.Get(_file)} is no signed Ethereum transaction that names its chain",
                        "for Bitcoin give --chain"
                    )
            );
        return Show([], await device.Platforms.RecordAsync(chain, bytes, run.Cancellation).OrEnd(), device);
    }
}
