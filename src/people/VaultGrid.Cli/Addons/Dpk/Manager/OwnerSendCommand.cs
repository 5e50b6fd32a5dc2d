using System.Text.Json.Nodes;
using VaultGrid.Chain;
using VaultGrid.Cli.Files;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Dpk;

namespace VaultGrid.Cli.Dpk;

internal sealed class OwnerSendCommand()
    : LeafCommand(
        "send",
        "Send a signed transaction and wait for its block",
        "vaultgrid dpk owner send signed.hex --network registry/network.json"
    )
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(5);

    private readonly Argument<string> _signed = Inputs.Argument("FILE", "What 'sign' printed, or the raw transaction alone in hex");
    private readonly Option<string> _network = DpkInputs.Network();

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var path = run.Get(_signed);
        var hex = InputFile.Text(path).Split("raw transaction:")[^1].Trim();
        var signed = WrittenHex.TryRead(hex, out var bytes)
            ? EthereumTransaction.DecodeSigned(bytes).OrEnd(path)
            : throw CommandEndedException.Usage(
                $"{path} must hold what 'vaultgrid sign' printed without --json, or the raw transaction alone, beginning with 0x"
            );
        using var registry = new KeyRegistry(DpkInputs.ReadNetwork(run.Get(_network)));
        var answer = await registry.Chain.SendAsync(signed, run.Cancellation);

        // One that is refused may be in a block already.
        var status = await (
            answer.IsAccepted
                ? registry.Chain.WaitAsync(signed.Hash, TransactionStage.Included, Patience, null, run.Cancellation)
                : registry.Chain.StatusAsync(signed.Hash, run.Cancellation)
        ).OrEnd();
        if (status.Receipt is not { } receipt)
            throw CommandEndedException.Refused(
                answer.IsAccepted
                    ? new Refusal(RefusalCode.ChainUnavailable, $"{signed.Hash} is still in no block")
                    : new Refusal(RefusalCode.ChainRefused, answer.Detail)
            );
        if (!receipt.Succeeded)
            throw CommandEndedException.Refused(
                new Refusal(RefusalCode.ChainReverted, $"{signed.Hash} failed in block {receipt.BlockNumber}")
            );
        return DpkText.Fields(new JsonObject { ["transaction"] = signed.Hash.ToString(), ["block"] = receipt.BlockNumber });
    }
}
